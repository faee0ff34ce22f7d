// The backup script of a service, and the timer or cron entry that runs it. Their sources are in targets/runtime/host/backup.
//
// A `Quoter` quotes the values of a file, and records their origins: the places in the cluster file that `mesosc why` shows for a
// line. `origin` is a value's own setting. `moreOrigins` are other settings that affect it, and only `why` computes them.
import { memoize } from "../../support/memoize.ts";
import { mapText, Secret, type Text } from "../../support/secret.ts";
import { withArchive } from "../link/roles/after-command.ts";
import { backupOf, formatInterval, isOnlyVoter, type BackupSettings } from "../model/backup.ts";
import { portsOf } from "../model/network/ports.ts";
import type { Member, Origin } from "../model/cluster.ts";
import { healthOf } from "../model/health.ts";
import { effectiveText } from "../model/member-settings.ts";
import { stateDirectoriesOf } from "../model/state-directories.ts";
import { render } from "../targets/render.ts";
import type { BackupSource, Template } from "../targets/target.ts";
import type { BundleDraft, BundleFile } from "./bundle-draft.ts";
import { endpointOf } from "./endpoint.ts";
import type { Installation } from "./installation.ts";
import { libraryDirectory, withLibrary } from "./library.ts";
import { loadOrigins, loadVariables } from "./load-check.ts";
import { Quoter } from "./quoter.ts";
import type { OnChange } from "./tree.ts";

/** What runs the script regularly. */
interface Scheduler {
  /** The first file is the one with the schedule. */
  readonly files: readonly BundleFile[];
  readonly onChange: OnChange;
}

const libraryPath = `${libraryDirectory}backup.sh`;

export function backupScriptPath(service: string): string {
  return `/etc/mesosc/${service}-backup.sh`;
}

/** How the names of a service's archives begin. */
export function archivePrefix({ cluster, member }: Installation): string {
  return `${cluster.name}-${ensembleName(member)}-${member.node.name}`.replaceAll(/[^\w.-]/g, "_");
}

function ensembleName({ role }: Member): string {
  return role.kind === "ensemble" ? role.name : "masters";
}

/** Holds an `after` command that contains a secret, because all users can read the script and its child's arguments. */
export function afterCommandPath(service: string): string {
  return `/etc/mesosc/${service}-backup.after`;
}

/**
 * The script with its library in one text, which `mesosc backups` runs on a host that lacks the deployed one. A secret if it has
 * the password of a key store. Undefined if the service has no backups.
 */
export function backupScript(installation: Installation): Text | undefined {
  const settings = backupOf(installation.member, installation.cluster);
  if (settings === undefined) return undefined;
  // "unmarked" is the real content, without the markers from which `why` reads the origins.
  const quoter = new Quoter("shell", "unmarked");
  const text = withLibrary(writeScript(installation, settings, quoter), codeOf(installation.member.init.backup));
  return quoter.hasSecret ? new Secret(text) : text;
}

/**
 * A bundle is a set of files that changes without restarting a service. `backup { to = "/backup" }` yields `zookeeper-backup`,
 * with the script, its library, a timer or a cron entry, and the settings `{ to: "/backup", every: "1h", keep: "48" }`.
 */
export function backupBundles(installations: readonly Installation[]): BundleDraft[] {
  return installations.flatMap((installation): BundleDraft[] => {
    const settings = backupOf(installation.member, installation.cluster);
    if (settings === undefined) return [];
    const { member, layout } = installation;
    const { service } = layout;
    const { to, everySeconds, keep, after } = settings;
    const { files, onChange } = schedulerOf(installation, settings);
    const script: BundleFile = {
      path: backupScriptPath(service.name),
      mode: 0o755,
      reader: "shell",
      write: (quoter) => writeScript(installation, settings, quoter),
    };
    // The digest of the files omits secrets, so only a setting shows that this one has changed.
    const password = endpointOf(installation)?.tls?.password;
    const scheduled = {
      every: formatInterval(everySeconds),
      keep: String(keep),
      ...(after !== undefined && { after }),
      ...(password instanceof Secret && { "keystore password": password }),
    };
    return [
      {
        name: `${service.name}-backup`,
        service: service.name,
        member,
        settings: files.length === 0 ? { to } : { to, ...scheduled },
        files: [
          script,
          ...afterFiles(installation, settings),
          ...files,
          { path: libraryPath, write: () => codeOf(member.init.backup) },
        ],
        libraries: [libraryPath],
        onChange,
      },
    ];
  });
}

