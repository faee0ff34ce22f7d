// The record that is recovered from a snapshot gives the same verdict as the record of the cluster file.
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { analyze, type Analysis } from "../../../../src/compiler/analysis.ts";
import { describe as describeDiagnostic } from "../../../../src/compiler/diagnostics/describe.ts";
import { readIntactEntries } from "../../../../src/compiler/emit/snapshot-entries.ts";
import { printSnapshot } from "../../../../src/compiler/emit/snapshot.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import type { CheckedCluster } from "../../../../src/compiler/model/cluster.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import type { ClusterRecord } from "../../../../src/compiler/record/record.ts";
import { changeCodes } from "../../../../src/compiler/reporting.ts";
import { noSettings } from "../../../../src/compiler/settings/settings.ts";
import { realDisk } from "../../../../src/compiler/workspace/real-disk.ts";
import { analyzeOnDisk } from "../../../../src/compiler/workspace/workspace.ts";
import { comparingWith } from "../../../../src/operations/plan/verdict.ts";
import { recoverRecord } from "../../../../src/readers/hosts/stores/snapshot-record.ts";
import { compare } from "../../../../src/readers/records/compare.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { corpus } from "../../../helpers/corpus.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { isFull, runs, seed, someOf } from "../../../helpers/fuzz.ts";
import { goldenCaseInput } from "../../../helpers/golden-case.ts";
import { editCluster } from "../../../helpers/oracle/edits.ts";
import { generateCluster } from "../../../helpers/oracle/generate.ts";
import { printCluster } from "../../../helpers/oracle/print.ts";
import { Random } from "../../../helpers/oracle/random.ts";
import { validCluster } from "../../../helpers/valid-cluster.ts";
import { clusterFile, secrets, singleChanges } from "../../operations/plan/order/changes.ts";

const root = fileURLToPath(new URL("../../../..", import.meta.url));

/** As the snapshot's own analysis does, this reads neither secrets nor certificates. */
function withheld({ input }: Analysis): Analysis {
  return analyze({
    ...input,
    host: { ...input.host, secret: () => undefined, withholdsSecrets: true, pem: undefined },
  });
}

function checkedIn({ checked, diagnostics }: Analysis): CheckedCluster {
  return checked ?? expect.unreachable(JSON.stringify(diagnostics.map(describeDiagnostic)));
}

function recover(snapshot: string, current: Analysis): ClusterRecord {
  const entries = readIntactEntries(snapshot) ?? expect.unreachable(snapshot);
  return recoverRecord(entries, checkedIn(current), undefined, current.targets);
}

function snapshotOf(analysis: Analysis, selected?: ReadonlySet<string>): string {
  return printSnapshot(generate(checkedIn(withheld(analysis))), selected);
}

function changesSince(previous: ClusterRecord, current: Analysis): readonly string[] {
  return compare(previous, recordOf(checkedIn(current)), current.targets).services.map(
    ({ node, kind, service, changes }) => `${node} ${service.name} ${kind} ${JSON.stringify(changes)}`,
  );
}

/** The fields that aren't settings, which `compare` ignores. */
function identities({ nodes }: ClusterRecord): Record<string, unknown> {
  const all = nodes.flatMap(({ name: node, address, os, services }) =>
    services.map(({ name, program, role, instance, packaging, release, clients, ensembles, aliasedServers }) => {
      const sorted = clients?.toSorted((left, right) => (left.name < right.name ? -1 : 1));
      return [
        `${node} ${name}`,
        { address, os, program, role, instance, packaging, release, sorted, ensembles, aliasedServers },
      ];
    }),
  );
  return Object.fromEntries(all) as Record<string, unknown>;
}

function expectUnchanged(analysis: Analysis, name: string): void {
  const [snapshot, withoutSecrets] = [snapshotOf(analysis), withheld(analysis)];
  for (const current of [analysis, withoutSecrets])
    expect.soft(changesSince(recover(snapshot, current), current), name).toEqual([]);
  expect.soft(identities(recover(snapshot, analysis)), name).toEqual(identities(recordOf(checkedIn(withoutSecrets))));
}

function verdict(record: ClusterRecord, { input }: Analysis): readonly string[] {
  const { diagnostics } = analyze({ ...input, comparison: comparingWith([{ record }]) });
  return diagnostics
    .filter(({ code }) => changeCodes.includes(code.code))
    .map((each) => JSON.stringify(describeDiagnostic(each)))
    .sort();
}

function expectSameVerdict(earlier: Analysis, edited: Analysis, name: string): readonly string[] {
  const expected = verdict(recordOf(checkedIn(earlier)), edited);
  expect.soft(verdict(recover(snapshotOf(earlier), edited), edited), name).toEqual(expected);
  return expected;
}

