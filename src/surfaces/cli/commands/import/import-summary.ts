// Prints what `import` read and wrote, and how the result differs from the original configuration.
import { hasServerId } from "../../../../compiler/record/server-line.ts";
import { groupBy } from "../../../../support/group-by.ts";
import syncUnsafe from "../../../../compiler/checks/zookeeper/sync-unsafe.ts";
import type { Palette } from "../../../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { formatList, pluralize } from "../../../../compiler/diagnostics/wording.ts";
import type { ServiceComparison } from "../../../../readers/import/report/compare-services.ts";
import type { ImportResult } from "../../../../readers/import/import-cluster.ts";
import type { Skipped } from "../../../../readers/import/report/skipped.ts";
import { joinNames } from "../../../../compiler/link/names/collapse-ranges.ts";
import type { RecordValue } from "../../../../compiler/record/record.ts";
import { isUnknownText, printRecordValue } from "../../../../compiler/record/value.ts";
import { maskRandomWords } from "../../../../support/plain-passwords.ts";
import { Secret } from "../../../../support/secret.ts";
import { alignColumns } from "../../../../compiler/text/columns.ts";
import { withoutPasswords } from "../../../../operations/plan/changes/hidden-values.ts";
import { paragraphs } from "../../../../support/wrap.ts";

export interface WrittenFiles {
  /** The cluster file. */
  readonly file: string;
  /** The state file, if one was written, and the command that compares with it. */
  readonly stateFile: { readonly path: string; readonly plan: string } | undefined;
}

/** `written` is undefined if the cluster file went to standard output. */
export function printImport(imported: ImportResult, written: WrittenFiles | undefined, palette: Palette): string {
  return paragraphs([
    [printRead(imported), ...(written === undefined ? printNotWritten(imported) : printWritten(imported, written))],
    imported.unconfirmed === undefined
      ? []
      : [`${imported.unconfirmed} To confirm them, import with --ssh or --collector.`],
    printComparison(imported),
    printSkipped(imported.skipped),
    printOtherMembers(imported),
    [...printErrors(imported), ...printSuggestions(imported)],
    printQuestions(imported, palette),
  ]);
}

function printRead({ cluster: { nodes, roles, absent } }: ImportResult): string {
  const members = roles.flatMap((role) => role.members);
  const counts = [...groupBy(members, ({ daemon }) => daemon.target.title)].map(
    ([title, own]) => `${title} on ${new Set(own.map(({ node }) => node.name)).size}`,
  );
  const found = counts.length === 0 ? "none of them runs a supported daemon" : counts.join(", ");
  return `read ${pluralize(nodes.length - absent.size, "node")}: ${found}`;
}

function printWritten({ text, files }: ImportResult, { file, stateFile }: WrittenFiles): readonly string[] {
  const secrets = files.filter(({ content }) => content instanceof Secret).length;
  const parts = [`${file} (${pluralize(text.split("\n").length - 1, "line")})`];
  if (secrets > 0) parts.push(`${pluralize(secrets, "secret")} in secrets/`);
  if (files.length > secrets) parts.push(`${pluralize(files.length - secrets, "file")} in files/`);
  const lines = [`wrote ${formatList(parts)}`];
  if (stateFile !== undefined)
    lines.push(`wrote ${stateFile.path}: the deployed state, for \`mesosc ${stateFile.plan}\``);
  return lines;
}

function printNotWritten({ files }: ImportResult): readonly string[] {
  if (files.length === 0) return [];
  if (files.every(({ content }) => content instanceof Secret))
    return [`${pluralize(files.length, "secret")} not written: use -o to create their files`];
  return [`${pluralize(files.length, "file")} not written: use -o to create them`];
}

function printComparison({ cluster, comparison, invalidSettingNames, replacedNames }: ImportResult): readonly string[] {
  if (comparison === undefined)
    return ["not compared with the original configuration: the cluster file has errors; run `mesosc check`"];
  const addresses = new Map(cluster.nodes.map(({ name, address }) => [name, address]));
  const groups = groupBy(comparison, (each) =>
    [each.service, describe(each, invalidSettingNames, addresses.get(each.node))].join("\0"),
  );
  const rows = [...groups].map(([key, same]) => [`  ${joinNames(same.map(({ node }) => node))}`, ...key.split("\0")]);
  const lines = ["compared with the original configuration, by service:", ...alignColumns(rows)];
  if (comparison.some(({ differences }) => differences.length > 0))
    lines.push("  the first rollout applies these differences; review them with `mesosc plan`");
  const limits = mergeByName(comparison.flatMap(({ addedLimits }) => addedLimits));
  if (limits.length > 0) lines.push(`  where the original services set no value, mesosc uses ${limits.join(", ")}`);
  if (replacedNames.length > 0)
    lines.push(`  mesosc writes the addresses of the servers instead of ${escapeControls(joinNames(replacedNames))}`);
  return lines;
}

