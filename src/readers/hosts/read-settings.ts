// Reads one configuration file as the daemon or its start script does, in the format that the target specifies.
//
// For a zoo.cfg with `dataDir=/data`, `readSettingsFile` adds the option `dataDir` to the draft `daemon`. `daemon.hostFiles` are
// the host's own files, and `daemon.files` adds the package's default for each file that is missing.
import { serverKey } from "../../compiler/record/server-line.ts";
import { isObject, parseJson } from "../../support/json.ts";
import { locateJson } from "../../support/locate-json.ts";
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { hasFileWith } from "../../compiler/generate/service.ts";
import type { FileFacts, LayoutFacts, DaemonTarget } from "../../compiler/targets/target.ts";
import { groupBy } from "../../support/group-by.ts";
import { tryTo } from "../../support/try-to.ts";
import { addFlags, addOption } from "./add-option.ts";
import { addVariable } from "./add-variable.ts";
import { describeCleanedProperties } from "./cleaned-text.ts";
import type { DaemonDraft } from "./daemon-draft.ts";
import { readWords } from "./syntax/command-words.ts";
import { readPropertyEntries } from "./syntax/properties.ts";
import { unknownMarker } from "./syntax/shell-words.ts";
import { readShell, withoutNewlines } from "./syntax/shell.ts";
import { parseEnvironmentFile } from "./syntax/environment-file.ts";
import {
  decoded,
  indexByName,
  join,
  matchAll,
  setting,
  slice,
  toText,
  trim,
  type TracedSetting,
  type Traced,
} from "./syntax/traced.ts";
import { nameOf } from "./files/node-files.ts";

export function readSettingsFile(fileFacts: FileFacts, path: string, daemon: DaemonDraft): void {
  const { reader = "plain", setting: option } = fileFacts;
  if (fileFacts.layout === "file-per-option") return readOptionDirectory(fileFacts, path, daemon);
  // Such a file, like a log configuration, contains no options.
  if (option === undefined && reader === "plain") return;
  const content = daemon.files.trace(path);
  if (content === undefined) return;
  if (option !== undefined) {
    // The whole file is one value, like /etc/mesos/zk. If another file of the layout has the same setting, as `ZK=` in
    // /etc/default/mesos-master does, this one is skipped: it counts only if that file reads it, with `cat`.
    if (!hasFileWith(daemon.layoutMatch.layout, `setting:${option}`))
      addFile(daemon, option, withoutNewlines(content), path);
    return;
  }
  if (reader === "properties") return readProperties(content, path, daemon);
  if (reader === "json") return readJson(content, fileFacts, path, daemon);
  if (reader === "envfile" && fileFacts.exportsAll !== true && daemon.service.init === "systemd") {
    // Only systemd reads the file, and a `$` in it has no special meaning.
    for (const [name, traced] of indexByName(parseEnvironmentFile(content)))
      addVariable(daemon, { name, value: traced.text, file: path, traced });
  } else if (hasVariables(fileFacts)) readVariables(content, fileFacts, path, daemon);
}

function addFile(daemon: DaemonDraft, option: string, value: Traced, path: string): void {
  addOption(daemon, option, value.text, path, setting("file", nameOf(path), value));
}

function traceProperties(content: Traced): readonly TracedSetting[] {
  return readPropertyEntries(content.text).map(({ key, keyAt, value, valueAt }) => {
    const name = decoded(slice(content, keyAt.start, keyAt.end), key);
    const trimmed = trim(decoded(slice(content, valueAt.start, valueAt.end), value));
    return { ...setting("property", name, trimmed), untrimmed: value };
  });
}

