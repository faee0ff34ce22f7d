// Every rule, keyword and function of the language has each tool, or a reason why the tool doesn't apply.
import type { CompletionItem, Location } from "vscode-languageserver";
import { describe, expect, test } from "vitest";
import type { Expression } from "../../../../grammar/notation.ts";
import { rules } from "../../../../grammar/rules.ts";
import { tokenize } from "../../../../grammar/tokens.ts";
import { messageOf } from "../../../../src/compiler/diagnostics/describe.ts";
import { describeOrigin } from "../../../../src/compiler/generate/describe-origin.ts";
import { originsOf, pathsOf } from "../../../../src/surfaces/explain/why.ts";
import { functionNames } from "../../../../src/compiler/link/values/functions.ts";
import * as language from "../../../../src/compiler/link/values/language-settings.ts";
import { builtInWords, declarationDocs, sectionDocs } from "../../../../src/surfaces/explain/language-docs.ts";
import { completion } from "../../../../src/surfaces/lsp/requests/completion.ts";
import { definition } from "../../../../src/surfaces/lsp/requests/definition.ts";
import { hover } from "../../../../src/surfaces/lsp/requests/hover.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { placeAt } from "./in-memory.ts";
import { locate, open, otherFiles, prod, renamed, texts } from "./two-environments.ts";

/** A string is the reason why the tool doesn't apply. In an excerpt of the two cluster files, `|` is the cursor. */
type Examples<Example> = string | readonly [Example, ...Example[]];

interface Construct {
  /** The rule's tokens and references, so that a new part of an existing rule also fails this test. */
  readonly parts?: string;
  readonly completion: Examples<readonly [excerpt: string, label: string]>;
  readonly hover: Examples<readonly [excerpt: string, text: string]>;
  /** The target is an excerpt or a file name. */
  readonly definition: Examples<readonly [excerpt: string, target: string]>;
  readonly rename: Examples<readonly [excerpt: string, name: string, ...results: string[]]>;
  /** A line of a file of staging, and an excerpt that it cites. */
  readonly why: Examples<readonly [file: `${string}:${string}`, line: string, origin: string]>;
}

const noName = "it has no name";
const builtIn = "its names are built in";

function only(parts: string, reason: string): Construct {
  return { parts, completion: reason, hover: reason, definition: reason, rename: reason, why: reason };
}

