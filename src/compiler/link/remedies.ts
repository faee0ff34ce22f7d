// Gives the cause and the remedy for unknown keys and invalid values that follow the conventions of other tools.
import { groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import { parseDuration } from "../catalog/types/amount.ts";
import { replaceText, reword, type Diagnostic, type Edit, type Fix } from "../diagnostics/code.ts";
import { describe } from "../diagnostics/describe.ts";
import { didYouMean } from "../diagnostics/wording.ts";
import { removeItem } from "../syntax/edits.ts";
import { excerpt, type Problem } from "../syntax/problem.ts";
import type { BlockSyntax, FileSyntax, SectionSyntax, SettingSyntax, Syntax, ValueSyntax } from "../syntax/syntax.ts";
import { visit } from "../syntax/walk.ts";
import { plainText } from "../syntax/write-value.ts";
import { reservedDirectives } from "../targets/directives.ts";
import type { Targets } from "../targets/target.ts";
import { cover, spanText } from "../text/source.ts";
import { pathTo } from "./fix-safety.ts";
import { whereToWrite } from "./keys/homes.ts";
import { platformSpelled } from "./nodes/cluster-block.ts";
import { isNullWord } from "./values/ambiguous.ts";
import type { SectionArea } from "./values/blocks.ts";
import { isBuiltInSection, isFeature, sectionOptions, sectionsIn } from "./values/language-settings.ts";

/** A setting or section, and its surroundings. */
interface Item {
  readonly syntax: SettingSyntax | SectionSyntax;
  readonly block: BlockSyntax;
  /** The name of the enclosing section. */
  readonly section: string | undefined;
  readonly declaration: Syntax["kind"];
}

const keyCodes: readonly string[] = ["option-unknown", "unknown-setting", "version-newer"];
const valueCodes: readonly string[] = ["wrong-type", "resources-malformed"];

/** Several diagnostics with one cause become one. */
export function withRemedies(diagnostics: readonly Diagnostic[], files: readonly FileSyntax[]): readonly Diagnostic[] {
  const fileOf = new Map(files.map((file) => [file.span.source, file]));
  const itemOf = ({ code, span }: Diagnostic): Item | undefined => {
    const file = keyCodes.includes(code.code) || valueCodes.includes(code.code) ? fileOf.get(span.source) : undefined;
    return file && itemsIn(file).get(span.start);
  };
  const unknownKeys = new Map<Diagnostic, Item>();
  const improved = new Map<Diagnostic, Diagnostic | undefined>();
  for (const diagnostic of diagnostics) {
    const item = itemOf(diagnostic);
    if (item === undefined) continue;
    if (item.syntax.key.span.start === diagnostic.span.start) unknownKeys.set(diagnostic, item);
    else if (valueCodes.includes(diagnostic.code.code))
      improved.set(diagnostic, foreignValue(diagnostic, item) ?? diagnostic);
  }
  const dotted = groupBy(unknownKeys, ([diagnostic, item]) => {
    const section = dottedSection(diagnostic, item);
    return section && `${section} ${item.block.span.start} ${item.block.span.source.uri}`;
  });
  for (const group of dotted.values()) {
    for (const [diagnostic] of group)
      improved.set(diagnostic, diagnostic.code.severity === "error" ? undefined : diagnostic);
    improved.set(
      group[0][0],
      dottedKeys(
        group[0][0],
        group[0][1],
        group.map(([, { syntax }]) => syntax),
      ),
    );
  }
  for (const [diagnostic, item] of unknownKeys) {
    if (improved.has(diagnostic)) continue;
    const remedy =
      assignedSection(diagnostic, item) ??
      settingAsSection(diagnostic, item) ??
      wrapperSection(diagnostic, item) ??
      reservedDirective(diagnostic, item) ??
      synonym(diagnostic, item);
    if (remedy !== undefined) improved.set(diagnostic, remedy);
  }
  return diagnostics.flatMap((diagnostic) =>
    improved.has(diagnostic) ? (improved.get(diagnostic) ?? []) : diagnostic,
  );
}

/** Improves the syntax errors whose remedy depends on the targets, which the parser doesn't read. */
export function withSyntaxRemedies(
  diagnostics: readonly Diagnostic[],
  files: readonly FileSyntax[],
  targets: Targets,
): readonly Diagnostic[] {
  return diagnostics.map((diagnostic) => {
    if (diagnostic.code.code !== "syntax-error") return diagnostic;
    const { looseKey } = diagnostic.data as Problem;
    const help = looseKey === undefined ? undefined : whereToWrite(looseKey, targets);
    if (help !== undefined)
      return reword(diagnostic, { help: `${help}; for a variable, write \`let ${looseKey} = …\`` });
    return platformOfWords(diagnostic, files, targets) ?? nameBeforeProduct(diagnostic, files, targets) ?? diagnostic;
  });
}

/** `framework batch marathon`, or `client events kafka`. Adding `as` would name an unknown product. */
function nameBeforeProduct(
  diagnostic: Diagnostic,
  files: readonly FileSyntax[],
  { daemons, clients }: Targets,
): Diagnostic | undefined {
  const declaration = diagnostic.fix === undefined ? undefined : pathTo(diagnostic.span, files)[0];
  if (declaration?.kind !== "framework" && declaration?.kind !== "client") return undefined;
  const { kind, target: first, name: second } = declaration;
  if (first === undefined || second?.span.start !== diagnostic.span.start) return undefined;
  const isProduct = (name: string): boolean =>
    kind === "client" ? clients.has(name) : daemons.get(name)?.role === "framework";
  if (isProduct(first.text) || !isProduct(second.text)) return undefined;
  const text = `${second.text} as ${first.text}`;
  const words = {
    message: `the product \`${second.text}\` must come before the name \`${excerpt(first.text)}\``,
    label: "the product",
    help: `write \`${kind} ${excerpt(text)}\``,
  };
  return reword(diagnostic, words, replaceText(cover(first.span, second.span), text));
}

/** `os = ubuntu 22.04`. Quotes would only lead to an unknown operating system. */
function platformOfWords(
  diagnostic: Diagnostic,
  files: readonly FileSyntax[],
  { platforms }: Targets,
): Diagnostic | undefined {
  const { span } = diagnostic;
  const path = /^\w+[ :]/.test(spanText(span)) ? pathTo(span, files) : [];
  const setting = path.length === 4 ? path[2] : undefined;
  if (setting?.kind !== "setting" || setting.key.text !== "os" || setting.value?.span.end !== span.end)
    return undefined;
  const name = platformSpelled(spanText(span), [...platforms.keys()]);
  const message = `the name of an operating system is one word, found \`${excerpt(spanText(span))}\``;
  const help = name === undefined ? "`mesosc explain os` lists the names" : `write \`os = ${name}\``;
  const fix = name === undefined ? undefined : replaceText(span, name);
  return reword(diagnostic, { message, label: didYouMean(name, "not a name"), help }, fix);
}

/** By the offsets of their keys and of their values. */
const itemsIn = memoize((file: FileSyntax): ReadonlyMap<number, Item> => {
  const items = new Map<number, Item>();
  visit(file, (syntax, ancestors) => {
    const [block, owner] = [ancestors.at(-1), ancestors.at(-2)];
    if ((syntax.kind !== "setting" && syntax.kind !== "section") || block?.kind !== "block") return;
    const section = owner?.kind === "section" ? owner.key.text : undefined;
    const item = { syntax, block, section, declaration: ancestors[1]?.kind ?? "file" };
    items.set(syntax.key.span.start, item);
    if (syntax.kind === "setting" && syntax.value !== undefined) items.set(syntax.value.span.start, item);
  });
  return items;
});

/** The section with this name, if the item's block allows it. */
function allowedSection(name: string, { section, declaration }: Item): SectionArea | undefined {
  const sections: Partial<Record<string, readonly SectionArea[]>> = sectionsIn;
  return section === undefined ? sections[declaration]?.find((area) => area === name) : undefined;
}

function valueOf({ syntax }: Pick<Item, "syntax">): ValueSyntax | undefined {
  return syntax.kind === "setting" ? syntax.value : undefined;
}

/** `jvm` for `jvm.heap`, unless the key is a misspelled option such as `kerberos.removeHostFromPrincipal`. */
function dottedSection(diagnostic: Diagnostic, item: Item): SectionArea | undefined {
  const [, head = "", tail = ""] = /^(\w+)\.(.+)$/.exec(item.syntax.key.text) ?? [];
  const section = valueOf(item) && allowedSection(head, item);
  const isKnown = isBuiltInSection(section) && sectionOptions[section].has(tail);
  // No key of such a section has a dot, unlike ZooKeeper's `jvm.pause.monitor`.
  if (isBuiltInSection(section) && tail.includes(".")) return undefined;
  return isKnown || diagnostic.fix === undefined ? section : undefined;
}

const sectionsByName = memoize(({ items }: BlockSyntax) => {
  return new Map(items.flatMap((item) => (item.kind === "section" ? [[item.key.text, item] as const] : [])));
});

/** `jvm.heap = 2GB`, and the other keys of that section in the same block. */
function dottedKeys(
  diagnostic: Diagnostic,
  { syntax: first, block }: Item,
  settings: readonly Item["syntax"][],
): Diagnostic {
  const [section = ""] = first.key.text.split(".", 1);
  const entries = settings.map(({ span }) => spanText(span).slice(section.length + 1)).join("  ");
  const existing = sectionsByName(block).get(section)?.block?.span;
  const edits: Edit[] = settings.slice(existing === undefined ? 1 : 0).map(removeItem);
  if (existing === undefined) edits.push({ span: first.span, text: `${section} { ${entries} }` });
  else edits.push({ span: { ...existing, end: existing.start + 1 }, text: `{ ${entries} ` });
  const key = excerpt(first.key.text.slice(section.length + 1));
  const help = `write \`${section} { ${key} = … }\``;
  // A version that is newer than the data receives the key as an option, so the fix changes its files.
  const isError = diagnostic.code.severity === "error";
  const isPlain = settings.every(({ key: { text, span } }) => spanText(span) === text);
  const fix = isPlain
    ? { title: `Write \`${section} { … }\``, edits, safe: isError && existing === undefined }
    : undefined;
  const message = `\`${first.key.text}\` is not a setting: a dot doesn't select a key of the section \`${section}\``;
  return reword(diagnostic, isError ? { message, label: `belongs in \`${section} { … }\``, help } : { help }, fix);
}

/** `jvm = "-Xmx2g"`. */
function assignedSection(diagnostic: Diagnostic, item: Item): Diagnostic | undefined {
  const section = valueOf(item) && allowedSection(item.syntax.key.text, item);
  if (section === undefined) return undefined;
  const isError = diagnostic.code.severity === "error";
  if (isError && describe(diagnostic).help !== undefined) return undefined;
  const keys = isBuiltInSection(section) ? `; its keys are ${[...sectionOptions[section].keys()].join(", ")}` : "";
  const help = `write \`${section} { KEY = … }\`${keys}`;
  const message = `\`${section}\` is a section, so its value must be a block or a map`;
  return reword(diagnostic, isError ? { message, label: "takes a block", help } : { help });
}

/** `tls { enabled = true }`. */
function settingAsSection(diagnostic: Diagnostic, { syntax, section, declaration }: Item): Diagnostic | undefined {
  if (syntax.kind !== "section" || section !== undefined || declaration === "cluster" || declaration === "node")
    return undefined;
  const [only, other] = syntax.block?.items ?? [];
  if (only?.kind !== "setting" || only.value === undefined || other !== undefined) return undefined;
  if (!isFeature(syntax.key.text) || !/^enabled?$/.test(only.key.text)) return undefined;
  const text = `${syntax.key.text} = ${spanText(only.value.span)}`;
  return reword(diagnostic, { help: `write \`${excerpt(text)}\`` }, replaceText(syntax.span, text));
}

/** `labels { rack = r1 }` in a node, or `config { … }` in a role. */
function wrapperSection(diagnostic: Diagnostic, { syntax, section, declaration }: Item): Diagnostic | undefined {
  const names =
    declaration === "node" ? /^(?:labels|tags|vars|meta)$/ : /^(?:config|settings|options|properties|flags)$/;
  const items = syntax.kind === "section" && section === undefined ? (syntax.block?.items ?? []) : [];
  const [first, last] = [items[0], items.at(-1)];
  if (first === undefined || last === undefined || !names.test(syntax.key.text)) return undefined;
  const edits = [{ span: syntax.span, text: spanText(cover(first.span, last.span)) }];
  const words = {
    message: `there is no section \`${syntax.key.text}\``,
    label: "remove this",
    help: "write its settings directly in the enclosing block",
  };
  return reword(diagnostic, words, { title: `Remove \`${syntax.key.text} { … }\` around the settings`, edits });
}

/** `LimitNOFILE = 65536` outside of the `service` section. */
function reservedDirective(diagnostic: Diagnostic, { syntax, section }: Item): Diagnostic | undefined {
  const key = syntax.key.text;
  const help = syntax.kind === "setting" && (section ?? "jvm") === "jvm" ? reservedDirectives.get(key) : undefined;
  if (help === undefined) return undefined;
  if (diagnostic.code.severity !== "error") return reword(diagnostic, { help });
  const message = `\`${key}\` is a systemd directive that mesosc manages, not a setting`;
  return reword(diagnostic, { message, help }, diagnostic.fix);
}

/** Keys of other tools, by the section that they are written in. */
const synonyms: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  "": { environment: ["env"], jvm: ["java"] },
  backup: {
    to: ["path", "dir", "directory", "dest", "destination"],
    every: ["schedule", "interval", "cron"],
    keep: ["retention", "retain"],
  },
  jvm: { heap: ["xmx", "memory", "heap_size"], options: ["opts", "args", "flags"] },
};

