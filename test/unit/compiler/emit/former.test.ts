// Reading the deployed state from an output directory.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { digestWith, readKey, secretDigests } from "../../../../src/compiler/emit/digest.ts";
import { readDeployedCluster } from "../../../../src/readers/hosts/stores/deployed-state.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { compare } from "../../../../src/readers/records/compare.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import type { ClusterRecord } from "../../../../src/compiler/record/record.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { targets } from "../../../helpers/init.ts";
import { writeTars, writeTree } from "../../../helpers/write-trees.ts";
import { serviceLine } from "../../../../src/operations/state/lines.ts";

const text = `cluster c { os = debian12  versions { mesos = 1.9.0 } }
node m[1..3] at 10.0.0.[1..3]
node idle at 10.0.0.9
ensemble main on m[1..3]
ensemble kafka on m[1..3] { clientPort = 2182  peerPort = 2889  electionPort = 3889 }
masters on m[1..3] { zk = main/mesos  credentials = [{ principal: p, secret: secret("env:PW") }] }
agents on m1 { resources { cpus = 4 } }
`;

function checkedCluster(source: string, password = "opensesame") {
  const { checked } = analysisOf(source, { environment: { PW: password } });
  if (checked === undefined) throw new Error("not a valid cluster");
  return checked;
}

async function written(writer: typeof writeTree, password?: string): Promise<string> {
  const out = join(temporaryFolder(), "out");
  await writer(generate(checkedCluster(text, password)), out, { version: "1.2.3" });
  return out;
}

async function formerIn(out: string): Promise<ClusterRecord> {
  const former = await readDeployedCluster(out, targets);
  if (former === undefined || "gone" in former) throw new Error("nothing is known");
  return former;
}

const changes = (former: ClusterRecord, password?: string) =>
  compare(former, recordOf(checkedCluster(text, password)), targets);
const none = { services: [], notCompared: [] };

/** Removes the records, which the first version of mesosc didn't write. */
function withoutRecords(out: string): void {
  const path = join(out, "mesosc.json");
  writeFileSync(path, readFileSync(path, "utf8").replaceAll(/,"programs":\[.*?(?=,"tar":|,"files":\[)/g, ""));
}

describe.each([
  ["directories", writeTree],
  ["archives", writeTars],
])("the state of a compile into %s", (_, writer) => {
  test("is the configuration of the daemons", async () => {
    const out = await written(writer);
    expect(changes(await formerIn(out))).toEqual(none);
    const path = join(out, "mesosc.json");
    writeFileSync(path, JSON.stringify(JSON.parse(readFileSync(path, "utf8")), undefined, 2));
    expect(changes(await formerIn(out)), "from a formatted manifest").toEqual(none);
  });

  test("is read from the files if the manifest has no records", async () => {
    const out = await written(writer);
    const roles = ({ nodes }: ClusterRecord) =>
      new Set(
        nodes.flatMap(({ name, services }) =>
          services.flatMap(({ role, id }) => (id === undefined ? [] : `${name} ${role ?? ""} ${String(id)}`)),
        ),
      );
    const before = roles(await formerIn(out));
    withoutRecords(out);
    const former = await formerIn(out);
    expect(changes(former)).toEqual(none);
    expect(roles(former), "the ensembles that the ids belong to").toEqual(before);
    rmSync(join(out, writer === writeTree ? "m2" : "m2.tar"), { recursive: true });
    expect(await readDeployedCluster(out, targets)).toEqual({ gone: "m2" });
  });
});

test("includes a changed secret only if the key is available", async () => {
  const out = await written(writeTree);
  const named = async () => {
    const { services, notCompared } = changes(await formerIn(out), "hunter2hunter2");
    return { changed: services.flatMap((each) => each.changes.map(({ name }) => name)), notCompared };
  };
  expect((await named()).changed).toEqual(["credentials", "credentials", "credentials"]);
  rmSync(join(out, ".mesosc.key"));
  const { changed, notCompared } = await named();
  expect(changed).toEqual([]);
  expect(notCompared).toContainEqual({ node: "m1", service: "mesos-master", name: "credentials", missing: [] });
});

test("is overridden by the hosts' own records", async () => {
  const out = await written(writeTree);
  const digestOf = secretDigests(digestWith(readKey({ root: out }) ?? ""));
  const deployed = (cluster: string): void => {
    const { nodes } = recordOf(checkedCluster(text.replace("cpus = 4", "cpus = 2")));
    const lines = nodes.flatMap((node) => node.services.map((each) => serviceLine(cluster, node, each, digestOf)));
    writeFileSync(`${out}.deployed`, lines.join("\n"));
  };
  deployed("c");
  expect(changes(await formerIn(out)).services).toMatchObject([{ node: "m1", changes: [{ name: "resources" }] }]);
});