function readProperties(content: Traced, path: string, daemon: DaemonDraft): void {
  const lines = traceProperties(content);
  daemon.traced.propertyFiles.push({ content, settings: lines });
  daemon.importIssues.push(...describeCleanedProperties(content, path));
  const byKey = groupBy(lines, ({ origin }) => origin.name.text);
  for (const [key, same] of byKey) daemon.traced.properties.set(key, same);
  const duplicates = [...byKey].filter(([key, same]) => same.length > 1 && /^[\w.]+$/.test(key)).map(([key]) => key);
  daemon.importIssues.push({
    names: duplicates,
    file: path,
    reason: `duplicate ${formatList(duplicates)}; only the last value is used`,
    isRepeated: true,
  });
  for (const [name, traced] of indexByName(lines)) {
    const value = traced.text;
    // A variable or a placeholder can stand for whole lines, which usually list the servers. A template's loop over the servers
    // arrives as `server.0` with an unknown value (`unknownServers` in syntax/placeholders.ts).
    if (name.includes(unknownMarker) || (name === serverKey(0) && value === unknownMarker)) {
      const reason = "some lines depend on a placeholder, or on a variable that no file sets";
      daemon.importIssues.push({ names: [serverKey("N")], file: path, reason, cause: "unknown" });
      daemon.names.add(name);
      continue;
    }
    const { includes, systemProperty = `.${name}` } = daemon.layoutMatch.target.options.get(name) ?? {};
    // In this file, ZooKeeper turns `jute.maxbuffer` into `zookeeper.jute.maxbuffer`, which nothing reads.
    if (!systemProperty.endsWith(`.${name}`)) continue;
    // ZooKeeper writes this line to its dynamic configuration.
    if (name === "version") continue;
    if (includes !== true) addOption(daemon, name, value, path, traced);
    else if (!daemon.included.has(name)) {
      daemon.included.set(name, value);
      readProperties(daemon.files.trace(value) ?? { text: "" }, value, daemon);
    }
  }
}

function readJson(content: Traced, fileFacts: FileFacts, path: string, daemon: DaemonDraft): void {
  const { target } = daemon.layoutMatch;
  // Go matches JSON keys case-insensitively, so `httpport` sets `httpPort`.
  const known = new Map(target.options.keys().map((name) => [name.toLowerCase(), name]));
  // A custom target can use this reader for YAML too. The template that writes such a file shows where its values are.
  const members = content.text.trimStart().startsWith("{")
    ? membersOf(content)
    : settingsByTemplate(content, fileFacts, target);
  for (const member of members) {
    const name = member.origin.name.text;
    addOption(daemon, known.get(name.toLowerCase()) ?? name, member.text, path, member);
  }
}

export function hasVariables({ reader }: FileFacts): boolean {
  return reader === "shell" || reader === "envfile";
}

/** Reads a script that the start script sources. */
function readVariables(content: Traced, fileFacts: FileFacts, path: string, daemon: DaemonDraft): void {
  const { layoutMatch, hostFiles, files, variables } = daemon;
  const exportsAll = fileFacts.reader === "envfile" || fileFacts.exportsAll === true;
  const script = readShell(content, files, { exportsAll, given: variables });
  for (const [name, traced] of indexByName(script.traced.variables)) {
    variables.set(name, traced);
    daemon.traced.names.set(name, traced);
  }
  const isOnHost = hostFiles.resolve(path) !== undefined;
  // The start script itself interprets the reserved variables, such as `JVMFLAGS`, so they count even without `export`.
  const reserved = layoutMatch.layout.reservedVariables?.map(({ name }) => name) ?? [];
  for (const name of new Set([...script.exported, ...reserved])) {
    if (exportsAll && !reserved.includes(name) && isHelper(name, content.text, layoutMatch.layout)) continue;
    const traced = variables.get(name);
    if (traced === undefined) continue;
    const value = traced.text;
    // An unknown value in the package's default file isn't reported, because the generated service computes it in the same way.
    if (isOnHost || !value.includes(unknownMarker)) addVariable(daemon, { name, value, file: path, traced });
  }
  for (const words of script.traced.commands) addFlags(daemon, readWords(words.map(toText)).options, words, path);
}