function writeScript(installation: Installation, settings: BackupSettings, quoter: Quoter): string {
  const { cluster, member, layout } = installation;
  const { service } = layout;
  const { role, node, init } = member;
  const isEnsemble = role.kind === "ensemble";
  const endpoint = endpointOf(installation);
  const tls = isEnsemble ? endpoint?.tls : undefined;
  quoter.addOrigin({ kind: "written", span: settings.span });
  const variables: Readonly<Record<string, Text | undefined>> = {
    service: service.name,
    daemon: role.target.name,
    version: member.release,
    cluster: cluster.name,
    ensemble: ensembleName(member),
    node: node.name,
    prefix: archivePrefix(installation),
    to: settings.to,
    every: String(settings.everySeconds),
    keep: String(settings.keep),
    after: isEnsemble ? afterCommand(service.name, settings) : "",
    schedule_file: schedulerOf(installation, settings).files[0]?.path,
    records: "/var/lib/mesosc/backup",
    address: endpoint?.address,
    port: String(endpoint?.port ?? ""),
    tls: tls && "yes",
    key_store: tls?.keyStore,
    password: tls?.password,
    password_file: tls?.passwordFile,
    is_only_voter: isOnlyVoter(member) ? "yes" : "",
    settle_seconds: String(settleSeconds(member)),
    ...(isEnsemble && loadVariables(installation)),
  };
  const directories = stateDirectoriesOf(member).map(({ base, setting }) => ({ text: base, origin: setting?.origin }));
  const lists = { directories, followers: followersOf(member).map((text) => ({ text })) };
  return render(init.backup.values, {
    service: service.name,
    variables: Object.entries(variables).map(([name, text]) => ({
      name,
      value: quoter.quote({
        text,
        origin: settings.written.get(name)?.origin,
        moreOrigins: () => [...endpointOrigins(name, member, endpoint?.port), ...loadOrigins(name, member)],
      }),
    })),
    lists: Object.entries(lists).map(([name, items]) => ({
      name,
      values: items.map((item) => quoter.quote(item)).join(" "),
    })),
  });
}

function afterCommand(service: string, { after }: BackupSettings): string | undefined {
  return after instanceof Secret ? `. ${afterCommandPath(service)}` : after;
}

function afterFiles({ member, layout }: Installation, { after, written }: BackupSettings): readonly BundleFile[] {
  if (!(after instanceof Secret) || member.role.kind !== "ensemble") return [];
  const { origin } = written.get("after") ?? {};
  // A command that is a single word gets the archive as its argument.
  const text = Secret.maskedLike(mapText(after, withArchive), after);
  return [{ path: afterCommandPath(layout.service.name), write: (quoter) => `${quoter.quote({ text, origin })}\n` }];
}

/** The backup library. Cached, because `code` assembles it from its source files on each access. */
const codeOf = memoize(({ code }: BackupSource) => code);

/**
 * With local sessions, a new session doesn't show that a server is in step with a quorum. A leader drops a server that is
 * behind by `syncLimit` ticks, and the server may take as long again to notice.
 */
function settleSeconds(member: Member): number {
  if (effectiveText(member, "localSessionsEnabled") !== "true") return 0;
  const milliseconds = Number(effectiveText(member, "syncLimit")) * Number(effectiveText(member, "tickTime"));
  return Math.ceil((2 * milliseconds) / 1000);
}

