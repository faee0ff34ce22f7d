// The firewall in `plan`, `why` and `import`.
import { join } from "node:path";
import { expect, test } from "vitest";
import { mergeAddresses } from "../../../../src/compiler/catalog/address-ranges.ts";
import type { PlanJson } from "../../../../src/operations/plan/output/plan-json.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";

function cluster({ nodes = "123", firewall = "nftables", client = "10.9.0.0/24", settings = "" }): string {
  return `cluster c { os = debian12  firewall = ${firewall} }
${Array.from(nodes, (number) => `node z${number} at 10.0.0.${number}`).join("\n")}
ensemble main on z* { ${settings} }
client app at ${client} { zk = main/app }
`;
}

const ids124 = "ids = { z1: 1, z2: 2, z4: 4 }";

async function compiled(source: string): Promise<string> {
  const folder = temporaryFolder({ "c.mesos": source });
  expect(await mesosc(["compile"], { folder })).toMatchObject({ exitCode: 0 });
  return folder;
}

test.each([
  [{}, { nodes: "12345" }, "open 12345, services"],
  [{ nodes: "12345" }, {}, "services, close 123"],
  [{}, { nodes: "124", settings: ids124 }, "open 1243, services, close 124"],
  [{}, { settings: "clientPort = 2182" }, "open 123, services, close 123"],
  [{}, { settings: "maxClientCnxns = 99" }, "services"],
  [{}, { client: "10.9.0.0/16" }, "open 123"],
  [{}, { client: "10.9.0.7" }, "close 123"],
  [{ firewall: "none" }, { nodes: "12345" }, "open 45, services, close 123"],
  [{}, { firewall: "none" }, "open 123"],
])("the steps from %j to %j", async (before, after, expected) => {
  const folder = await compiled(cluster(before));
  writeCluster(join(folder, "c.mesos"), cluster(after));
  const { steps } = JSON.parse((await mesosc(["plan", "--format", "json"], { folder })).results) as PlanJson;
  const texts = steps.map(({ service, action, nodes }) =>
    service === "c-firewall" ? `${action} ${nodes.join("").replaceAll("z", "")}` : "services",
  );
  expect(texts.filter((text, index) => text !== texts[index - 1]).join(", ")).toBe(expected);
});

test.each([
  [{}, { client: "10.4.0.0/24" }, ["left at 10.9.0.0/24: "]],
  [{ client: "10.3.0.[1..5]" }, { client: "10.3.0.[2..4]" }, ["left at 10.3.0.1 and 10.3.0.5: "]],
  [{ client: "10.9.0.1, 10.9.0.9, 2001:db8::/64" }, {}, ["left at 2001:db8::/64: "]],
  [{}, { client: "10.9.0.0/16", nodes: "124", settings: ids124 }, []],
  [{ firewall: "none" }, {}, ["`mesosc ports` lists every client"]],
  [{}, { settings: "environment { JMXPORT = 9010 }" }, ["no other process on z[1..3] needs a port"]],
  [{}, { firewall: "none" }, ["opens the ports to all addresses"]],
])("the effect on clients from %j to %j", async (before, after, expected) => {
  const folder = await compiled(cluster(before));
  writeCluster(join(folder, "c.mesos"), cluster(after));
  const { exitCode, results } = await mesosc(["plan"], { folder });
  expect(exitCode).toBe(0);
  const lines = results.match(/c-firewall: (?:first|remove) .*/g) ?? [];
  expect(lines).toEqual(expected.map((text): unknown => expect.stringContaining(text)));
});

test("`why` traces a rule to its client, and `import` reports only the table", async () => {
  const folder = await compiled(cluster({}));
  const why = await mesosc(["why", "out/z1/etc/mesosc/c-firewall.nft"], { folder });
  expect(why.results).toContain("the addresses of client app");
  const { messages } = await mesosc(["import", "out"], { folder });
  expect(messages.match(/c-firewall\.\w+/g)).toEqual(["c-firewall.nft"]);
});

test.each([
  ["10.0.0.3 10.0.0.1 10.0.0.2 10.0.0.9", "10.0.0.1-10.0.0.3 10.0.0.9"],
  ["10.0.1.0/24 10.0.0.0/24 10.0.0.7", "10.0.0.0/23"],
  ["::/0 0.0.0.0/0 fd00::1", "0.0.0.0/0 ::/0"],
  ["FD00:0::2 fd00::1/128", "fd00::1-fd00::2"],
])("the addresses %s are merged", (addresses, merged) => {
  expect(mergeAddresses(addresses.split(" ")).join(" ")).toBe(merged);
});
