// Describes the input that seems to concern a daemon, but that was not checked.
import type { Skipped, SkipReason } from "../../../compiler/diagnostics/format.ts";
import { mentionsServerLine } from "../../../compiler/record/server-line.ts";
import { nameOf } from "../../hosts/files/node-files.ts";
import { withoutTemplateSuffix } from "../../hosts/syntax/placeholders.ts";

export interface SkippedInput extends Omit<Skipped, "file"> {
  /** Absolute. */
  readonly path: string;
}

export function showSkipped({ path, ...others }: SkippedInput, shown: (path: string) => string): Skipped {
  return { file: shown(path), ...others };
}

const daemonName = /zookeeper|\bzoo\.cfg|\bzoo_|(?<![a-z])mesos(?!c)|marathon|chronos/i;

export function mentionsDaemon(text: string): boolean {
  return daemonName.test(text);
}

/** For a file from which no daemon was read. Undefined if the file doesn't seem to configure one. */
export function classifyUnused(path: string, text: string): SkipReason | undefined {
  const name = withoutTemplateSuffix(nameOf(path));
  if (isDaemonFileName(name)) return "unrecognized";
  if (text.includes("\0")) return undefined;
  const isRelated = mentionsDaemon(text);
  if (isRelated && (/dockerfile|containerfile/i.test(name) || runsContainer(text))) return "container-script";
  return configuresDaemon(text) && !isProse(name) ? "unrecognized" : undefined;
}

/** For a text that can't be parsed: whether it has the image or the settings of a daemon, rather than only its name. */
export function configuresDaemon(text: string): boolean {
  return daemonSetting.test(text) || mentionsServerLine(text) || (mentionsDaemon(text) && daemonService.test(text));
}

/** For a file whose content isn't read. Lock files are the only ones of these formats that are often large. */
export function mayBeConfiguration(path: string): boolean {
  const name = withoutTemplateSuffix(nameOf(path));
  return name === "myid" || (/\.(?:cfg|conf|properties|ya?ml|env)$/.test(name) && !/\block\b/.test(name));
}

export function isDaemonFileName(name: string): boolean {
  return /^(?:zoo[\d_-]*\.cfg|zookeeper[\d_-]*\.properties|myid)$/.test(name);
}

/** A script, a playbook or a unit can write these settings, or pass them to a daemon. */
const daemonSetting =
  /\b(?:tickTime|initLimit|syncLimit)=|\bZOO_(?:MY_ID|SERVER_ID|SERVERS)\b|\bZOOKEEPER_(?:SERVER_ID|SERVERS|CLIENT_PORT)\b|--(?:zk|master)[= ]["']?zk:\/\//;

/** A container in any format that resembles YAML or HCL. */
const daemonService =
  /(?:^[ \t-]{0,99}|[{,] ?)["']?(?:image|repository)["']? {0,99}[:=][^#\n]{0,200}?(?:zookeeper|mesos|marathon|chronos)/im;

function runsContainer(text: string): boolean {
  const commands = text
    .replaceAll(/\\\r?\n/g, " ")
    .match(/\b(?:docker|podman) (?:container |service )?(?:run|create)\b.*/g);
  // The image can be in a variable.
  return commands?.some((command) => mentionsDaemon(command) || command.includes("$")) === true;
}

function isProse(name: string): boolean {
  return /^(?:readme|changelog|changes|notes)\b|\.(?:txt|out|patch|diff|markdown|tex|org)$/i.test(name);
}
