// Requires a destination for a service's backups, and cron if that runs its backup script.
import { archivePrefix, backupBundles } from "../../compiler/generate/backup.ts";
import { diskFull, mountMissing, pathInaccessible, softwareMissing } from "./codes.ts";
import type { Code } from "../../compiler/diagnostics/code.ts";
import { backupOf } from "../../compiler/model/backup.ts";
import type { BackupSettings } from "../../compiler/model/cluster.ts";
import { stateDirectoriesOf } from "../../compiler/model/state-directories.ts";
import { lowSpace, storageWarnings } from "./paths.ts";
import { failure, softwareFailure, type Failure, type ServiceContext, type ServiceRequirement } from "./requirement.ts";

/** All findings are warnings, because the service runs without its backups. */
export function backupRequirements(context: ServiceContext): readonly ServiceRequirement[] {
  const backup = backupOf(context.member, context.cluster);
  if (backup === undefined) return [];
  const usesCron = backupBundles([context]).some(({ files }) => files.some(({ path }) => path.startsWith("/etc/cron")));
  return [...destinationRequirements(backup, context), ...(usesCron ? [cronRequirement(backup, context)] : [])];
}

function breaking(warning: Failure): Failure {
  return { ...warning, breaksBackups: true };
}

function destinationRequirements(
  { to, keep, written, span: section }: BackupSettings,
  context: ServiceContext,
): readonly ServiceRequirement[] {
  const span = written.get("to")?.valueSpan ?? section;
  const fails = (code: Code, reason: string, remedy: string): Failure =>
    breaking(failure(code, "warning", `backups to ${to} will fail: ${reason}`, remedy));
  const unmounted = "{detail} is in fstab or has a mount unit, but is not mounted";
  const freeSpace = "delete other files, or enlarge the file system";
  const enlarge = "lower `keep`, or enlarge the file system";
  return [
    {
      test: "mount",
      arguments: [to],
      claim: `the disk for the backups in ${to} is mounted`,
      failures: { missing: fails(mountMissing, unmounted, "mount it, or change `to`") },
      span,
    },
    {
      test: "storage",
      arguments: [to],
      claim: `the backups in ${to} survive a reboot`,
      failures: storageWarnings(`the backups in ${to}`, "change `to`"),
      span,
    },
    {
      test: "space",
      arguments: [to, "root", String(lowSpace.percent), String(lowSpace.megabytes)],
      claim: `${to} has space for backups`,
      failures: {
        // A backup first deletes the archives beyond `keep`, so `backup_space` determines whether it fails.
        full: failure(diskFull, "warning", `the file system for the backups in ${to} is full`, freeSpace),
        "no-inodes": fails(diskFull, "the file system has no free inodes", freeSpace),
        low: failure(diskFull, "warning", `the file system for the backups in ${to} has only {detail} free`, enlarge),
      },
      span,
    },
    {
      test: "backup_space",
      arguments: [
        to,
        archivePrefix(context),
        String(keep),
        ...stateDirectoriesOf(context.member).map(({ base }) => base),
      ],
      claim: `the next backup fits in ${to}`,
      failures: { short: fails(diskFull, "{detail}", enlarge), small: fails(diskFull, "{detail}", freeSpace) },
      span,
    },
    {
      test: "directory",
      arguments: [to, "root", "user"],
      claim: `root can write backups to ${to}`,
      failures: {
        "not-directory": fails(pathInaccessible, "{detail} is not a directory", "move it, or change `to`"),
        "read-only": fails(pathInaccessible, "the file system is read-only", "remount it, or change `to`"),
        unwritable: fails(pathInaccessible, "root can't write to {detail}", "on NFS, check for `root_squash`"),
      },
      span,
    },
  ];
}

function cronRequirement({ span }: BackupSettings, { member }: ServiceContext): ServiceRequirement {
  const name = member.node.platform.family === "redhat" ? "cronie" : "cron";
  const idle = (reason: string, remedy: string): Failure =>
    breaking(softwareFailure(softwareMissing, "warning", `no scheduled backup will run: ${reason}`, remedy));
  const failures = {
    missing: { ...idle("cron is not installed", `install the package ${name}`), installs: { package: name } },
    stopped: idle("cron is not running", "start it, and enable it at boot"),
  };
  return { test: "cron", arguments: [], claim: "cron is running", failures, span };
}
