// Inputs that are valid but doubtful, or that follow the habits of other tools: each gets its cause and a remedy.
import { describe, expect, test } from "vitest";
import { describe as inWords, fullText } from "../../../src/compiler/diagnostics/describe.ts";
import { printSnapshot } from "../../../src/compiler/emit/snapshot.ts";
import { generate } from "../../../src/compiler/generate/generate.ts";
import { sectionWords } from "../../../src/compiler/syntax/syntax.ts";
import { printPlan } from "../../../src/operations/plan/output/print-plan.ts";
import {
  applyToOwnText,
  diagnosticsOf,
  specificAnalysisOf,
  specificDiagnosticsOf,
  type Files,
} from "../../helpers/analyze.ts";
import { planBetween } from "../../helpers/plan.ts";

const given = {
  environment: { X: "Zr8kq2LmX4" },
  otherFiles: { "hosts.json": '{ "zk": ["10.0.0.1", "10.0.0.3"], "jvm": { "heap": 1024 }, "env": { "A": 1 } }' },
};

const zookeeper = ({ cluster = "", at = "10.0.0.[1..3]", node = "", ensemble = "" }): string =>
  `cluster c { os = debian12  ${cluster} }\nnode z[1..3] at ${at} { ${node} }\nensemble main on z* {\n${ensemble}\n}\n`;
const inEnsemble = (ensemble: string): string => zookeeper({ ensemble });

const mesos = (
  masters: string,
  agents = "",
  cluster = "",
): string => `cluster c { os = debian12  versions { mesos = 1.11.0 }  ${cluster} }
node m[1..3] at 10.0.0.[1..3]
node a[1..2] at 10.0.1.[1..2]
ensemble main on m*
masters on m* { ${masters} }
agents on a* { ${agents} }
`;

function reported(files: Files): string[] {
  return specificDiagnosticsOf(files, given).map((each) => {
    const { message, label = "", help = "" } = inWords(each);
    return `${each.code.severity} ${each.code.code}: ${message}; ${label}; ${help}`;
  });
}

