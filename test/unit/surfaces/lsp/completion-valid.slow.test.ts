// The compiler accepts every completion at the place where it is offered.
import { expect, test } from "vitest";
import { describe } from "../../../../src/compiler/diagnostics/describe.ts";
import { fewOf, isFull } from "../../../helpers/fuzz.ts";
import { accepted, offeredAt } from "./accept.ts";
import { openTexts } from "./in-memory.ts";
import { exceptCodes } from "../../../helpers/exceptions.ts";

const cluster = `let dir = "/srv/data"
let wait = 30s
let many = [a, b]
let password = secret("env:PASSWORD")
cluster c { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0-0.9.0  marathon = 1.11.24 } <cluster> }
node z[1..3] at 10.0.0.[1..3] { <node> }
node a[1..3] at 10.0.1.[1..3] { rack = r1 }
group control = z[1..3]
group workers = a[1..3]
ensemble main on z* { <ensemble> }
masters on z* { <masters> }
agents on a* { <agents> }
framework marathon on z[1..2] { <marathon> }
client kafka at 10.0.2.1 { <client> }
`;

const exceptions = exceptCodes({
  "the setting is valid, but it requires another one, which the user adds next": [
    ...["option-required", "requirement-unmet", "credentials-missing", "installation-invalid", "empty-value"],
    ...["tls-incomplete", "tls-mismatch", "peer-tls", "client-tls", "peer-authentication", "firewall-no-clients"],
    ...["user-required", "default-unsafe", "release-unpackaged"],
    ...["authentication-incomplete", "version-unpinned"],
  ],
  "the setting is valid, but not together with another part of this cluster": [
    ...["ensemble-even", "port-clash", "cgroups-unsupported", "kerberos-principal", "directive-breaks-service"],
  ],
});

/** Accepts each completion at the `|`, and after a key, its first literal value. Returns the errors. */
async function errorsAfter(marked: string, isSample = false): Promise<readonly string[]> {
  const offset = marked.indexOf("|");
  const text = marked.replace("|", "");
  const session = openTexts(text, {
    environment: { PASSWORD: "zk://u:p@10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/mesos" },
  });
  const items = await offeredAt(session, text, offset);
  const errors: string[] = [];
  for (const item of isSample
    ? items.filter(({ label }) => !label.startsWith("$")).slice(0, 1)
    : items.length > 50
      ? fewOf(items)
      : items) {
    const { textEdit } = item;
    // The user has to supply the argument of a function.
    if (textEdit === undefined || /^(?:secret|file|json)\(/.test(textEdit.newText)) continue;
    if (/[=:] \$0(?: \\?\})?$/.test(textEdit.newText)) {
      const key = accepted(text, { ...item, textEdit: { ...textEdit, newText: textEdit.newText.replace("$0", "|") } });
      errors.push(...(await errorsAfter(key, true)));
      continue;
    }
    session.type(accepted(text, item));
    const found = session.analyzedFile(session.uri())?.analysis.diagnostics ?? [];
    for (const each of found.filter(({ code }) => code.severity === "error" && !exceptions.excuse(code.code)))
      errors.push(
        `${text.slice(0, offset).split(/[{\n]/).at(-1)}${item.label}: ${each.code.code}: ${describe(each).message}`,
      );
  }
  if (items.length === 0 && !isSample) errors.push("nothing is offered");
  return errors;
}

test.each([
  ...[
    "|",
    "init = |",
    "packaging = |",
    "firewall = |",
    "ssh { | }",
    "certificates { | }",
    "certificates { validity = 90| }",
  ].map((text) => ["cluster", text]),
  ...["|", "init = |"].map((text) => ["node", text]),
  ...[
    "|",
    "on z1 { | }",
    "on | { tickTime = 2s }",
    "on z* except | { tickTime = 2s }",
    "on z[1..2] { on | { tickTime = 2s } }",
    "observers = |",
    "ids { | }",
    "ids = { | }",
    "ids { z1 = 2  z2 = | }",
    "packaging = |",
    "version = |",
    "tickTime = |",
    "tickTime = 2|",
    "autopurge.purgeInterval = 30|",
    "preAllocSize = 64|",
    "4lw.commands.whitelist = [|]",
    "4lw.commands.whitelist = |",
    "serverCnxnFactory = |",
    'dataDir = "/data/${|"',
    "jvm { | }",
    "jvm { heap = 4| }",
    "service { | }",
    "service { MemoryMax = 4| }",
    'backup { to = "/backup"  | }',
    'backup { to = "/backup"  every = 5| }',
  ].map((text) => ["ensemble", text]),
  ...[
    "|",
    "user = |",
    "work_dir = |",
    "on | { port = 5050 }",
    "on z1, | { port = 5050 }",
    "zk = |",
    "registry = |",
    "acls { permissive = | }",
    "environment { | }",
  ].map((text) => ["masters", text]),
  ...["|", "resources { | }", "resources { mem = 30| }", "gc_delay = 3|", "containerizers = [|]", "launcher = |"].map(
    (text) => ["agents", text],
  ),
  ...["|", "logging_level = |"].map((text) => ["marathon", text]),
  ...["|", "uses = [|]", "session_timeout = 18|"].map((text) => ["client", text]),
])("%s { %s }", async (place, text = "") => {
  const source = text.startsWith("firewall") ? cluster.replace("firewall = none", "") : cluster;
  expect(await errorsAfter(source.replace(`<${place}>`, () => text).replaceAll(/<\w+>/g, ""))).toEqual([]);
});

if (isFull) exceptions.testAllAreNeeded();
