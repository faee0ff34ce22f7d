// Recognizes the configuration files of daemons by their content, wherever they are and whatever their names.
//
// For example, /repo/zk1/myid becomes `{ kind: "myid", path: "/repo/zk1/myid", virtualPath: "/etc/zookeeper/conf/myid" }`.
import { findOption } from "../../../compiler/link/roles/option-lookup.ts";
import { isServerKey, serverKeyPattern } from "../../../compiler/record/server-line.ts";
import type { DaemonTarget, Targets } from "../../../compiler/targets/target.ts";
import { memoize } from "../../../support/memoize.ts";
import { nameOf } from "../../hosts/files/node-files.ts";
import { layoutsOf } from "../../hosts/layouts/layouts.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { withoutPlaceholders, withoutTemplateSuffix } from "../../hosts/syntax/placeholders.ts";
import { findYamlFormat, type YamlFormat } from "./yaml-format.ts";
import { stripArtifacts } from "../../hosts/files/encoding.ts";

/** A file or a directory that configures a daemon. */
export interface RecognizedInput {
  readonly kind: "zoo-cfg" | "compose" | "manifest" | "script" | "myid" | "zk-url" | "variables" | "option-directory";
  /** Absolute. */
  readonly path: string;
  /** The path at which a package would install it on a host. Empty for a Compose file, a manifest and a script. */
  readonly virtualPath: string;
  /** Set for a directory of options whose daemon was inferred from the names in it. */
  readonly assumedRole?: RoleConfidence;
}

/** `ambiguous` means that the files fit several daemons equally well. */
export type RoleConfidence = "likely" | "ambiguous";

export const zooCfgVirtualPath = "/etc/zookeeper/conf/zoo.cfg";
export const myidVirtualPath = "/etc/zookeeper/conf/myid";
export const urlVirtualPath = "/etc/mesos/zk";

export function recognizeFile(path: string, content: string, targets: Targets): RecognizedInput | undefined {
  if (content.includes("\0")) return undefined;
  const format = mayRunDaemon(content) ? findYamlFormat(content) : undefined;
  if (format === "manifest" || (format === "compose" && daemonWord.test(content)))
    return { kind: format, path, virtualPath: "" };
  const script: RecognizedInput = { kind: "script", path, virtualPath: "" };
  return recognizeOwnFile(path, content, targets) ?? (isRunScript(path, content) ? script : undefined);
}

/** Recognizes the files that a daemon or its start script reads. */
export function recognizeOwnFile(path: string, content: string, targets: Targets): RecognizedInput | undefined {
  const text = stripArtifacts(content);
  const name = withoutTemplateSuffix(nameOf(path));
  if (name === "myid") return { kind: "myid", path, virtualPath: myidVirtualPath };
  if (isUrl(text)) return { kind: "zk-url", path, virtualPath: urlVirtualPath };
  if (isProperties(text, name, targets)) return { kind: "zoo-cfg", path, virtualPath: zooCfgVirtualPath };
  const virtualPath = `/etc/default/${daemonOfVariables(text) ?? name}`;
  const hasVariables = /^(?:export +)?[A-Z]\w*=/m.test(text) && !text.startsWith("#!");
  return hasVariables && variableFiles(targets).has(virtualPath) ? { kind: "variables", path, virtualPath } : undefined;
}

/** Whether only `check` reads the containers of this file. That excludes a Compose file, which `import` reads too. */
export function startsContainers({ kind }: RecognizedInput): boolean {
  return kind === "manifest" || kind === "script";
}

const daemonWord = /zookeeper|zoo_|mesos|marathon|chronos/i;
/** An image with any name can be a server, if it has the port for followers, a server list or the settings of one. */
const serverSign = new RegExp(String.raw`\b2888\b|${serverKeyPattern}=|(?:tickTime|dataDir|initLimit)[ \t]*=`);

/** False only for a text in which the readers would find no daemon, and which therefore needs no parsing. */
export function mayRunDaemon(text: string): boolean {
  return daemonWord.test(text) || serverSign.test(text);
}

function isRunScript(path: string, text: string): boolean {
  const isShell = /\.(?:ba|z)?sh$|\/stdin$/.test(path) || /^#!.*\b(?:ba|da|z)?sh\b/.test(text);
  const runsContainer = /\b(?:docker|podman) +(?:container +)?run\b/.test(text);
  return isShell && runsContainer && daemonWord.test(text);
}

function isUrl(text: string): boolean {
  return text.trimStart().startsWith("zk://") && !/\s/.test(withoutPlaceholders(text).trim());
}

/**
 * A top-level key of a Compose file: unindented, after `{` or `,`, or as the first word of the text (`(?<![^])` is its start).
 * Other indented keys don't count, because nearly every manifest has an indented `volumes`.
 */