/** Whether a variable is used only to build another one in the same script, like `GC` in `JVMFLAGS="$GC"`. */
function isHelper(name: string, script: string, { startWords = [] }: LayoutFacts): boolean {
  const use = new RegExp(`\\$\\{?${name}\\b`);
  const isExported = new RegExp(`\\bexport\\b.*\\b${name}\\b`).test(script);
  return use.test(script) && !isExported && !startWords.some((word) => use.test(word));
}

/** Returns a JSON object's members. Strings are returned unquoted, and other values as JSON. */
function membersOf(json: Traced): readonly TracedSetting[] {
  const content = parseJson(json.text);
  const root = tryTo(() => locateJson(json.text, maxJsonDepth));
  const entries = new Map(root?.kind === "map" ? root.entries.map((entry) => [entry.key, entry]) : []);
  return Object.entries(isObject(content) ? content : {}).map(([name, value]) => {
    const entry = entries.get(name);
    const text = typeof value === "string" ? value : JSON.stringify(value);
    if (entry === undefined) return setting("property", name, text);
    const [key, tracedValue] = [slice(json, entry.start, entry.end), slice(json, entry.value.start, entry.value.end)];
    return setting("property", decoded(key, name), decoded(tracedValue, text));
  });
}

/** A deeper file is read without positions. */
const maxJsonDepth = 100;

/**
 * Reads a directory as the packages' scripts do: each file is an option, `?name` is a flag, and `attributes` and `resources` can be
 * directories. The package's default files apply only to options that aren't set elsewhere.
 */
function readOptionDirectory({ ignores = "^\\." }: FileFacts, path: string, daemon: DaemonDraft): void {
  const { layoutMatch, options, hostFiles, files } = daemon;
  const ignored = new RegExp(ignores);
  for (const name of files.list(path)) {
    const file = `${path}/${name}`;
    if (ignored.test(name) || (options.has(name) && hostFiles.resolve(file) === undefined)) continue;
    const content = files.trace(file);
    if (name.startsWith("?")) addOption(daemon, name.slice(1), undefined, file, setting("file", name, content ?? ""));
    else if (content !== undefined) addFile(daemon, name, withoutNewlines(content), file);
    else if (/^(?:attributes|resources)$/.test(layoutMatch.target.options.get(name)?.type ?? "")) {
      const entries = files.list(file).filter((entry) => !entry.startsWith("."));
      const pairs = entries.map((entry) =>
        join([entry, withoutNewlines(files.trace(`${file}/${entry}`) ?? { text: "" })], ":"),
      );
      if (pairs.length > 0) addFile(daemon, name, join(pairs, ";"), file);
    }
  }
}

/** Extracts a value for each template line with a single setting, such as `  port: {{port}}`. Values can be JSON strings. */
function settingsByTemplate(
  content: Traced,
  { template = "", view = {} }: FileFacts,
  { templates }: DaemonTarget,
): readonly TracedSetting[] {
  const lines = Array.from(matchAll(content, /[^\r\n]+/g), ([line]) => line);
  const settings: TracedSetting[] = [];
  for (const pattern of templates.get(template)?.text.split("\n") ?? []) {
    const sources = [...pattern.matchAll(/\{\{(\w+)\}\}/g)].flatMap(([, name = ""]) => view[name] ?? []);
    const [source = ""] = sources;
    const before = pattern.slice(0, pattern.indexOf("{{"));
    const after = pattern.slice(pattern.lastIndexOf("}}") + "}}".length);
    if (sources.length !== 1 || !source.startsWith("setting:") || before.trim() === "") continue;
    // A key can occur in several sections, so each line is consumed once.
    const index = lines.findIndex(({ text }) => text.startsWith(before) && text.endsWith(after));
    if (index < 0) continue;
    const [line = content] = lines.splice(index, 1);
    const traced = trim(slice(line, before.length, line.text.length - after.length));
    const value = parseJson(traced.text);
    settings.push(
      setting("property", source.slice("setting:".length), typeof value === "string" ? decoded(traced, value) : traced),
    );
  }
  return settings;
}