const constructs: Readonly<Record<string, Construct>> = {
  file: only("declaration nodeRemoval amendment", "it only lists other rules"),
  declaration: only(
    "include let cluster group node ensemble masters agents framework client",
    "it only lists other rules",
  ),
  amendment: {
    parts: "amend drop declaration",
    completion: [["amend |agents big", "agents big"]],
    hover: [
      ["amend ensemble ma|in", "10.1.0.3"],
      ["amend client so|lr", "10.7.0.0/24"],
    ],
    definition: [
      ["amend framework ba|tch", "|framework marathon as batch"],
      ["drop node sp|are*", "|node spare"],
      ["he|ap = 1GB", "|heap = 4GB"],
      ["ra|ck = r2", "|rack = r1"],
      ["o|n m2 { preAllocSize = 2048", "|on m2 { preAllocSize = 1024"],
    ],
    rename: [
      ["node m|[1..3] at 10.0", "zk[1..3]", "amend node zk[1..3]", "on zk2 { preAllocSize = 2048", "batch on zk1, zk3"],
      ["node a|[1..3]", "w[1..3]", "amend node w[1..4]", "= w* except w3"],
      ["node sp|are[1..2]", "idle[1..2]", "drop node idle*", "extra on idle*"],
      ["agents ex|tra on", "more", "drop agents more"],
    ],
    why: [
      ["m1:environment", "-Xmx1024m", "heap = |1GB"],
      ["a1:resources/mem", "2048", "mem = |2GB"],
      ["a1:resources/cpus", "8", "cpus = |8"],
    ],
  },
  nodeRemoval: {
    parts: "drop node selector",
    completion: "dropped nodes have no labels to suggest; node-data.test.ts has the examples",
    hover: [["drop node st|ate = retired", "old"]],
    definition: [["drop node st|ate = retired", "state = |retired }"]],
    rename: [["{ st|ate = retired }", "phase", "drop node phase = retired", "{ phase = retired }"]],
    why: "it removes nodes, and has no value",
  },
  include: {
    parts: "include STRING",
    completion: [['include "|prod', "prod.mesos"]],
    hover: [["inc|lude", "Includes other files"]],
    definition: [['include "pr|od', "prod.mesos"]],
    rename: noName,
    why: [["m1:zoo.cfg", "maxClientCnxns", "limit = |100"]],
  },
  let: {
    parts: "let NAME = value",
    completion: [
      ["= $|limit", "$limit"],
      ["${|data}", "data"],
    ],
    hover: [["$li|mit", "let limit = 100"]],
    definition: [["${da|ta}", "let |data"]],
    rename: [["${da|ta}", "root", 'let root = "/srv', "amend let root", "${root}/zk"]],
    why: [["m1:zoo.cfg", "dataDir", 'data = |"/mnt"']],
  },
  cluster: {
    parts: "cluster NAME block",
    completion: [
      ["{ o|s = ubuntu26.04", "os"],
      ["ssh { |user", "jump"],
    ],
    hover: [
      ["cluster pr|od", "9 nodes"],
      ["ssh { us|er", "logs in"],
      ["fire|wall", "Who may connect"],
    ],
    definition: [["${cluster.na|me}", "cluster |prod"]],
    rename: [
      ["cluster pr|od", "live", "cluster live", "${cluster.name}", "amend cluster staging"],
      ["cluster sta|ging", "qa", "amend cluster qa", "cluster prod"],
    ],
    why: [["m1:mesos-master/cluster", "staging", "amend cluster |staging"]],
  },
  group: {
    parts: "group NAME = selector",
    completion: [["big on |workers", "workers"]],
    hover: [["group wor|kers", "2 nodes"]],
    definition: [["big on wor|kers", "group |workers"]],
    rename: [["group fi|rst =", "leader", "drop group leader", "drop on leader", "on leader {"]],
    why: "it selects nodes, and has no value",
  },
  node: {
    parts: "node NAME data addresses block",
    completion: [["${|node.shelf}", "node.shelf"]],
    hover: [
      ["node m|[1..3]", "10.0.0.2"],
      ["ra|ck = r1", "${node.rack}"],
    ],
    definition: [["${node.sh|elf}", "|shelf = s1"]],
    rename: [
      ["${node.sh|elf}", "bay", "bay = s1", "bay = s2", "${node.bay}"],
      ["ro|w = 7", "aisle", "drop aisle"],
    ],
    why: [["a1:attributes/shelf", "s2", "shelf = |s2"]],
  },
  ensemble: {
    parts: "ensemble NAME placement block",
    completion: [["|maxClientCnxns", "tickTime"]],
    hover: [["ensemble ma|in", "ZooKeeper"]],
    definition: [["amend ensemble ma|in", "|ensemble main"]],
    rename: [["ensemble ma|in", "core", "amend ensemble core"]],
    why: [["m1:zoo.cfg", "server.2", "at |10.1.0.[1..3]"]],
  },
  masters: {
    parts: "masters placement block",
    completion: [["m* { |hostname", "offer_timeout"]],
    hover: [["mas|ters on", "quorum"]],
    definition: [["[mas|ters", "|masters on"]],
    rename: noName,
    why: [["m1:quorum", "2", "masters on |m*"]],
  },
  agents: {
    parts: "agents NAME placement block",
    completion: [["|containerizers", "gc_delay"]],
    hover: [["agents b|ig", "3 nodes"]],
    definition: [["amend agents b|ig", "|agents big"]],
    rename: [["agents b|ig", "large", "amend agents large"]],
    why: [["a1:containerizers", "mesos", "|[mesos]"]],
  },
  framework: {
    parts: "framework NAME instance placement block",
    completion: [["framework |mesos-dns", "chronos"]],
    hover: [["framework mara|thon", "Marathon"]],
    definition: [["bat|ch, tasks", "as |batch"]],
    rename: [["framework mesos-d|ns on", "dns", "framework mesos-dns as dns on", "drop framework dns"]],
    why: [["m1:marathon.service", "", "amend |framework batch"]],
  },
  client: {
    parts: "client NAME instance addresses block",
    completion: [
      ["client |solr", "kafka"],
      ["version = |9", "9.0.0"],
      ["user = |solr", "hbase"],
      ["[|masters", "tasks"],
    ],
    hover: [
      ["client so|lr", "Solr"],
      ["user = so|lr", "user of ensemble main"],
      ["vers|ion = 9", "client's product"],
      ["ta|sks", "task ports"],
    ],
    definition: [
      ["user = so|lr", '|solr = secret("env:SOLR'],
      ['"hb|ase"', "|hbase = secret"],
    ],
    rename: [
      ["client so|lr", "search", "client solr as search", "amend client search"],
      ["user = so|lr", "finder", "user = finder", 'finder = secret("env:SOLR', 'finder = secret("env:OTHER'],
      ["hb|ase = secret", "broker", 'user = "broker"'],
    ],
    why: [["m1:firewall.nft", "10.7.0.0/24", "at |10.7.0.0"]],
  },
  data: only("from address", "node-data.test.ts has its examples"),
  addresses: only("at address", "it is a keyword and a list"),
  address: {
    parts: "NAME argument equality STRING VARIABLE",
    completion: [
      ["operators at |workers", "workers"],
      ["at $|spares", "$spares"],
      ["at |json", "json"],
    ],
    hover: [
      ["10.8.0.|[1..3]", "3 addresses"],
      ["$sp|ares", "let spares"],
    ],
    definition: [
      ["operators at wor|kers", "group |workers"],
      ["$sp|ares", "let |spares"],
      ["spa|re2: ", "node |spare["],
    ],
    rename: [
      ["$sp|ares", "idle", "let idle", "at $idle"],
      ["node sp|are[", "idle[1..2]", "{ idle1: 10.0.2.1, idle2:"],
      ["operators at wor|kers", "pool", "group pool", "operators at pool"],
    ],
    why: [["m1:firewall.nft", "10.1.0.1", "at |10.1.0."]],
  },
  instance: {
    parts: "as NAME",
    completion: [["[masters, |batch", "batch"]],
    hover: [["as eve|nts", "Kafka"]],
    definition: [["drop client eve|nts", "|client kafka"]],
    rename: [
      ["as bat|ch", "jobs", "amend framework jobs on", "[masters, jobs"],
      ["as eve|nts", "log", "drop client log"],
    ],
    why: "the rule `framework` has the example",
  },
  placement: only("on selector", "it is a keyword and a selector"),
  selector: {
    parts: "term exclusion",
    completion: [["main on |m[", "m[1..3]"]],
    hover: [["masters on m|*", "3 nodes"]],
    definition: [["batch on m|1, m3", "amend node |m[1..3]"]],
    rename: [["main on m|[1..3]", "zk[1..3]", "masters on zk*", "amend node zk[1..3]"]],
    why: [["m1:quorum", "2", "masters on |m*"]],
  },
  exclusion: {
    parts: "except term",
    completion: [["except |a3", "a2"]],
    hover: [["except a|3", "10.0.1.3"]],
    definition: [["except a|3", "node |a[1..3]"]],
    rename: [["node a|[1..3]", "w[1..3]", "except w3"]],
    why: "it selects nodes, and has no value",
  },
  term: only("NAME equality", "the rules `selector` and `equality` have the examples"),
  equality: {
    parts: "= labelValue",
    completion: [["on shelf = |s1", "s1"]],
    hover: [["on sh|elf = s1", "3 nodes"]],
    definition: [["on sh|elf = s1", "shelf = |s1"]],
    rename: [["on sh|elf = s1", "bay", "on bay = s1", "drop on bay = s1", "{ bay = s2", "${node.bay}"]],
    why: "node-data.test.ts has its examples",
  },
  labelValue: only("WORD STRING VARIABLE", "the rule `equality` has the examples"),
  block: only("{ override removal section setting }", "it only lists other rules"),
  override: {
    parts: "placement block",
    completion: [
      ["|on m2 { preAllocSize = 1024", "on"],
      ["on m2 { |preAllocSize", "snapCount"],
    ],
    hover: [["preAlloc|Size = 1024", "effective value on m2"]],
    definition: [["on fi|rst {", "group |first"]],
    rename: [["on fi|rst {", "leader", "group leader", "drop on leader"]],
    why: [["m2:zoo.cfg", "preAllocSize", "= |2048"]],
  },
  removal: {
    parts: "drop placement WORD reservation",
    completion: [
      ["|drop backup", "drop"],
      ["drop |backup", "backup"],
      ["ssh { drop |user", "user"],
    ],
    hover: [
      ["dr|op backup", "Removes"],
      ["drop bac|kup", "prod.mesos:"],
      ["drop us|er", "logs in"],
    ],
    definition: [
      ["drop bac|kup", "|backup {"],
      ["drop us|er", "|user = admin"],
      ["drop on fi|rst", "|on first {"],
    ],
    rename: [["ro|w = 7", "aisle", "drop aisle"]],
    why: "it removes a value",
  },
  section: {
    parts: "WORD block",
    completion: [
      ["|jvm {", "kerberos"],
      ["backup { |to", "every"],
    ],
    hover: [
      ["bac|kup {", "Scheduled backups"],
      ["hb|ase = secret", "authenticate"],
    ],
    definition: [['us|ers { solr = secret("env:OTHER', "|users {"]],
    rename: builtIn,
    why: [["m1:environment", "-Da=b", '|["-Da=b"]']],
  },
  setting: {
    parts: "WORD reservation = value",
    completion: [["firewall = |nftables", "none"]],
    hover: [
      ["maxClient|Cnxns", "effective value"],
      ["${node.ta|gs}", "ssd"],
    ],
    definition: [["preAlloc|Size = 2048", "|preAllocSize = 1024"]],
    rename: [
      ["ra|ck = r1", "zone", "zone = r2"],
      ["ta|gs = [", "kinds", "${node.kinds}"],
    ],
    why: [
      ["m1:zoo.cfg", "dataDir", '|"${data}/zk"'],
      ["a1:attributes/tags", "ssd", "tags = |[ssd"],
    ],
  },
  reservation: {
    parts: "( WORD )",
    completion: [["drop |disk(db)", "disk(db)"]],
    hover: [["cp|us(db)", "CPU"]],
    definition: [
      ["drop disk(d|b)", "|disk(db) ="],
      ["cp|us(db) = 1", "|cpus(db) = 2"],
    ],
    rename: "Mesos roles are not declared, and frameworks outside of the cluster file use them",
    why: [["a1:cpus(db)", "1", "cpus(db) = |1"]],
  },
  value: {
    parts: "WORD argument equality STRING VARIABLE list map",
    completion: [["hostname = |unset", "unset"]],
    hover: [
      ["= un|set", "Omits an option"],
      ["os = ubu|ntu26.04", "Ubuntu 26.04"],
    ],
    definition: [["$li|mit", "let |limit"]],
    rename: [["$li|mit", "most", "let most", "$most"]],
    why: [["m1:zoo.cfg", "maxClientCnxns", "limit = |100"]],
  },
  argument: only("( value )", "each function has its own examples"),
  list: {
    parts: "[ value ]",
    completion: [["= [|mesos]", "docker"]],
    hover: [["= [me|sos]", "receives"]],
    definition: [["bat|ch, tasks", "as |batch"]],
    rename: [["bat|ch, tasks", "jobs", "as jobs"]],
    why: [["a1:containerizers", "mesos", "|[mesos]"]],
  },
  map: only("{ entry }", "it only lists entries"),
  entry: {
    parts: "WORD reservation STRING : value",
    completion: [["{ |m1: 1", "m1"]],
    hover: [["m|2: 2", "10.0.0.2"]],
    definition: [["m|2: 2", "node |m[1..3]"]],
    rename: [["node m|[1..3]", "zk[1..3]", "{ zk1: 1, zk2: 2"]],
    why: [["m2:myid", "2", "m2: |2"]],
  },
  flagValue: only("value", "it is on the command line, not in a file"),
  "secret()": {
    completion: [
      ['solr = |secret("env:SOLR', "secret"],
      ['secret("|env:SOLR', "file:"],
    ],
    hover: [["sec|ret(", "Reads a secret"]],
    definition: "a variable of the environment has no location, and `file:` is a link like that of `file()`",
    rename: builtIn,
    why: [["m1:users", "", '|secret("env:OTHER']],
  },
  "file()": {
    completion: [
      ["acls = |file", "file"],
      ['file("|acls', "acls.json"],
    ],
    hover: [["fi|le(", "content of a file"]],
    definition: [['file("ac|ls', "acls.json"]],
    rename: builtIn,
    why: [["m1:acls", "", '|file("acls']],
  },
  "json()": {
    completion: [
      ["acls = |file", "json"],
      ['json("|hosts', "hosts.json"],
    ],
    hover: [["js|on(", "JSON file"]],
    definition: [['json("ho|sts', "hosts.json"]],
    rename: builtIn,
    why: [["a1:ip", "10.1.1.1", '|"10.1.1.1"']],
  },
};