const projectKey = /(?:^|[{,]\s*|(?<![^])\s+)["']?(?:services|include|networks|volumes)["']?:/m;

/** A file that mentions no daemon can still include or override one, declare its networks, or take its image from `.env`. */
export function mayBeCompose(text: string): boolean {
  return projectKey.test(text) && findYamlFormat(text) === "compose";
}

/** For a file that the user named, but that `recognizeFile` rejects because it mentions no daemon. */
export function findUnrelatedFormat(text: string): YamlFormat | undefined {
  if (mayBeCompose(text)) return "compose";
  return findYamlFormat(text) === "manifest" ? "manifest" : undefined;
}

/** The settings that nearly every server has, and that few other programs have. */
const typicalSetting = new RegExp(
  String.raw`^[ \t]*(?:dataDir|clientPort|tickTime|initLimit|syncLimit|${serverKeyPattern})[ \t]*[=: \t]`,
  "m",
);

/** `key=value`, `key: value`, or `key value` with a single word, unlike a sentence. */
const anyKey = /^[^\s=:]+(?=\s*[=:]|\s+\S+$)/;
/** In YAML, `key: value` is more likely a variable for a template. */
const keyBeforeEquals = /^[^\s=:]+(?==)/;

/** Most lines must be ZooKeeper's options, which rules out the scripts and manuals that only contain a `zoo.cfg`. */
function isProperties(text: string, name: string, { daemons }: Targets): boolean {
  const target = daemons.values().find(({ role }) => role === "ensemble");
  if (target === undefined || !typicalSetting.test(text) || text.startsWith("#!")) return false;
  const lines = withoutPlaceholders(text)
    .replaceAll(/\\[\r\n]/g, "")
    .split(/[\r\n]/)
    .map((line) => line.trim())
    .filter((line) => !/^(?:$|[#!])/.test(line) && !line.startsWith(unknownMarker));
  const keyPattern = /\.ya?ml$/.test(name) ? keyBeforeEquals : anyKey;
  const keys = lines.flatMap((line) => keyPattern.exec(line)?.[0] ?? []);
  const known = keys.filter((key) => isServerKey(key) || isOptionOf(target, key));
  return keys.length >= lines.length * 0.75 && known.length * 2 >= Math.min(keys.length, 10);
}

export function isOptionOf(target: DaemonTarget, name: string): boolean {
  return target.options.has(name) || findOption(target, target.defaultRelease, name) !== undefined;
}

const variableFiles = memoize(({ daemons }: Targets): ReadonlySet<string> => {
  const files = [...daemons.values()].flatMap((target) => layoutsOf(target)).flatMap(({ layout }) => layout.files);
  return new Set(files.map(({ path }) => path).filter((path) => path.startsWith("/etc/default/")));
});

interface OptionDirectory {
  readonly target: DaemonTarget;
  readonly virtualPath: string;
}

const optionDirectories = memoize(({ daemons }: Targets): readonly OptionDirectory[] =>
  [...daemons.values()].flatMap((target) =>
    layoutsOf(target)
      .flatMap(({ layout }) => layout.files.filter((file) => file.layout === "file-per-option"))
      .map(({ path }) => ({ target, virtualPath: path })),
  ),
);

/** Recognizes a directory with one file for each option, from the names of its files. */
export function recognizeDirectory(
  path: string,
  files: readonly string[],
  targets: Targets,
): RecognizedInput | undefined {
  // The files `?quiet` and `?no-quiet` set the flag `quiet`, which has no value.
  const names = files.filter(isOptionFile).map((name) => withoutTemplateSuffix(name).replace(/^\?(?:no-)?/, ""));
  // No option of these daemons has a dot, and most other files do.
  if (names.every((name) => name.includes(".") || name === "zk")) return undefined;
  const candidates = optionDirectories(targets).map(({ target, virtualPath }) => ({
    target,
    virtualPath,
    count: names.filter((name) => target.options.has(name)).length,
    // Every daemon of a package reads /etc/mesos/zk, so that file says nothing about the role.
    matchingOptionCount: names.filter((name) => name !== "zk" && target.options.has(name)).length,
  }));
  const installed = candidates.find(
    ({ virtualPath, count }) => count > 0 && path.endsWith(virtualPath.slice("/etc".length)),
  );
  if (installed !== undefined) return { kind: "option-directory", path, virtualPath: installed.virtualPath };
  if (!candidates.some(({ count }) => count > 1 && count * 2 > names.length)) return undefined;

  const most = Math.max(...candidates.map(({ matchingOptionCount }) => matchingOptionCount));
  const best = candidates.filter(({ matchingOptionCount }) => matchingOptionCount === most);
  const named = best.find(({ target }) => isNamedAfter(path, target));
  // A wrongly assumed master could cause a false error about the quorum. No check counts agents, so they are the harmless choice.
  const chosen = named ?? best.find(({ target }) => target.role === "agents") ?? best[0];
  const isAmbiguous = named === undefined && best.some(({ target }) => target !== chosen?.target);
  return (
    chosen && {
      kind: "option-directory",
      path,
      virtualPath: chosen.virtualPath,
      assumedRole: isAmbiguous ? "ambiguous" : "likely",
    }
  );
}

const roleWords: Readonly<Record<string, RegExp>> = { masters: /master/i, agents: /slave|agent|worker/i };

/** Whether the directory or its parent has the daemon's name, like `roles/mesos-slave/templates`. */
function isNamedAfter(path: string, { role, name }: DaemonTarget): boolean {
  const ending = path.split("/").slice(-2).join("/");
  return roleWords[role]?.test(ending) ?? ending.includes(name);
}

/** A repository has files that the hosts don't get. */
export function isOptionFile(name: string): boolean {
  return !/^\.|^readme|\.md$/i.test(name);
}

/** An agent's attributes and resources can each be a directory, with files such as `attributes/rack`. */
export function isOptionSubdirectory(name: string): boolean {
  return name === "attributes" || name === "resources";
}

/** The variables of Mesos can be in a file with any name. A client has `MESOS_MASTER` too. */
function daemonOfVariables(text: string): string | undefined {
  const has = (names: string): boolean => new RegExp(`^(?:export +)?MESOS_(?:${names})=`, "m").test(text);
  if (!text.includes("MESOS_") || has("QUORUM") === has("MASTER")) return undefined;
  if (has("QUORUM")) return "mesos-master";
  return has("WORK_DIR|CONTAINERIZERS") ? "mesos-slave" : undefined;
}
