// Each host script declares the variables that it shares, and each input has a source. See "Variables" in docs/internals/host-scripts.md.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { generateNode } from "../../../src/compiler/generate/generate.ts";
import type { CheckedCluster } from "../../../src/compiler/model/cluster.ts";
import { hostScript, hostScriptParts, type HostScriptName } from "../../../src/operations/runtime-files.ts";
import { buildListScript } from "../../../src/operations/backup/restore/find-copies.ts";
import { listServerHosts } from "../../../src/operations/backup/restore/server-hosts.ts";
import { serviceScripts } from "../../../src/operations/deploy/service-script.ts";
import { resourcesCall } from "../../../src/operations/status/counters/host-resources.ts";
import { relayCall } from "../../../src/operations/status/probe/host-connection.ts";
import { collectorRequest } from "../../../src/operations/status/probe/presented-certificates.ts";
import { reveal } from "../../../src/support/secret.ts";
import { analysisOf } from "../../helpers/analyze.ts";
import { scopesOf } from "./shell-scopes.ts";
import { requiredDeclarations, sharedLocals, writtenDeclarations, type Declaration } from "./shell-variables.ts";

function sourcesIn(directory: string, extension: string): ReadonlyMap<string, string> {
  const parent = join(import.meta.dirname, "../../..", directory);
  const names = readdirSync(parent, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(extension));
  return new Map(names.map((name) => [name.replaceAll("\\", "/"), readFileSync(join(parent, name), "utf8")]));
}

/** The code that the compiler adds to each script. */
function generatedCode(): Readonly<Record<HostScriptName, string>> {
  const cluster = analysisOf(`cluster c { versions { mesos = 1.8.0 } }
    node m at 10.0.0.1
    ensemble main on m { backup { to = "/backup" } }
    masters on m`).checked as CheckedCluster;
  const files = cluster.nodes.flatMap((node) => generateNode(cluster, node).files);
  const valuesIn = (name: string, script: HostScriptName): string =>
    String(files.find(({ path }) => path === `/etc/mesosc/${name}.sh`)?.content).replace(hostScript(script), "");
  const facts = serviceScripts(cluster)("m", () => "");
  const rollout = Array.from(facts.values(), ({ text }) => String(text)).join("\n");
  const requirements = "requirements() { require; }\n";
  return {
    rollout,
    log: "",
    // It reads the stored facts of the last rollout.
    status: rollout,
    preflight: requirements,
    standalonePreflight: `${requirements}describe() { finding; }`,
    collector: cluster.nodes.map((node) => collectorRequest(cluster, node)).join(""),
    relay:
      relayCall("s", { host: "h", port: 1, credentials: "", tls: undefined }, "", false, {
        milliseconds: 1,
        bytes: 1,
      }) + resourcesCall(0, 1, "h", []),
    copies: cluster.ensembles
      .flatMap((ensemble) => listServerHosts(cluster, ensemble, []))
      .map((site) => reveal(buildListScript(site)).replace(hostScript("copies"), ""))
      .join(""),
    guard: valuesIn("zookeeper-guard", "guard"),
    exitOnLogError: valuesIn("zookeeper-guard", "exitOnLogError"),
    zookeeperBackup: valuesIn("zookeeper-backup", "zookeeperBackup"),
    masterBackup: valuesIn("mesos-master-backup", "masterBackup"),
  };
}

function lines(declarations: readonly Declaration[]): readonly string[] {
  return [...new Set(declarations.map(({ file, keyword, name }) => `${file}: ${keyword} ${name}`))].sort();
}

const sources = new Map([...sourcesIn("src/runtime/host", ".sh"), ...sourcesIn("targets/runtime/host", ".sh")]);
const scopes = new Map(Array.from(sources, ([file, source]) => [file, scopesOf(file, source)]));
const scripts = Object.keys(hostScriptParts) as HostScriptName[];
const generated = generatedCode();
const required = requiredDeclarations(
  scripts.map((script) => [
    ...scopesOf("generated", generated[script]),
    ...hostScriptParts[script].flatMap((part) => scopes.get(part) ?? []),
  ]),
).filter(({ file }) => sources.has(file));

test("every shell file is part of a script", () => {
  expect(new Set(sources.keys())).toEqual(new Set(Object.values(hostScriptParts).flat()));
});

test("the declarations match the code", () => {
  const written = lines([...sources].flatMap(([file, source]) => writtenDeclarations(file, source)));
  const needed = lines(required);
  const undeclared = needed.filter((line) => !written.includes(line));
  const stale = written.filter((line) => !needed.includes(line));
  const advice = "Correct the `#:` lines. An unexpected `sets` or `internal` is a missing `local`";
  expect({ undeclared, stale }, advice).toEqual({ undeclared: [], stale: [] });
});