function synonym(diagnostic: Diagnostic, item: Item): Diagnostic | undefined {
  const { syntax, section = "" } = item;
  const table = Object.hasOwn(synonyms, section) ? Object.entries(synonyms[section] ?? {}) : [];
  const [name] = table.find(([, others]) => others.includes(syntax.key.text.toLowerCase())) ?? [];
  if (name === undefined || (section === "" && (syntax.kind !== "section" || allowedSection(name, item) === undefined)))
    return undefined;
  return reword(diagnostic, { label: didYouMean(name, undefined) }, replaceText(syntax.key.span, name));
}

const intervals: ReadonlyMap<string, string> = new Map([
  ["hourly", "1h"],
  ["daily", "1d"],
  ["nightly", "1d"],
  ["weekly", "7d"],
]);

const copyCommands: ReadonlyMap<string, string> = new Map([
  ["s3", "aws s3 cp"],
  ["gs", "gcloud storage cp"],
]);

/** The digits of `2_000`, `2e3`, `0x10` or `4*1024`. */
function plainNumber(text: string): string | undefined {
  if (!/^(?:\d+(?:_\d{3})+|\d+e\d+|0x[\da-f]+|\d+(?:\*\d+)+)$/i.test(text)) return undefined;
  const product = text.split("*").reduce((total, factor) => total * Number(factor.replaceAll("_", "")), 1);
  return Number.isSafeInteger(product) ? String(product) : undefined;
}