function partsOf(expression: Expression): readonly Extract<Expression, { name: string }>[] {
  if ("name" in expression) return [expression];
  return "members" in expression ? expression.members.flatMap(partsOf) : partsOf(expression.item);
}

const session = open();
const [production, staging] = session.analyzedFiles(session.uri("prod.mesos")).map(({ analysis }) => analysis);

test("every rule and function has examples or reasons", () => {
  const expected = Object.entries(rules).map(([name, rule]) => [
    name,
    partsOf(rule)
      .map((part) => part.name)
      .join(" "),
  ]);
  const all = [...expected, ...functionNames.map((name) => [`${name}()`, undefined])];
  expect(Object.entries(constructs).map(([name, { parts }]) => [name, parts])).toEqual(all);
});

test("the examples are valid", () => {
  const errors = [production, staging].flatMap((each) =>
    each?.diagnostics.filter(({ code }) => code.severity === "error"),
  );
  expect(errors.map((error) => error && messageOf(error))).toEqual([]);
});

function examplesOf<Tool extends Exclude<keyof Construct, "parts">>(tool: Tool) {
  type Example = Exclude<Construct[Tool], string>[number];
  return Object.entries(constructs).flatMap(([name, construct]) => {
    const examples: string | readonly Example[] = construct[tool];
    return typeof examples === "string" ? [] : examples.map((example) => [name, example] as const);
  });
}

