// Prints the documentation of a keyword, a section, one of mesosc's own settings or a procedure.
import { describeOption } from "../../../explain/describe-option.ts";
import type { Option } from "../../../../compiler/catalog/option.ts";
import type { Targets } from "../../../../compiler/targets/target.ts";
import {
  clientOptions,
  describeSetting,
  isFeature,
  languageOption,
  sectionOptions,
  resourceDocs,
} from "../../../../compiler/link/values/language-settings.ts";
import { commandText } from "../../../../compiler/workspace/builtin-targets.ts";
import type { Palette } from "../../../../compiler/diagnostics/palette.ts";
import { alignColumns } from "../../../../compiler/text/columns.ts";
import { declarationDocs, sectionDocs, wordDoc, type WordDoc } from "../../../explain/language-docs.ts";
import { paragraphs, wrapText } from "../../../../support/wrap.ts";

export interface WordDocs {
  readonly word: string;
  readonly kind: "declaration" | "section" | "setting" | "procedure" | WordDoc["kind"];
  /** The syntax of a declaration. */
  readonly form?: string;
  readonly summary: string;
  readonly type?: string | undefined;
  readonly default?: string | undefined;
  /** The allowed values, if they depend on the targets: one line per daemon, or a single line. */
  readonly values?: readonly string[] | undefined;
  /** The kinds of blocks that can have the setting. */
  readonly places?: readonly string[];
  /** Instructions for operators, as preformatted text. */
  readonly guide?: string | undefined;
  /** The settings in a section or a client. */
  readonly keys?: readonly { readonly name: string; readonly summary: string }[];
}

/** Names that appear in the output of `plan` and `status` but are not settings in a cluster file. */
const comparedDocs = {
  release: { form: "version = …", summary: "The daemon's version, from `version` or the `versions` section." },
  id: { form: "ids = …", summary: "The ID of a server in its ensemble: from `ids`, or its position in the selector." },
  "switched off": {
    summary:
      "Services that the daemon's package installs, and that mesosc disables because the node doesn't have their role.",
  },
};

/** Each procedure has a guide in targets/texts/explain-NAME.txt. */
const procedureDocs = {
  certs:
    "Issues and renews the certificates that `tls = true` requires, for nodes, declared clients and health checks. The first run creates a certificate authority (CA).",
  prometheus:
    "Monitors the cluster with Prometheus. The scrape targets and alert rules are derived from the cluster file.",
  resync:
    "Replaces the damaged or lost data of one ZooKeeper server or master with a copy from the others. It needs no backup and loses no writes, but requires a healthy majority without that member.",
  restore:
    "Replaces the data of a whole ensemble with a backup. The ensemble is unavailable meanwhile, and all writes since the backup are lost, so prefer a resync while a majority is healthy.",
  "start-empty":
    "Starts a ZooKeeper ensemble without its data, when no server and no backup has a usable copy. A rollout refuses to do that by itself if a host has backups of the ensemble, or if the data may be on a missing disk or an unreachable host.",
  "restore-masters":
    "Recovers Mesos masters that have lost the majority of their replicated logs, which hold the registry of agents, quotas, weights and maintenance schedules. Every master gets a copy of the best remaining log.",
};

/** The words for a topic that lead to its page. */
const synonyms = { clients: "client", environments: "amend", monitoring: "prometheus", nftables: "firewall" };

function guideTo(word: string): string {
  return commandText(`explain-${word}.txt`).trimEnd();
}

