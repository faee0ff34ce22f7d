// The Ansible output stores the list of a cluster's agents once, although each agent's firewall has it.
import { appendFileSync, lstatSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";

/** The networks of the client make the rules as long as those of many agents. */
function source(port = 5051): string {
  const networks = Array.from({ length: 250 }, (_, index) => `10.${100 + (index >> 7)}.${2 * (index & 127)}.0/24`);
  return `cluster c { os = debian12  firewall = nftables }
node m1 at 10.0.0.1
node a[1..12] at 10.1.[1..12].1
ensemble main on m1
masters on m1
agents on a* { on a1 { port = ${port} } }
client operators at 10.9.0.0/24 { uses = [masters] }
client balancers at ${networks.join(", ")} { uses = [tasks] }`;
}

async function compiled() {
  const folder = temporaryFolder({ "cluster.mesos": source() });
  const call = async (...words: string[]): Promise<string> => {
    const { exitCode, messages, results } = await mesosc(words, { folder });
    expect(exitCode, messages).toBe(0);
    return results;
  };
  await call("compile", "--format", "ansible");
  return { folder, out: join(folder, "out"), call };
}

const table = "etc/mesosc/c-firewall.nft";

test("further agents add no copy of the rules, and every command reads them", async () => {
  const { out, call } = await compiled();
  const copies = readdirSync(join(out, "a12"), { recursive: true, encoding: "utf8" }).filter((path) => {
    const status = lstatSync(join(out, "a12", path));
    return status.isFile() && status.nlink === 1 && readFileSync(join(out, "a12", path), "utf8").includes("10.100.2.0");
  });
  expect(copies).toEqual([]);
  expect(readFileSync(join(out, "a12", table), "utf8")).toContain("10.100.2.0");
  expect(readFileSync(join(out, "mesosc.json"), "utf8").split("10.100.2.0")).toHaveLength(2);
  expect(await call("plan", "--from", "out")).not.toContain("c-firewall");
  await call("compile", "--check");
});

test("a change of one node leaves the nodes that shared its table unchanged", async () => {
  const { folder, out, call } = await compiled();
  const before = readFileSync(join(out, "a2", table), "utf8");
  writeCluster(join(folder, "cluster.mesos"), source(5151));
  await call("compile", "--node", "a1", "--force", "--undeployed");
  expect(readFileSync(join(out, "a1", table), "utf8")).toContain("5151");
  expect(readFileSync(join(out, "a2", table), "utf8")).toBe(before);
  // The manifest had the rules of the other nodes in the entry for a1.
  expect(await call("plan", "--from", "out")).toMatch(/c-firewall +deployed files unknown/);
});

test("an edit of a shared table is reported, and --force restores it", async () => {
  const { folder, out, call } = await compiled();
  appendFileSync(join(out, "a3", table), "# edited\n");
  expect((await mesosc(["compile"], { folder })).exitCode).not.toBe(0);
  await call("compile", "--force");
  expect(readFileSync(join(out, "a4", table), "utf8")).not.toContain("# edited");
});