/** Where the cluster file sets the script's variables `address` and `port`. Empty for other variables, and for a default port. */
function endpointOrigins(variable: string, member: Member, port: number | undefined): readonly Origin[] {
  const written = portsOf(member).find((each) => each.port === port && each.origin === "written");
  const span = { address: member.node.address?.span, port: written?.span }[variable];
  return span === undefined ? [] : [{ kind: "written", span }];
}

/** `HOST PORT` of the other servers, if this one serves no clients while it is the leader. */
function followersOf(member: Member): readonly string[] {
  const { role } = member;
  // The health check has a `leads_port` only with `leaderServes = no`.
  if (role.kind !== "ensemble" || healthOf(member)?.leads_port === undefined) return [];
  const others = role.servers.filter((server) => server.member !== member);
  return others.map(({ clientHost, clientPort }) => `${clientHost} ${clientPort}`);
}

/** A master has no schedule, because it must be stopped for a backup. */
function schedulerOf({ member, layout: { service } }: Installation, settings: BackupSettings): Scheduler {
  if (member.role.kind !== "ensemble") return { files: [], onChange: { kind: "nothing" } };
  const { backup } = member.init;
  const { servers } = member.role;
  const name = `${service.name}-backup`;
  const { cron, calendar } = backupSchedule(settings.everySeconds, member.id ?? 0);
  const file = (path: string, template: Template, schedule = ""): BundleFile => ({
    path,
    write(quoter) {
      quoter.addOrigin(settings.written.get("every")?.origin ?? { kind: "written", span: settings.span });
      // The ID determines the minute.
      quoter.addMoreOrigins(() => servers.flatMap((server) => (server.member === member ? server.idOrigin : [])));
      return render(template, { service: service.name, script: backupScriptPath(service.name), schedule });
    },
  });
  if (member.init.name !== "systemd") {
    // Debian's cron ignores a file with a dot in its name.
    const path = `/etc/cron.d/mesosc-${name.replaceAll(".", "_")}`;
    return { files: [file(path, backup.cron, cron)], onChange: { kind: "nothing" } };
  }
  const timer = `${name}.timer`;
  return {
    files: [
      file(`/etc/systemd/system/${timer}`, backup.timer, calendar),
      file(`/etc/systemd/system/${name}.service`, backup.service),
      { path: `/etc/systemd/system/timers.target.wants/${timer}`, kind: "link", write: () => `../${timer}` },
    ],
    onChange: {
      kind: "reload",
      activate: [
        ["systemctl", "daemon-reload"],
        ["systemctl", "restart", timer],
      ],
      // `stop` fails for a unit that doesn't exist.
      deactivate: [["sh", "-c", '! systemctl is-active --quiet "$0" || systemctl stop "$0"', timer]],
      verify: [["systemctl", "is-active", "--quiet", timer]],
    },
  };
}

/**
 * The same times for cron and for systemd. Servers start at different minutes, so that backups don't slow down a majority's
 * disks at once. Daily and weekly backups run at 4:MM, an hour that daylight saving time neither skips nor repeats.
 */
export function backupSchedule(seconds: number, id: number): { readonly cron: string; readonly calendar: string } {
  const minutes = seconds / 60;
  const hours = minutes / 60;
  // 7 has no divisor in common with any of the intervals.
  const minute = ((id % 60) * 7) % Math.min(minutes, 60);
  const mm = String(minute).padStart(2, "0");
  if (hours < 1) return { cron: `${minute}-59/${minutes} * * * *`, calendar: `*-*-* *:${mm}/${minutes}:00` };
  if (hours === 1) return { cron: `${minute} * * * *`, calendar: `*-*-* *:${mm}:00` };
  if (hours < 24) return { cron: `${minute} */${hours} * * *`, calendar: `*-*-* 00/${hours}:${mm}:00` };
  if (hours === 24) return { cron: `${minute} 4 * * *`, calendar: `*-*-* 04:${mm}:00` };
  return { cron: `${minute} 4 * * 0`, calendar: `Sun *-*-* 04:${mm}:00` };
}