/** Daemons can have different defaults: `restart_delay = 5s or 20s`. */
function mergeByName(settings: readonly string[]): readonly string[] {
  const byName = groupBy([...new Set(settings)].sort(), (setting) => setting.slice(0, setting.indexOf(" = ") + 3));
  return [...byName].map(([start, own]) => start + own.map((setting) => setting.slice(start.length)).join(" or "));
}

function printErrors({ diagnostics, allowed }: ImportResult): readonly string[] {
  const errors = [...diagnostics, ...allowed].filter(({ code }) => code.severity === "error");
  if (errors.length === 0) return [];
  const codes = new Set(errors.map(({ code }) => code.code));
  return [`${pluralize(errors.length, "error")} in the existing configuration: ${[...codes].join(", ")}`];
}

function printOtherMembers({ otherMembers }: ImportResult): readonly string[] {
  if (otherMembers.length === 0) return [];
  return [
    `the configuration mentions other hosts, whose files weren't provided: ${escapeControls(joinNames(otherMembers))}`,
  ];
}

function printSuggestions({ diagnostics, unsafeValues }: ImportResult): readonly string[] {
  const kept = `kept ${pluralize(unsafeValues, "unsafe value")}; the TODO comments in the cluster file name the safe choices`;
  const lines = unsafeValues === 0 ? [] : [kept];
  if (diagnostics.some(({ code }) => code.code === syncUnsafe.code))
    lines.push("the ensemble can lose data; `mesosc explain sync-unsafe` describes how to prevent that");
  return lines;
}

function printQuestions({ questions }: ImportResult, palette: Palette): readonly string[] {
  if (questions.length === 0) return [];
  const title =
    "Resolve these questions, then remove their TODO lines from the cluster file. If an assumption is correct, just remove its line:";
  return [palette.strong(title), ...questions.map((question) => `  ${question}`)];
}

/** Groups nodes by file and reason. Line numbers are shown only if they are the same on all nodes of a group. */
function printSkipped(skipped: readonly Skipped[]): readonly string[] {
  if (skipped.length === 0) return [];
  const rows = [...groupBy(skipped, ({ path, reason }) => `${path}\0${reason}`).values()].map((entries) => {
    const [{ path, lines = [], reason }] = entries;
    const hasLines = lines.length > 0 && entries.every((entry) => entry.lines?.join() === lines.join());
    const place = hasLines ? `${path}:${lines.join(",")}` : path;
    return `  ${joinNames(entries.map(({ node }) => node))}  ${escapeControls(`${place}: ${maskRandomWords(reason)}`)}`;
  });
  return ["not imported:", ...rows];
}

/** Summarizes a service's differences. Added settings look like `+ work_dir = /var/lib/mesos`. */
function describe(
  { node, differences, unknown }: ServiceComparison,
  open: ReadonlySet<string>,
  address: string | undefined,
): string {
  if (differences.length + unknown.length === 0) return "identical";
  const uncompared = new Set(unknown.filter((name) => !differences.some((each) => each.name === name)));
  const changed = [...uncompared].map((name) => `${name} = ?`);
  const added: string[] = [];
  for (const { name, before, after } of differences) {
    const now = printOnNode(after ?? "", name, node, address);
    // Each server has a different `server.N` key for itself.
    const shownName = hasServerId(name) && now.startsWith("the node's") ? "its own server" : name;
    if (before === undefined) {
      added.push(`+ ${shownName} = ${now}`);
      continue;
    }
    const old = printOnNode(before, name, node, address);
    // The new value depends on an open question.
    if (open.has(name)) changed.push(isUnknownText(before) ? `${name} = ?` : `${name} = ${old} → ?`);
    else if (after === undefined) changed.push(`- ${name} = ${old}`);
    else changed.push(`${shownName} = ${old} → ${now}`);
  }
  return escapeControls(maskRandomWords([...changed, ...added].join(", ")));
}

/** Replaces the node's own name and address with placeholders, so that nodes with the same difference share a line. */
function printOnNode(value: RecordValue, name: string, node: string, address: string | undefined): string {
  const text = printRecordValue(withoutPasswords(value, name) ?? "");
  if (address !== undefined && (text === address || text.startsWith(`${address}:`)))
    return `the node's address${text.slice(address.length)}`;
  return text === node ? "the node's name" : text;
}
