// Recovers the `backup` section from the backup script that mesosc has deployed on a host.
import { readText } from "../../../compiler/catalog/types.ts";
import { afterCommandPath, backupScriptPath } from "../../../compiler/generate/backup.ts";
import { sectionOptions } from "../../../compiler/link/values/language-settings.ts";
import { backupIntervals, formatInterval } from "../../../compiler/model/backup.ts";
import { hasPassword } from "../../../support/plain-passwords.ts";
import type { DaemonArguments } from "../../hosts/daemon-arguments.ts";
import type { NodeFiles } from "../../hosts/files/node-files.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { readShell } from "../../hosts/syntax/shell.ts";
import type { SettingEntry } from "./setting-values.ts";
import type { UnimportedFile } from "../report/unread-files.ts";
import { toWordOrString } from "../../../formatter/write-value.ts";

/** The script assigns its settings first, ending with `after`, which can have several lines. */
const assignments = /^[^]*?^after=(?:'[^']*'|\\'|[^\n'\\])*$/m;

export interface DeployedBackup {
  /** The settings of the `backup` section that differ from the defaults. */
  readonly settings: readonly SettingEntry[];
  /** An `after` command with a secret, which isn't among `settings`. */
  readonly secretCommand: string | undefined;
  /** The names in the existing archives. With other names, those would count as another cluster's. */
  readonly cluster: string;
  readonly ensemble: string;
}

/** Undefined if the daemon has no backup script, or if its values are invalid. */
export function deployedBackupOf(daemon: DaemonArguments, files: NodeFiles): DeployedBackup | undefined {
  const script = hasSchedule(daemon) ? files.read(backupScriptPath(daemon.service)) : undefined;
  const header = assignments.exec(script ?? "")?.[0];
  if (header === undefined) return undefined;
  const variables = new Map(readShell(header, files).variables);
  const seconds = Number(variables.get("every"));
  if (!backupIntervals.includes(seconds)) return undefined;
  variables.set("every", formatInterval(seconds));

  const commandFile = afterCommandPath(daemon.service);
  let secretCommand: string | undefined;
  if (variables.get("after") === `. ${commandFile}`) {
    secretCommand = files.read(commandFile)?.replace(/\n$/, "");
    if (secretCommand === undefined) return undefined;
  } else if (hasPassword(variables.get("after") ?? "")) secretCommand = variables.get("after");
  if (secretCommand !== undefined) variables.delete("after");

  const settings: SettingEntry[] = [];
  for (const [name, option] of sectionOptions.backup) {
    const text = variables.get(name) ?? "";
    if (text === String(option.default) || (name === "after" && text === "")) continue;
    if (text.includes(unknownMarker) || readText(text, option) === undefined) return undefined;
    settings.push([`backup ${name}`, toWordOrString(text)]);
  }
  return {
    settings,
    secretCommand,
    cluster: variables.get("cluster") ?? "",
    ensemble: variables.get("ensemble") ?? "",
  };
}

/** Reports backups whose settings weren't recovered, so that they aren't dropped silently. */
export function unreadBackups(
  daemons: readonly (DaemonArguments & { readonly backup: DeployedBackup | undefined })[],
  files: NodeFiles,
): readonly UnimportedFile[] {
  return daemons.flatMap((daemon) => {
    if (!hasSchedule(daemon) || daemon.backup !== undefined) return [];
    const name = `${daemon.service}-backup`;
    const paths = [
      backupScriptPath(daemon.service),
      `/etc/systemd/system/${name}.service`,
      `/etc/cron.d/mesosc-${name}`,
    ];
    const path = paths.find((each) => files.resolve(each) !== undefined);
    const reason = "import can't read the settings of these backups; add `backup { … }` to the ensemble";
    return path === undefined ? [] : { path, reason };
  });
}

/** A master's script only repeats the settings of its ensemble. */
function hasSchedule({ target }: DaemonArguments): boolean {
  return target.role === "ensemble";
}