/** Nothing is offered before other text, so this also tries the line cut off at the cursor. */
async function labelsAt(params: ReturnType<typeof locate>): Promise<readonly string[]> {
  const items = (await completion.answer(params, session)) as CompletionItem[];
  if (items.length > 0) return items.map(({ label }) => label);
  const { line, character } = params.position;
  const cut = Object.entries(texts).map(([name, text]) => {
    const lines = text.split("\n");
    const isEdited = session.uri(name) === params.textDocument.uri;
    return [name, isEdited ? lines.with(line, lines[line]?.slice(0, character) ?? "").join("\n") : text] as const;
  });
  return ((await completion.answer(params, open(Object.fromEntries(cut)))) as CompletionItem[]).map(
    ({ label }) => label,
  );
}

test.each(examplesOf("completion"))("%s has completion: %j", async (_, [excerpt, label]) => {
  expect(await labelsAt(locate(session, excerpt))).toContain(label);
});

test.each(examplesOf("hover"))("%s has a hover: %j", async (_, [excerpt, text]) => {
  expect(JSON.stringify(await hover.answer(locate(session, excerpt), session))).toContain(text);
});

test.each(examplesOf("definition"))("%s has a definition: %j", async (_, [excerpt, target]) => {
  const found = (await definition.answer(locate(session, excerpt), session)) as Location[];
  const isFile = target in texts || target in otherFiles;
  const expected = isFile
    ? { textDocument: { uri: session.uri(target) }, position: { line: 0, character: 0 } }
    : locate(session, target);
  expect(found.map(({ uri, range }) => ({ textDocument: { uri }, position: range.start }))).toContainEqual(expected);
});

