// firewall-missing: what it reports, which commands it stops, and that the answer `none` changes no file.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { describe } from "../../../../../src/compiler/diagnostics/describe.ts";
import { generate } from "../../../../../src/compiler/generate/generate.ts";
import { reveal } from "../../../../../src/support/secret.ts";
import { compile, exportCluster } from "../../../../../src/surfaces/library/api.ts";
import { analysisOf, diagnosticsOf } from "../../../../helpers/analyze.ts";
import { backupArchive } from "../../../../helpers/backup-archive.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { strictFolder } from "../../../../helpers/folder.ts";

const environment = { PASSWORD: "Xk7Qm2pLw9" };
const strict = { unstated: ["firewall-missing"], environment };

const header = "cluster c { os = debian12  versions { mesos = 1.11.0 } }\n";
const ensemble = `${header}node z[1..3] at 10.0.0.[1..3]\nensemble main on z*\n`;
const mesos = `${ensemble}node a[1..2] at 10.0.1.[1..2]\nmasters on z*\nagents on a*\n`;
const withBlock = (source: string, block: string): string => source.replace("10.0.0.[1..3]", `$& { ${block} }`);
const withNone = (source: string): string => source.replace(/os = \w+/, "$&  firewall = none");

function findings(source: string): readonly ReturnType<typeof describe>[] {
  return diagnosticsOf(source, strict)
    .filter(({ code }) => code.code === "firewall-missing")
    .map((each) => describe(each));
}

function filesOf(source: string): readonly string[] {
  const { checked, diagnostics } = analysisOf(source, { environment });
  if (checked === undefined) throw new Error(diagnostics.map((each) => describe(each).message).join("\n"));
  return [...generate(checked).nodes()].flatMap(({ node, files }) =>
    files.map(({ path, mode, content }) => `${node} ${path} ${mode}\n${reveal(content)}`),
  );
}

test.each([
  [
    "an ensemble",
    ensemble,
    "`firewall` isn't set: anyone who can connect to ensemble main can read and change all data",
  ],
  ["Mesos", mesos, "connect to ensemble main, masters and agents can run commands as root"],
  [
    "an ensemble with users",
    ensemble.replace("on z*", 'on z* { users { app = secret("env:PASSWORD") } }'),
    "without credentials on port 2888 (peers) and port 3888 (elections)",
  ],
  [
    "masters with credentials",
    mesos.replace("masters on z*", '$& { credentials = [{ principal: a, secret: secret("env:PASSWORD") }] }'),
    "forge messages between Mesos' processes",
  ],
  ["some nodes", withBlock(mesos, "firewall = none"), "isn't set for a1 and a2: anyone who can connect to agents can"],
  ["a label", withBlock(ensemble, "firewall = ufw"), "`firewall` isn't set: "],
])("the message for %s", (_, source, expected) => {
  expect(findings(source).map(({ message }) => message)).toEqual([expect.stringContaining(expected)]);
});

test.each([
  ["the cluster block has the setting", withNone(mesos)],
  ["the nodes have it", withBlock(ensemble, "firewall = none")],
  ["only a node without a role lacks it", `${withBlock(ensemble, "firewall = none")}node spare at 10.0.0.9`],
  ["the ensemble is external", `${header}ensemble main { servers = ["10.0.0.1:2181"] }`],
])("no statement is missing if %s", (_, source) => {
  expect(findings(source)).toEqual([]);
});

test("a node's `firewall = nftables` is the setting, also in a file without clients", () => {
  const codes = diagnosticsOf(withBlock(ensemble, "firewall = nftables"), strict).map(({ code }) => code.code);
  expect(codes).toEqual(["firewall-no-clients"]);
});