test.each([
  [zookeeper({ node: "OS = rhel9" }), /label-unused.*did you mean `os`/],
  [zookeeper({ node: "distro = rhel9" }), /label-unused.*did you mean `os`/],
  [zookeeper({ node: "ssh_user = deploy" }), /label-unused.*`ssh \{/],
  [zookeeper({ node: "java_home = /opt/java" }), /label-unused.*`jvm \{ home/],
  [zookeeper({ node: "zookeeper_version = 3.9.3" }), /label-unused.*`versions \{ zookeeper/],
  [zookeeper({ cluster: "certificates { validity = 6m }" }), /unit-implausible.*not months.*`180d`/],
  [zookeeper({ at: "10.0.0.1, 10.0.0.l2, 10.0.0.3" }), /value-doubtful: 10.0.0.l2 resembles an IP address/],
  [`${inEnsemble("")}client kafka at 10.1.0.1O`, /value-doubtful/],
  [zookeeper({ at: "10.0.0.1, None, 10.0.0.3" }), /null-literal/],
  [mesos("on m1 { hostname = null }"), /null-literal/],
  [inEnsemble('service { ReadWritePaths = "/srv/my disk" }'), /value-doubtful.*ignores `disk`/],
  [inEnsemble('dataDir = "/disk1 /disk2"'), /value-doubtful.*single path/],
  [inEnsemble('jvm { options = ["-Dzookeeper.requireClientAuthScheme=sasl"] }'), /no such system property/],
  [inEnsemble('jvm { options = ["-Djute.maxbuffer=16M"] }'), /isn't a plain number/],
  [inEnsemble('jvm { options = ["-XX:+UseGlGC"] }'), /jvm-refused.*`-XX:\+UseG1GC`/],
  [inEnsemble('environment { JAVA_TOOL_OPTIONS = "-XX:+UseConcMarkSweepGC" }'), /jvm-refused.*Java 17 rejects/],
  [inEnsemble("environment { JMX_PORT = 9999 }"), /environment-unknown.*`JMXPORT`/],
  [inEnsemble('environment { KAFKA_HEAP_OPTS = "-Xmx2G" }'), /environment-unknown.*only read with.*jvm \{ heap/],
  [inEnsemble("environment { LimitNOFILE = 65536 }"), /environment-unknown.*a systemd directive.*open_files/],
  [inEnsemble("environment { maxClientCnxns = 100 }"), /environment-unknown.*a setting of ensemble main/],
  [inEnsemble('users { app = "$APP_PASSWORD" }'), /secret-in-source.*is itself the password/],
  [mesos("", "resources { CPUS = 4 }"), /resource-unusual/],
  [mesos("", 'service { ExecStartPre = "/bin/rm -f /var/lib/mesos/meta/slaves/latest" }'), /deletes the agent's ID/],
])("a doubtful file compiles with a warning: %#", (text, expected) => {
  expect(reported(text)).toEqual([expect.stringMatching(expected)]);
  expect(reported(text)[0]).toMatch(/^warning/);
});

test("minutes that may be intended are only information, and the fix keeps their meaning", () => {
  expect(reported(mesos("", "gc_delay = 10m"))).toEqual([
    expect.stringMatching(/^information unit-implausible.*did you mean `10min`.*`300d` for months/),
  ]);
});

test.each([
  zookeeper({ node: "owner = ops  OS = rhel9  os = debian12" }),
  zookeeper({ cluster: 'certificates { validity = 6min }  ssh { user = "CORP\\\\me" }' }),
  zookeeper({ at: "10.0.0.1.nip.io, zk2.dc1, 10-0-0-3" }),
  mesos('cluster = "null"', "gc_delay = 30m  resources { tpus = 1  disk2 = 5 }  service { StandardOutput = null }"),
  mesos("", 'service { ExecStartPre = "/bin/rm -f /var/lib/mesos/slaves/stale" }'),
  inEnsemble(String.raw`dataDir = "/srv/my disk"  service { ReadWritePaths = "\"/srv/my disk\" -/tmp" }`),
  inEnsemble('jvm { options = ["-Dzookeeper.log.dir=/x", "-XX:+UseZGC", "-Xlog:gc", "-ea", "--add-opens", "a/b=c"] }'),
  inEnsemble(
    'sessionRequireClientSASLAuth = true  authProvider.1 = org.apache.zookeeper.server.auth.SASLAuthenticationProvider\nenvironment { _JAVA_OPTIONS = "-Djava.security.auth.login.config=/etc/jaas.conf" }',
  ),
  ...['"zookeeper=3.9.3-1"', "zookeeper/bookworm-backports"].map((name) =>
    zookeeper({
      cluster: "install = true",
      ensemble: `version = 3.9.3  packaging = debian  software { packages = [${name}] }`,
    }),
  ),
])("a similar file that is right has no diagnostics: %#", (text) => {
  expect(reported(text)).toEqual([]);
});

test.each([
  ['jvm { options += ["-Da=b"] }', /`\+=` is not supported.*\$common/, undefined],
  ["ids { 5 = z1 }", /`z1: 5`/, undefined],
  ["quorum = 2", /always a majority/, undefined],
  [
    "service { After = a.service b.service }",
    /can't contain spaces.*write `After = \[a.service, b.service\]`/,
    "service { After = [a.service, b.service] }",
  ],
  ["environment { GREETING = hello world }", /can't contain spaces.*or write a list/, undefined],
  ['environment { A = "ops:${secret("env:X")}@host" }', /can't call a function.*let NAME = secret/, undefined],
  ['backup { to = "/b"  every = 1M }', /`1min` for minutes, or `30d` for months/, undefined],
  ["service { CPUAffinity = 0,1 }", /`0.1` for one number, or `\[0, 1\]` for a list/, undefined],
  ["on z4 { snapCount = 5000 }", /unknown node/, undefined],
  ["version = null", /not-in-enum/, undefined],
  [";maxClientCnxns = 0", /doesn't start a comment/, "#maxClientCnxns = 0"],
  ["tickTime = 2000 ; two seconds", /doesn't start a comment/, "tickTime = 2000 # two seconds"],
  ["maxSessionTimeout = 60,000", /in the number/, "maxSessionTimeout = 60000"],
  ["maxSessionTimeout = 1m 30s", /write `90s`/, "maxSessionTimeout = 90s"],
  ["maxSessionTimeout = 1m30s", /use `90s`/, "maxSessionTimeout = 90s"],
  ["jvm { heap = 1,5GB }", /in the number/, "jvm { heap = 1.5GB }"],
  ["service {\n[Service]\nNice = 5 }", /heading `\[Service\]`/, "service {\nNice = 5 }"],
  ["environment { A = ops@bastion:2222 }", /must be in quotes/, 'environment { A = "ops@bastion:2222" }'],
  ["environment { A = CORP\\me }", /must be in quotes/, 'environment { A = "CORP\\\\me" }'],
])("%s has one error, and only a fix that its author would expect", (written, expected, fixed) => {
  expect(reported(inEnsemble(written))).toEqual([expect.stringMatching(expected)]);
  const fixes = specificDiagnosticsOf(inEnsemble(written), given).flatMap(({ fix }) =>
    fix ? [...applyToOwnText(fix).values()] : [],
  );
  expect(fixes).toEqual(fixed === undefined ? [] : [inEnsemble(fixed)]);
});

test.each<[Files, RegExp]>([
  [mesos("", "resources { cpus = 7500m }"), /did you mean `7.5`/],
  [mesos("").replace("agents on", "agents as big on"), /write `agents big on/],
  [inEnsemble("").replaceAll("1..3", "1..4"), /z1, z2, z3 and z4/],
  [zookeeper({ at: 'json("hosts.json#/zk")' }), /restore the missing address/],
  [{ "a.mesos": 'include "b.mesos"\namend node z[1..300000]', "b.mesos": inEnsemble("") }, /more than 100000 names/],
])("an error in a declaration has its cause: %#", (files, expected) => {
  expect(reported(files)).toEqual([expect.stringMatching(expected)]);
});

test("information waits until the errors are fixed", () => {
  const codesOf = (text: string): string[] => diagnosticsOf(text).map(({ code }) => code.code);
  expect(codesOf(mesos('log_dir = "/logs"'))).toContain("logs-unpruned");
  expect(codesOf(mesos('log_dir = "/logs"  quorum = 1'))).toEqual(["quorum-wrong"]);
});

describe("risky defaults are announced", () => {
  const credentials = 'credentials = [{ principal: a, secret: secret("env:X") }]';
  const authenticated = `${credentials}  authenticate_frameworks = true  authenticate_http_frameworks = true  http_framework_authenticators = basic`;
  const announced = (text: string): string[] =>
    diagnosticsOf(text, given)
      .filter(({ code }) => code.code === "tasks-unrestricted")
      .map((each) => fullText(inWords(each)));

  test("anyone can run tasks, unless a firewall prevents that, even if frameworks authenticate", () => {
    expect(announced(mesos(""))).toEqual([expect.stringContaining("can run or kill tasks")]);
    expect(announced(mesos(authenticated))).toEqual([
      expect.stringContaining("missing: `authenticate_http_readwrite`"),
    ]);
    expect(announced(mesos("", "", "firewall = nftables"))).toEqual([]);
  });
});

describe("a section and a map are interchangeable", () => {
  function meaningOf(files: Files): string {
    const { checked, diagnostics } = specificAnalysisOf(files, given);
    if (checked === undefined) throw new Error(diagnostics.map((each) => inWords(each).message).join("\n"));
    const { ssh, certificates } = checked;
    return printSnapshot(generate(checked)) + JSON.stringify([ssh, certificates.validitySeconds]);
  }

  const inCluster = (cluster: string): string => zookeeper({ cluster, ensemble: "packaging = tarball" });
  const named = (ensemble: string): string => zookeeper({ at: "z[1..3].example.com", ensemble });
  const entries: Readonly<Record<string, readonly [place: (text: string) => string, ...pairs: string[]]>> = {
    versions: [inCluster, "zookeeper = 3.8.4"],
    certificates: [inCluster, "validity = 90d"],
    ssh: [inCluster, "user = ops", "sudo = true"],
    service: [inEnsemble, "Nice = 5", "restart_delay = 5s"],
    environment: [inEnsemble, 'HOST = "${node.name}"', 'KEY = secret("env:X")', "JMXLOCALONLY = unset"],
    jvm: [inEnsemble, "heap = 1GB", 'options = ["-Da=b"]'],
    backup: [inEnsemble, 'to = "/backup"'],
    software: [(ensemble) => zookeeper({ cluster: "install = true", ensemble }), "packages = [jq]"],
    users: [inEnsemble, 'app = secret("env:X")'],
    peer_users: [inEnsemble, 'quorum = secret("env:X")'],
    kerberos: [named, 'principal = "zookeeper/_HOST@EXAMPLE.COM"', 'keytab = "/etc/zk.keytab"'],
    resources: [(agents) => mesos("", agents), "cpus = 4", "cpus(db) = 2"],
    attributes: [(agents) => mesos("", agents), "rack = r1"],
    ids: [inEnsemble, "z1 = 7"],
    weights: [mesos, "db = 2"],
    executor_environment_variables: [(agents) => mesos("", agents), "LANG = C"],
  };

  test("for every section", () => {
    expect(sectionWords.filter((name) => !(name in entries))).toEqual([]);
  });

  test.each(Object.entries(entries))("%s", (key, [place, ...pairs]) => {
    const map = `{ ${pairs.map((pair) => pair.replace(" = ", ": ")).join(", ")} }`;
    const expected = meaningOf(place(`${key} { ${pairs.join("  ")} }`));
    expect(meaningOf(place(`${key} = ${map}`))).toBe(expected);
    expect(meaningOf(`let entries = ${map}\n${place(`${key} = $entries`)}`)).toBe(expected);
  });

  test("a section can come from a JSON file", () => {
    expect(meaningOf(inEnsemble('environment = json("hosts.json#/env")  jvm = json("hosts.json#/jvm")'))).toBe(
      meaningOf(inEnsemble("environment { A = 1 }  jvm { heap = 1GB }")),
    );
  });

  test("inner sections are inner maps", () => {
    expect(meaningOf(mesos("domain { fault_domain { region { name = a }  zone { name = b } } }"))).toBe(
      meaningOf(mesos("domain = { fault_domain: { region: { name: a }, zone: { name: b } } }")),
    );
  });

  test.each(["environment", "executor_environment_variables"])("only two sections of %s are merged", (key) => {
    const outer = `${key} { A = a  B = b }`;
    expect(meaningOf(mesos("", `${outer}  on a* { ${key} { A = c } }`))).toBe(
      meaningOf(mesos("", `${key} { A = c  B = b }`)),
    );
    const replaced = mesos("", `${outer}  on a* { ${key} = { A: c } }`);
    expect(meaningOf(replaced)).toBe(meaningOf(mesos("", `${key} { A = c }`)));
    const amended = { "a.mesos": `include "b.mesos"\namend agents { ${key} = { A: c } }`, "b.mesos": mesos("", outer) };
    for (const files of [replaced, amended])
      expect(reported(files)).toContainEqual(expect.stringContaining("drops `B`"));
  });
});

describe("the plan warns of a transition", () => {
  const planned = (before: string, after: string): string => printPlan(planBetween(before, after), "text");
  const buffer = (before: string, after: string): string => planned(inEnsemble(before), inEnsemble(after));

  test.each([
    ["jute.maxbuffer = 8MB", "jute.maxbuffer = 2MB", true],
    ["jute.maxbuffer = 8MB", "", true],
    ['jvm { options = ["-Djute.maxbuffer=8000000"] }', "jute.maxbuffer = 2MB", true],
    ["", "jute.maxbuffer = 2MB", false],
    ["jute.maxbuffer = 2MB", "jute.maxbuffer = 2MB  snapCount = 5000", false],
  ])("from `%s` to `%s`: %s", (before, after, isLowered) => {
    expect(buffer(before, after).includes("can't read its data")).toBe(isLowered);
  });

  test("that promotes an observer", () => {
    const voters = inEnsemble("").replaceAll("1..3", "1..5");
    const observers = voters.replace("z* {", "z[1..3] { observers = z[4..5]");
    expect(planned(observers, voters)).toContain("can stall them");
    expect(planned(voters, observers)).not.toContain("can stall them");
  });

  test.each([
    'service { ExecStartPre = "/bin/rm -f /var/lib/mesos/meta/slaves/latest" }',
    `service { ExecStopPost = "/bin/sh -c 'sync; rm -rf /var/lib/mesos/*'" }`,
    "recover = cleanup",
  ])("that restarts an agent with %s", (setting) => {
    expect(planned(mesos("", setting), mesos("", `${setting}  gc_delay = 2d`))).toContain("which can kill tasks");
  });
});