test.each(examplesOf("rename"))("%s can be renamed: %j", async (_, [excerpt, name, ...results]) => {
  const after = Object.values(await renamed(excerpt, name, texts, session)).join("\n");
  expect(results.filter((result) => !after.includes(result))).toEqual([]);
});

test.each(examplesOf("why"))("%s is cited by `why`: %j", (_, [file, text, excerpt]) => {
  const [name, end] = file.split(":");
  const cluster = staging?.checked;
  const node = cluster?.nodes.find((each) => each.name === name);
  if (cluster === undefined || node === undefined) throw new Error(`staging has no node ${name}`);
  const found = originsOf(
    cluster,
    node,
    pathsOf(cluster, node).find((path) => path.endsWith(end ?? "")) ?? "",
    staging,
  );
  const lines = found?.lines.filter((line) => line.text.includes(text)) ?? [];
  const origins = [...lines.flatMap((line) => line.origins), ...(text === "" ? (found?.whole ?? []) : [])];
  const { textDocument, position } = locate(session, excerpt, { ...texts, ...otherFiles });
  const cited = `${textDocument.uri.split("/").at(-1)}:${position.line + 1}:${position.character + 1}`;
  expect(origins.map(describeOrigin).join("\n")).toMatch(new RegExp(`${cited}\\b`));
});

