// `import` states the firewall that the hosts have, and never yields a file that would remove it or block its clients.
import { expect, test } from "vitest";
import { storeOf } from "../../../../src/readers/hosts/files/node-files.ts";
import { importCluster, type ImportResult } from "../../../../src/readers/import/import-cluster.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { generatedNodes } from "../../../helpers/import-again.ts";
import { targets } from "../../../helpers/init.ts";

const client = "client kafka at 10.30.0.0/24\n";
const cluster = (
  servers: string,
  masters: string,
): string => `cluster prod { os = debian12  versions { mesos = 1.11.0 } }
node z[1..3] at 10.0.0.[1..3] { firewall = ${servers} }
node m[1..3] at 10.0.1.[1..3] { firewall = ${masters} }
ensemble main on z*
masters on m* { cluster = Production }
client operators at 10.9.0.0/24 { uses = [masters] }
${client}`;

/** `without` is a node or a file that isn't provided. */
function importFrom(source: string, without?: string): Promise<ImportResult> {
  const { checked } = analysisOf(source);
  if (checked === undefined) throw new Error("the cluster has errors");
  const hosts = generatedNodes(checked)
    .filter(({ node }) => node !== without)
    .map(({ node, files, address, os, releases }) => {
      return { name: node, files: storeOf(files.filter(({ path }) => path !== without)), address, os, releases };
    });
  return importCluster(hosts, { name: "other", targets });
}

/** The nodes with a firewall; undefined if the file doesn't compile. */
function restrictedNodes(text: string): readonly string[] | undefined {
  const { checked } = analysisOf(text, { unstated: ["firewall-missing"] });
  return checked?.nodes.filter(({ firewall }) => firewall !== undefined).map(({ name }) => name);
}

test("hosts without the firewall get `firewall = none`", async () => {
  const { text, questions } = await importFrom(cluster("none", "none"));
  expect(text).toContain("firewall = none");
  expect(questions).toEqual([]);
  expect(restrictedNodes(text)).toEqual([]);
});

test.each([
  ["all hosts", "nftables", ["m1", "m2", "m3", "z1", "z2", "z3"]],
  // The masters use the ensemble, so no check notices that Kafka is missing.
  ["some hosts", "none", ["z1", "z2", "z3"]],
])("with the firewall on %s, the file compiles only once it declares clients", async (_, masters, expected) => {
  const { text, questions, comparison } = await importFrom(cluster("nftables", masters));
  expect(text).toContain("cluster prod {");
  expect(text).not.toContain("mesosc: allow");
  expect(questions).toEqual([expect.stringContaining("Which clients does the firewall on")]);
  expect(comparison?.flatMap(({ differences }) => differences)).toEqual([]);
  expect(restrictedNodes(text)).toBeUndefined();
  const completed = text.replace('client app at ""', "client app at 10.9.0.0/24 { uses = [main, masters] }");
  expect(restrictedNodes(completed)?.toSorted()).toEqual(expected);
});

test.each(["z3", "/etc/mesosc/prod-firewall.nft"])("without %s, all nodes keep the firewall", async (missing) => {
  const { text } = await importFrom(cluster("nftables", "nftables"), missing);
  expect(text).toContain("firewall = nftables");
  expect(text).not.toContain("firewall = none");
});
