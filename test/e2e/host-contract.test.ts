// Runs the same commands and faults against the host scripts on booted hosts, and against the simulation's model of them.
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, it } from "vitest";
import { simulate } from "../simulation/driver.ts";
import { closeLabs, openLab, type Lab } from "./boot/lab.ts";
import { makeNodes, type Node } from "./boot/node.ts";
import { packagedTrees } from "./boot/packages.ts";
import { blankTrees, type Trees } from "./boot/trees.ts";
import { contractVersions } from "../integration/simulators/real-daemons.ts";
import { bootedHosts, lacks } from "../helpers/needs.ts";

interface Entry {
  readonly title: string;
  readonly expected: number;
  readonly result: { readonly status: number; readonly facts: readonly string[]; readonly state: readonly string[] };
  readonly messages: string;
}

const addresses = { z1: "10.83.0.1", z2: "10.83.0.2", z3: "10.83.0.3" };
const cases = readFileSync(join(import.meta.dirname, "../simulation/contract/cases.txt"), "utf8");
const sections = cases.match(/(?<=^\[).*(?=\]$)/gm) ?? [];

/** The model has no services that a package has started. */
async function treesWithMesos(lab: Lab): Promise<Trees> {
  const trees = await packagedTrees(lab, Object.keys(addresses), undefined, { versions: contractVersions });
  rmSync(join(trees.folder, "z1/etc/systemd/system/multi-user.target.wants"), { recursive: true });
  return trees;
}

describe.skipIf(lacks(...bootedHosts, "java", "zookeeper", "python3", "nft"))(
  "the host scripts match their model",
  () => {
    afterAll(closeLabs);

    it.concurrent.for(sections)("%s", async (section, { expect }) => {
      const lab = await openLab("10.83.0.254");
      const trees = section === "Mesos" ? await treesWithMesos(lab) : blankTrees(lab, Object.keys(addresses));
      const nodes = await makeNodes<string>(lab, trees, addresses);
      const request = { do: "contract", folder: lab.folder, section } as const;
      const [booted, modeled] = await simulate<[Entry[], Entry[]]>(request, async (name) => {
        await powerOff(nodes[name]);
        await nodes[name]?.boot();
        return nodes[name]?.proc();
      });
      await Promise.all(Object.values(nodes).map(powerOff));

      for (const [index, { title, expected, result, messages }] of booted.entries()) {
        expect(result.status, `${title}\n${messages}\n`).toBe(expected);
        expect(modeled[index]?.result, `${title}\nThe model (+) differs from the scripts (-)`).toEqual(result);
      }
    });
  },
);

async function powerOff(node: Node | undefined): Promise<void> {
  if (node?.proc() !== undefined) await node.cut();
}