const literals = Object.values(rules)
  .flatMap(partsOf)
  .filter(({ kind }) => kind === "literal");
const keywords = [...new Set(literals.map(({ name }) => name))].filter((name) => /^\w/.test(name));

describe.each(keywords)("the keyword `%s`", (keyword) => {
  const [params] = Object.entries(texts).flatMap(([name, text]) => {
    const token = tokenize(text).tokens.find(({ image }) => image === keyword);
    if (token === undefined) return [];
    return { textDocument: { uri: session.uri(name) }, position: placeAt(text, token.startOffset), name, text, token };
  });

  test("has a hover and completion", async () => {
    if (params === undefined) throw new Error("add the keyword to the examples");
    const docs: Readonly<Record<string, { summary: string }>> = {
      ...declarationDocs,
      ...builtInWords,
    };
    const card = await hover.answer(params, session);
    expect(card?.contents).toMatchObject({ value: expect.stringContaining(docs[keyword]?.summary ?? "no summary") });
    const typing = open({ "prod.mesos": prod, [params.name]: params.text.slice(0, params.token.startOffset) });
    const items = (await completion.answer(params, typing)) as CompletionItem[];
    expect(items.map(({ label }) => label)).toContain(keyword);
  });
});

test("every keyword, function, built-in word, section and setting has a page in `explain`", async () => {
  const sections = Object.entries({ ...language.sectionOptions, client: language.clientOptions });
  const words = [
    ...keywords,
    ...functionNames,
    ...[builtInWords, sectionDocs, language.resourceDocs].flatMap(Object.keys),
    ...(Object.keys(language.sectionsIn) as language.Place[]).flatMap(language.languageNames),
    ...sections.flatMap(([section, options]) => [...options.keys()].map((key) => `${section}.${key}`)),
  ];
  const missing: string[] = [];
  for (const word of new Set(words)) {
    const { results } = await mesosc(["explain", word], { folder: "/" });
    if (!results.includes(`${word.split(".").at(-1)}: `) && !results.includes(`daemons have ${word}`))
      missing.push(word);
  }
  expect(missing).toEqual([]);
});