/** `keep = 7d`, `every = daily`, `to = "s3://…"` or `null`. */
function foreignValue(diagnostic: Diagnostic, item: Item): Diagnostic | undefined {
  const value = valueOf(item);
  const text = value && plainText(value);
  if (value === undefined || text === undefined) return undefined;
  const advise = (help: string, fix?: Fix): Diagnostic => reword(diagnostic, { help }, fix);
  const key = `${item.section ?? ""}.${item.syntax.key.text}`;
  const age = parseDuration(text.replace(/ /g, "").replace(/(?<=\d)w$/, "weeks"));
  if (key === "backup.keep" && age !== undefined) {
    const written = item.block.items.flatMap((each) =>
      each.kind === "setting" && each.key.text === "every" && each.value !== undefined
        ? [plainText(each.value) ?? ""]
        : [],
    );
    const every = written[0] ?? String(sectionOptions.backup.get("every")?.default);
    const count = Math.ceil(age / (parseDuration(every) ?? Number.NaN));
    const cause = "`keep` is a number of backups, not an age";
    if (!Number.isSafeInteger(count) || count < 1) return advise(`${cause}: divide the age by \`every\``);
    return advise(
      `${cause}: with \`every = ${every}\`, ${text} is \`keep = ${count}\``,
      replaceText(value.span, String(count)),
    );
  }
  if (key === ".autopurge.snapRetainCount" && age !== undefined)
    return advise("ZooKeeper keeps a number of snapshots, regardless of their age");
  if (key === "jvm.options" && /\s-/.test(text))
    return advise('write a list with one item for each option: `["-Da=b", "-Dc=d"]`');
  if (key === "backup.every") {
    const interval = intervals.get(text.replace(/^@/, ""));
    if (interval !== undefined) return advise(`write \`${interval}\``, replaceText(value.span, interval));
    if (/^(?:[\d*/,-]+ ){4}\S+$/.test(text))
      return advise("write an interval instead of a cron expression; mesosc chooses the time of each backup");
  }
  if (key === "backup.to" && /^(?!file:)[\w.@+-]+:/.test(text)) {
    const [, scheme] = /^([\w+]+):\/\//.exec(text) ?? [];
    const copy = scheme === undefined ? "rsync" : copyCommands.get(scheme);
    // A destination with a user can also have a password.
    const after = copy !== undefined && /^[\w:/.-]+$/.test(text) ? `"${copy} $1 ${text.replace(/\/$/, "")}/"` : "…";
    return advise(
      `\`to\` is a directory on each server; to copy the archives elsewhere, write \`to = "/backup/zookeeper"  after = ${after}\`${after === "…" ? " with a command that copies `$1`" : ""}`,
    );
  }
  if (diagnostic.fix !== undefined) return undefined;
  if (/^[\d.]+%$/.test(text))
    return advise(
      "write an absolute amount: mesosc can't compute a percentage, because it has no data about the hosts",
    );
  const heap = key === "jvm.heap" ? /^-Xmx(\d+)([kmg])$/i.exec(text) : null;
  const plain = heap === null ? plainNumber(text) : `${heap[1]}${heap[2]?.toUpperCase()}B`;
  if (plain !== undefined) return advise(`write \`${plain}\``, replaceText(value.span, plain));
  if (value.kind !== "word" || !isNullWord(text)) return undefined;
  const fix = { title: `Remove \`${item.syntax.key.text}\``, edits: [removeItem(item.syntax)] };
  return advise("there is no null value: remove the setting to use its default", fix);
}