function analysisIn(folder: string, file: string, ...targetFolders: readonly string[]): Promise<Analysis> {
  const [environment, definitions] = [{ P: "long-enough-password" }, new Map<string, string>()];
  return analyzeOnDisk({
    disk: realDisk,
    file,
    folder,
    definitions,
    targetFolders,
    environment,
    standardInput: () => "",
  });
}

const servers = "node z[1..3] at 10.0.0.[1..3]\n";

describe("an unchanged cluster has no changes", () => {
  test("in the repository's cluster files", () => {
    for (const { name, files, given } of someOf(corpus())) {
      const analysis = analysisOf(files, { ...given, previous: undefined });
      if (analysis.checked !== undefined && withheld(analysis).checked !== undefined) expectUnchanged(analysis, name);
    }
  });

  test("in the manual's examples", async () => {
    const folder = `${root}/docs/examples`;
    for (const file of readdirSync(folder).filter((name) => name.endsWith(".mesos"))) {
      const analysis = await analysisIn(folder, file, `${root}/fixtures/targets/singularity`);
      if (analysis.checked !== undefined) expectUnchanged(analysis, file);
    }
  });

  test("with values that are hard to quote", async () => {
    for (const source of await fc.sample(validCluster(), runs(100))) expectUnchanged(analysisOf(source), source);
  });

  test.each(["10.0.1.", "host-", "fd00::"])("with agents at %sN", (prefix) => {
    const own = 'hostname = "${node.name}.example.org"  attributes { name = "${node.name}" }';
    const agents = [1, 2, 3].map((number) => `node a${number} at ${prefix}${number}\n`).join("");
    const source = `cluster c\n${servers}${agents}ensemble main on z*\nmasters on z*
agents on a* { ${own}  environment { OWN = "\${node.address}" } }`;
    expectUnchanged(analysisOf(source), source);
  });

  test.each(["json", "plain"])("with a custom target whose options are in a %s file", async (reader) => {
    const source = `cluster c { os = debian12 }\n${servers}ensemble main on z*\nmasters on z*
framework singularity on z[1..2] { version = 1.5.0  port = 7100  environment { A = b }  on z2 { init = sysv } }`;
    const folder = temporaryFolder({ "c.mesos": source });
    cpSync(`${root}/fixtures/targets/singularity`, `${folder}/targets`, { recursive: true });
    const target = `${folder}/targets/singularity/target.json`;
    const changed = readFileSync(target, "utf8").replace('"reader": "json"', `"reader": "${reader}"`);
    writeFileSync(target, changed.replace('"server",', '"server", "--port={setting:port}",'));
    expectUnchanged(await analysisIn(folder, "c.mesos", "targets"), reader);
  });

  test("with a secret that is an object in JSON", () => {
    const { files, given } = goldenCaseInput(`${root}/fixtures/golden/configuration/mesos-dns-0.10.1-aventer.golden`);
    const analysis = analysisOf(files, given);
    expectUnchanged(analysis, "mesos-dns");
    const services = recover(snapshotOf(analysis), analysis).nodes.flatMap((node) => node.services);
    expect(services.find(({ name }) => name === "mesos-dns")?.options["refreshSeconds"]).toBe("120");
  });

  test("after a keystroke, which reuses the records", () => {
    const analysis = analysisOf(`cluster c\n${servers}ensemble main on z*`);
    const entries = readIntactEntries(snapshotOf(analysis)) ?? [];
    const [first, second] = [analysis, withheld(analysis)].map(
      (each) => recoverRecord(entries, checkedIn(each), undefined, each.targets).nodes[0],
    );
    expect(second).toBe(first);
  });

  test("with files that can't be read", () => {
    const analysis = analysisOf(`cluster c\n${servers}ensemble main on z*`);
    const withoutFiles = snapshotOf(analysis).replaceAll(/\n(?:file|link) .*\n(?: .*\n)*/g, "");
    expect(changesSince(recover(withoutFiles, analysis), analysis)).toEqual([]);
  });

  test("in a partial snapshot", () => {
    const analysis = analysisOf(`cluster c\n${servers}ensemble main on z* { jvm { heap = 1GB } }\nmasters on z*`);
    const previous = recover(snapshotOf(analysis, new Set(["z2"])), analysis);
    expect([changesSince(previous, analysis), verdict(previous, analysis)]).toEqual([[], []]);
    const edited = analysisOf(`cluster c\n${servers}ensemble main on z* { jvm { heap = 2GB } }\nmasters on z*`);
    expect(verdict(recover(snapshotOf(analysis, new Set(["z2"])), edited), edited)).toEqual([]);
  });
});

