// A production cluster with every construct of the language, and a staging cluster that amends it.
import type { TextEdit, WorkspaceEdit } from "vscode-languageserver";
import { rename } from "../../../../src/surfaces/lsp/requests/rename.ts";
import { openTexts, placeAt, type Opened } from "./in-memory.ts";

export type Texts = Readonly<Record<string, string>>;

export const prod = `cluster prod { os = ubuntu26.04  firewall = nftables  versions { mesos = 1.11.0  marathon = 1.11.24  mesos-dns = 0.10.1 }  ssh { user = admin } }
let data = "/srv"
let limit = 100
node m[1..3] at 10.0.0.[1..3] { rack = r1  row = 7 }
node a[1..3] at 10.0.1.[1..3] { shelf = s1  tags = [ssd, gpu] }
node spare[1..2] at $spares
let spares = { spare1: 10.0.2.1, spare2: 10.0.2.2 }
node old at 10.0.3.1 { state = retired }
group workers = a* except a3
group first = m1
ensemble main on m[1..3] {
  ids = { m1: 1, m2: 2, m3: 3 }
  dataDir = "\${data}/zk"
  maxClientCnxns = $limit
  sessionRequireClientSASLAuth = false
  jvm { heap = 4GB  options = ["-Da=b"] }
  backup { to = "/backup/zk"  keep = 5 }
  users { solr = secret("env:SOLR")  hbase = secret("env:HBASE") }
  on m2 { preAllocSize = 1024 }
  on first { snapCount = 5000 }
}
masters on m* { hostname = unset  cluster = "\${cluster.name}"  acls = file("acls.json") }
agents big on workers, a3 {
  containerizers = [mesos]
  resources { cpus = 8  cpus(db) = 2  disk(db) = 1GB  mem = 30GB }
  attributes { shelf = "\${node.shelf}"  tags = "\${node.tags}" }
  executor_environment_variables = { LANG: "C" }
  on shelf = s1 { gc_delay = 3days }
}
agents extra on spare*, state = retired
framework marathon as batch on m[1..2] { mesos_user = root }
framework mesos-dns on m3 { resolvers = [10.0.0.53] }
client solr at 10.9.0.0/24 { user = solr  version = 9.0.0 }
client kafka as events at 10.8.0.[1..3] { user = "hbase" }
client operators at workers { uses = [masters, batch, tasks] }
`;

export const staging = `include "prod.mesos"
amend cluster staging { ssh { drop user } }
amend let data = "/mnt"
amend node m[1..3] at 10.1.0.[1..3] { rack = r2  drop row }
amend node a[1..4] at json("hosts.json#/agents") { shelf = s2 }
drop node spare*
drop node state = retired
drop agents extra
drop group first
amend ensemble main {
  jvm { heap = 1GB }
  users { solr = secret("env:OTHER") }
  drop backup
  on m2 { preAllocSize = 2048 }
  drop on first
}
amend agents big { resources { mem = 2GB  cpus(db) = 1  drop disk(db) }  drop on shelf = s1 }
amend framework batch on m1, m3
drop framework mesos-dns
amend client solr at 10.7.0.0/24
drop client events
node b* from json("hosts.json#/others")
`;

export const texts: Texts = { "prod.mesos": prod, "staging.mesos": staging };
export const environment = { SOLR: "one-password", HBASE: "two-password", OTHER: "three-password" };
export const otherFiles: Texts = {
  "acls.json": '{ "permissive": true }',
  "hosts.json": '{ "agents": ["10.1.1.1", "10.1.1.2", "10.1.1.3", "10.1.1.4"], "others": { "b1": "10.1.2.1" } }',
};

export function open(files: Texts = texts): Opened {
  return openTexts(files, { environment, otherFiles });
}

/** The position of the `|` in the first occurrence of an excerpt. */
export function locate(session: Opened, marked: string, files: Texts = texts) {
  const excerpt = marked.replace("|", "");
  const [name, text] = Object.entries(files).find(([, each]) => each.includes(excerpt)) ?? [];
  if (text === undefined) throw new Error(`no file contains ${excerpt}`);
  const position = placeAt(text, text.indexOf(excerpt) + marked.indexOf("|"));
  return { textDocument: { uri: session.uri(name) }, position };
}

/** The files after a rename. */
export async function renamed(
  marked: string,
  newName: string,
  files: Texts = texts,
  session = open(files),
): Promise<Texts> {
  const edit = (await rename.answer({ ...locate(session, marked, files), newName }, session)) as WorkspaceEdit;
  const changes = edit.documentChanges as { textDocument: { uri: string }; edits: TextEdit[] }[];
  const edited = Object.entries(files).map(([name, text]) => {
    const lines = text.split("\n");
    const edits = changes.find(({ textDocument }) => textDocument.uri === session.uri(name))?.edits ?? [];
    for (const { range, newText } of edits.toSorted((a, b) => b.range.start.character - a.range.start.character)) {
      const line = lines[range.start.line] ?? "";
      lines[range.start.line] = line.slice(0, range.start.character) + newText + line.slice(range.end.character);
    }
    return [name, lines.join("\n")] as const;
  });
  return Object.fromEntries(edited);
}