test("the help recommends nftables only if the nodes that would get it can load it", () => {
  const helpOf = (source: string): string | undefined => findings(source)[0]?.help;
  expect(helpOf(ensemble.replace("debian12", "centos7"))).toMatch(/^mesosc's firewall needs Linux 4.10.*these hosts/);
  expect(helpOf(withBlock(mesos, "os = centos7"))).toMatch(/^mesosc's firewall needs .* z1, z2 and z3;/);
  expect(helpOf(withBlock(mesos, "os = centos7  firewall = none"))).toMatch(/^set `firewall = nftables`/);
});

test.each([
  ["Mesos", mesos],
  ["a cluster with clients", `${withBlock(ensemble, "source_addresses = [10.1.0.0/24]")}client kafka at 10.9.0.0/24`],
  ["a label named `source_addresses`", withBlock(ensemble, "source_addresses = [10.1.0.0/24]")],
  [
    "a label named `firewall` that a value uses",
    mesos
      .replace("10.0.1.[1..2]", "$& { firewall = ufw }")
      .replace("on a*", '$& { attributes { fw = "${node.firewall}" } }'),
  ],
])("`firewall = none` changes no file of %s", (_, source) => {
  expect(filesOf(withNone(source))).toEqual(filesOf(source));
});

// An address in 127.0.0.0/8 keeps `status` on this machine. The wildcard keeps the statement necessary.
const unstated = `cluster c { os = debian12 }
node z[1..3] at 127.0.0.[1..3]
ensemble main on z* { clientPort = 1  clientPortAddress = 0.0.0.0  forceSnapshotSync = true }
`;
const project = (): string => strictFolder({ "cluster.mesos": unstated });

test.each(["check", "check --fix", "compile", "apply --dry-run", "preflight"])(
  "`%s` fails, and leaves the file as it is",
  async (command) => {
    const folder = project();
    const { exitCode, results, messages } = await mesosc([...command.split(" "), "cluster.mesos"], { folder });
    expect(exitCode).toBe(command === "preflight" ? 2 : 1);
    expect(results + messages).toContain("error[firewall-missing]");
    expect(readFileSync(join(folder, "cluster.mesos"), "utf8")).toBe(unstated);
  },
);

test.each(["json", "sarif"])("the format %s carries neither answer as a fix", async (format) => {
  const { results } = await mesosc(["check", "--format", format], { folder: project() });
  expect(results).toContain("firewall-missing");
  expect(results).not.toContain("Add `firewall");
});

test.each([
  ["status", "3 of 3 services down"],
  ["ports", "main"],
  // These get as far as their operands.
  ["stop z9", "z9"],
  ["start z9", "z9"],
  ["restart z9", "z9"],
  ["restore a.tar --dry-run", "Restore "],
])("`%s` accepts the file", async (command, expected) => {
  const folder = project();
  writeFileSync(join(folder, "a.tar"), backupArchive());
  const { results, messages } = await mesosc(command.split(" "), { folder });
  expect(results + messages).toContain(expected);
  expect(results + messages).not.toContain("firewall-missing");
});

test.each(["export", "graph"])("`%s` works, unless it would have to guess", async (command) => {
  expect(await mesosc([command], { folder: project() })).toMatchObject({ exitCode: 0 });
  const folder = strictFolder({ "cluster.mesos": unstated.replace("os = debian12", "") });
  expect((await mesosc([command], { folder })).messages).toContain("error[os-assumed]");
});

test("the library exports the cluster, but doesn't compile it", async () => {
  const input = { source: { file: join(project(), "cluster.mesos") } };
  expect((await exportCluster(input)).nodes.map(({ firewall }) => firewall)).toEqual(["none", "none", "none"]);
  const errors = (await compile(input)).diagnostics.filter(({ severity }) => severity === "error");
  expect(errors.map(({ code }) => code)).toEqual(["firewall-missing"]);
});

test("`plan --since` fails until `firewall = none` is added, and then has no changes", async () => {
  const folder = project();
  for (const words of [
    ["init", "-q"],
    ["add", "."],
    ["commit", "-qm", "first"],
  ])
    execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@t", ...words], { cwd: folder });
  const refused = await mesosc(["plan", "--since", "HEAD"], { folder });
  expect(refused.results + refused.messages).toContain("error[firewall-missing]");
  expect(refused.exitCode).not.toBe(0);
  writeFileSync(join(folder, "cluster.mesos"), withNone(unstated));
  const { exitCode, results } = await mesosc(["plan", "--since", "HEAD", "--check"], { folder });
  expect(results).toMatch(/no changes/i);
  expect(exitCode).toBe(0);
});

test("a daemon's own files don't get the error", async () => {
  const folder = strictFolder({ "zoo.cfg": "dataDir=/var/lib/zookeeper\nclientPort=2181\n" });
  const { exitCode, results, messages } = await mesosc(["check", "zoo.cfg"], { folder });
  expect(results + messages).not.toContain("firewall-missing");
  expect(exitCode).toBe(0);
});

test("the help indents the steps of an alternative", () => {
  const lines = findings(`${ensemble}client kafka`)[0]?.help?.split("\n");
  expect(lines).toEqual([
    "set `firewall = nftables` in the cluster block,",
    "  and give client kafka IP addresses (such as `at 10.30.0.0/24`);",
    expect.stringMatching(/^or set `firewall = none`/),
  ]);
});