describe("an edit has the same verdict as with the record of the earlier cluster file", () => {
  test("for generated edits", () => {
    const off = ["myid-positional"].map((code) => [code, "off"] as const);
    const analyzeModel = (cluster: Parameters<typeof printCluster>[0]): Analysis => {
      const { files, jsonFiles: otherFiles, definitions } = printCluster(cluster);
      const { input } = analysisOf(files, { definitions, otherFiles, environment: { PASSWORD: "long-enough" } });
      return analyze({ ...input, settings: { ...noSettings, severities: new Map(off) } });
    };
    let found = 0;
    for (let trial = 0; trial < (isFull ? 300 : 20); trial++) {
      const random = new Random(`${seed} ${trial}`);
      const cluster = generateCluster(random);
      const { cluster: changed, names } = editCluster(cluster, random);
      const [earlier, edited] = [analyzeModel(cluster), analyzeModel(changed)];
      if (earlier.checked === undefined || edited.checked === undefined) continue;
      expectUnchanged(earlier, `trial ${trial}`);
      found += expectSameVerdict(earlier, edited, `trial ${trial}: ${names.join(", ")}`).length;
    }
    expect(found).toBeGreaterThan(0);
  });

  test("for transitions, without the secrets", () => {
    for (const { name, before, after } of someOf(singleChanges)) {
      const [earlier, edited] = [before, after].map((each) => analysisOf(clusterFile(each), { environment: secrets }));
      if (earlier?.checked !== undefined && edited?.checked !== undefined)
        expectSameVerdict(withheld(earlier), withheld(edited), name);
    }
  });

  test.each([
    ["agents → second agent principal", 0],
    ["second agent principal → agents", 1],
    ["all → optional, for frameworks", 1],
  ])("for a change of principals, with and without the secrets: %s", (name, count) => {
    const { before = {}, after = {} } = singleChanges.find((each) => each.name === `authentication: ${name}`) ?? {};
    const earlier = analysisOf(clusterFile(before), { environment: secrets });
    const edited = analysisOf(clusterFile(after), { environment: secrets });
    expect(expectSameVerdict(earlier, edited, name)).toHaveLength(count);
    expect(expectSameVerdict(withheld(earlier), withheld(edited), name)).toHaveLength(count);
  });

  const external = (subnet: number): string =>
    `ensemble shared { servers = ["10.0.${subnet}.1:2181"] }\nmasters on z* { zk = shared/mesos }`;

  test.each([
    [
      "a client that moves to another path",
      "ensemble main on z*\nclient kafka { zk = main/kafka }",
      ["main/kafka", "main/events"],
    ],
    ["new servers of an external ensemble", external(1), ["10.0.1.", "10.0.2."]],
    [
      "an ensemble that takes the service and the port of another",
      "ensemble a on z* { clientPort = 2181 }\nensemble b on z* { clientPort = 2182  peerPort = 2889  electionPort = 3889 }",
      [
        "ensemble a on z* { clientPort = 2181 }\nensemble b on z* { clientPort = 2182",
        "ensemble b on z* { clientPort = 2181",
      ],
    ],
  ] as const)("for %s", (name, roles, [from, to]) => {
    const source = `cluster c\n${servers}${roles}`;
    expect(expectSameVerdict(analysisOf(source), analysisOf(source.replace(from, to)), name)).not.toEqual([]);
  });

  const variants = [
    "",
    'users { kafka = secret("env:A") }',
    'users { kafka = secret("env:A")  solr = secret("env:B") }',
    'peer_users { quorum = secret("env:A") }',
    'peer_users { quorum = secret("env:B") }',
    'peer_users { quorum = secret("env:A")  next = secret("env:B") }',
    'peer_users { quorum = secret("env:A") }  users { kafka = secret("env:B") }',
    "tls = true",
  ].map((settings) => `cluster c\n${servers}ensemble main on z* { packaging = tarball  version = 3.9.3  ${settings} }`);

  test("for added and removed secrets", () => {
    const all = variants.map((source) => withheld(analysisOf(source, { withoutSecrets: true })));
    for (const [from, earlier] of all.entries())
      for (const [to, edited] of all.entries())
        expectSameVerdict(earlier, edited, `${variants[from]}\n${variants[to]}`);
  });

  test("with `tls = true` and its certificates", async () => {
    const cluster = (settings: string): string => `cluster c { os = debian12  versions { mesos = 1.11.0 } }
${servers}node a[1..2] at 10.0.1.[1..2]
ensemble main on z* { packaging = tarball  version = 3.9.3  tls = true  ${settings} }
masters on z* { tls = true  ${settings && "offer_timeout = 5m"} }
agents on a* { tls = true }
client solr { zk = main/solr }`;
    const folder = temporaryFolder({ "c.mesos": cluster(""), "edited.mesos": cluster("maxClientCnxns = 99") });
    const { exitCode, messages } = await mesosc(["certs", "c.mesos"], { folder, environment: { P: "long-enough" } });
    expect(exitCode, messages).toBe(0);
    const [earlier, edited] = [await analysisIn(folder, "c.mesos"), await analysisIn(folder, "edited.mesos")];
    expectUnchanged(earlier, "tls");
    expect(expectSameVerdict(earlier, edited, "tls")).toEqual([]);
  });
});