export function wordDocs(word: string, targets: Targets): WordDocs | undefined {
  if (isKeyOf(word, synonyms)) return wordDocs(synonyms[word], targets);
  if (isKeyOf(word, procedureDocs))
    return { word, kind: "procedure", summary: procedureDocs[word], guide: guideTo(word) };
  if (isKeyOf(word, comparedDocs)) return { word, kind: "setting", ...comparedDocs[word] };
  if (isKeyOf(word, declarationDocs)) {
    const { form, summary } = declarationDocs[word];
    if (word !== "client") return { word, kind: "declaration", form, summary };
    const products = wrapText(`Known products: ${[...targets.clients.keys()].join(", ")}.`);
    return {
      word,
      kind: "declaration",
      form,
      summary,
      keys: keysOf(clientOptions),
      guide: `${products}\n\n${guideTo(word)}`,
    };
  }
  if (isKeyOf(word, sectionDocs)) {
    const keys = isKeyOf(word, sectionOptions) ? keysOf(sectionOptions[word]) : [];
    const guide = word === "backup" ? guideTo(word) : undefined;
    return { word, kind: "section", summary: sectionDocs[word], keys, guide };
  }
  const builtIn = wordDoc(word.replace(/^\$\{(.*)\}$|\(\u2026?\)$/, "$1"));
  if (builtIn !== undefined) return { word, kind: builtIn.kind, form: builtIn.form, summary: builtIn.summary };
  if (Object.hasOwn(resourceDocs, word))
    return { word, kind: "setting", form: `resources { ${word} = … }`, summary: resourceDocs[word] ?? "" };
  const setting = describeSetting(word);
  if (setting === undefined) return keyDocs(word);
  const { takes, ...described } = setting;
  const values = valuesOf(word, targets);
  if (values !== undefined) return { word, kind: "setting", ...described, values };
  const own = typeAndDefault(languageOption(word));
  return {
    word,
    kind: "setting",
    ...described,
    ...own,
    type: takes ?? own.type,
    guide: isFeature(word) || word === "firewall" || word === "install" ? guideTo(word) : undefined,
  };
}

function keysOf(options: ReadonlyMap<string, Option>): NonNullable<WordDocs["keys"]> {
  return [...options.values()].map(({ name, facts }) => ({ name, summary: facts.summary ?? "" }));
}

function typeAndDefault({ facts, version }: Option): Pick<WordDocs, "type" | "default"> {
  const description = describeOption(facts, new Map(), [version]);
  return { type: description.type[0]?.value, default: description.default[0]?.value?.toString() };
}

function valuesOf(setting: string, { daemons, platforms, inits }: Targets): readonly string[] | undefined {
  if (setting === "os") return wrapText([...platforms.keys()].join(", "), 66).split("\n");
  if (setting === "init") return [[...inits.keys()].join(", ")];
  if (setting !== "packaging") return undefined;
  return alignColumns(
    [...daemons.values()].map(({ title, packagings }) => [`${title}:`, Object.keys(packagings).join(", ")]),
  );
}

/** `heap`, `jvm.heap` or `jvm heap`. */
function keyDocs(word: string): WordDocs | undefined {
  for (const [section, options] of Object.entries({ ...sectionOptions, client: clientOptions })) {
    const name = word.replace(new RegExp(`^${section}[. ]`), "");
    const option = options.get(name);
    if (option === undefined) continue;
    const form = `${section}${options === clientOptions ? " NAME" : ""} { ${name} = … }`;
    return { word: name, kind: "setting", form, summary: option.facts.summary ?? "", ...typeAndDefault(option) };
  }
  return undefined;
}

export function wordPage(docs: WordDocs, palette: Palette): string {
  const { word, kind, form, summary, places, keys = [], values = [] } = docs;
  const width = 74 - Math.max(0, ...keys.map(({ name }) => name.length));
  const rows = keys.flatMap((key) =>
    wrapText(key.summary, width)
      .split("\n")
      .map((line, index) => [index === 0 ? key.name : "", line]),
  );
  if (docs.type !== undefined) rows.push(["type", docs.type]);
  if (docs.default !== undefined) rows.push(["default", docs.default]);
  rows.push(...values.map((line, index) => [index === 0 ? "values" : "", line]));
  return paragraphs([
    [`${palette.strong(word)}: ${kind === "declaration" ? "declaration" : `mesosc ${kind}`}`],
    form === undefined ? [] : [`    ${form}`],
    [wrapText(summary)],
    alignColumns(rows).map((line) => `    ${line}`),
    places === undefined ? [] : [`Allowed in: ${places.join(", ")}`],
    docs.guide === undefined ? [] : [docs.guide],
  ]);
}

function isKeyOf<Key extends string>(word: string, docs: Readonly<Record<Key, unknown>>): word is Key {
  return Object.hasOwn(docs, word);
}