test("the functions of a rollout take arguments, instead of using their callers' locals", () => {
  const parts = hostScriptParts.status.filter((part) => part.startsWith("rollout/"));
  const shared = sharedLocals(parts.flatMap((part) => scopes.get(part) ?? []));
  // Like `port`, `service` describes the subject of a command. The shared script selects it by name.
  expect(shared.filter((each) => !each.endsWith(": service"))).toEqual([
    // Bash before 4.3 can't pass arrays by reference.
    ...["gone", "leaves", "made", "near", "new_paths", "old_paths"].map((name) => `place: ${name}`),
  ]);
});

test("a caller supplies each variable from the environment", () => {
  const executor = [...sourcesIn("src/runtime/executor", ".py").values()].filter((text) =>
    /\bCommand\b|\.(probe|call)\(/.test(text),
  );
  const listing = readFileSync(join(import.meta.dirname, "../../../src/surfaces/cli/commands/backups.ts"), "utf8");
  const status = readFileSync(join(import.meta.dirname, "../../../src/operations/ssh/host-reports.ts"), "utf8");
  const isSupplied = ({ file, name }: Declaration): boolean => {
    if (file === "rollout/diagnose.sh") return status.includes(` ${name}=`);
    const callers = file.startsWith("backup/") ? [sources.get("rollout/backup.sh") ?? "", listing] : executor;
    return callers.some((text) => new RegExp(`"${name}"(:|\\] =) |\\b${name}=`).test(text));
  };
  expect(lines(required.filter((each) => each.keyword === "environment" && !isSupplied(each)))).toEqual([
    // Only tests shorten this timeout.
    "backup/commands.sh: environment MESOSC_BACKUP_PATIENCE",
    // These are optional, and only for HTTP services. The backup script sends requests only to ZooKeeper.
    "lib/requests.sh: environment certificate",
    "lib/requests.sh: environment login",
  ]);
});

test.each(scripts)("the %s script has no declarations, and defines each function once", (script) => {
  const code = hostScript(script);
  const names = Array.from(code.matchAll(/^(\w+)\(\)/gm), ([, name]) => name);
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
  expect(code).not.toMatch(/^#:/m);
});

test("the rollout sends requests only through credentials.sh", () => {
  const senders = hostScriptParts.rollout
    .flatMap((part) => scopes.get(part) ?? [])
    .filter(({ events }) =>
      events.some(
        (event) =>
          event.kind === "call" &&
          event.words[0] !== "with_credentials" &&
          event.words.some((word) => /^(ask|post)$/.test(word)),
      ),
    );
  expect(senders.map(({ name }) => name)).toEqual(["query"]);
});

test("the collector opens with its description", () => {
  expect(hostScript("collector")).toMatch(/^#!\/bin\/sh\n# Collects /);
});

describe("the analysis", () => {
  const declarationsOf = (a: string, b = ""): string =>
    lines(requiredDeclarations([[...scopesOf("a", a), ...scopesOf("b", b)]])).join(", ");

  test.each([
    'echo "$x"',
    "echo $(echo ${x-})",
    "((x > 1))",
    "echo ${1:x}",
    "cat <<E\n$x\nE",
    "local x=$x",
    "x=${x:-1}",
  ])("finds the input in %j", (code) => {
    expect(declarationsOf(`f() { ${code}\n}`)).toBe("a: environment x");
  });

  test.each([
    "x=1",
    "x[0]=1",
    "for x; do :; done",
    "read -r _ x",
    "mapfile -t x",
    "printf -v x a",
    "((x++))",
    ": ${x:=1}",
    "exec {x}<a",
  ])("finds the leak in %j, unless the variable is local", (code) => {
    expect(declarationsOf(`f() { ${code}; }`)).toBe("a: internal x");
    expect(declarationsOf(`f() { local x; ${code}; }; g() (x=0; ${code})`)).toBe("");
  });

  test("finds a local that a callee uses", () => {
    const code = "f() { local x=1 y=2; g; }; g() { local y; h; }; h() { echo $x $1; }";
    expect(sharedLocals(scopesOf("a", code))).toEqual(["f: x"]);
  });

  test.each([
    ["a caller's local variable", "f() { local x=1; g; }", "a: sets x, b: reads x"],
    ["a prefix", "f() { x=1 g; }", "a: sets x, b: reads x"],
    ["a callback", 'run() { x=1 "$@"; }; pass() { run "$@"; }; f() { pass g; }', "a: sets x, b: reads x"],
    ["a caller that omits the input", "f() { x=1 g; }; h() { g; }", "a: sets x, b: environment x, b: reads x"],
    ["an unrelated variable of the same name", "f() { local x=1; echo g; }", "b: environment x"],
  ])("recognizes %s", (_, code, expected) => {
    expect(declarationsOf(code, "g() { echo $x; }")).toBe(expected);
  });
});
