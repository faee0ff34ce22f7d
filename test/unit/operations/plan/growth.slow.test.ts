// The work of planning a change grows linearly with the lists that change.
import { join } from "node:path";
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";
import { runAsync } from "../../../helpers/installed.ts";

const program = join(import.meta.dirname, "../../../../dist/mesosc.js");
const counter = join(import.meta.dirname, "../../../helpers/count-scans.mjs");

/** Each list has `size` items, and the two variants share none of them. No addresses are adjacent. */
function clusterOf(size: number, variant: number): string {
  const many = (item: (index: number) => string, separator = "\n"): string =>
    Array.from({ length: size }, (_, index) => item(index)).join(separator);
  const address = (network: number, index: number): string => `10.${network + variant}.${index}.1`;
  return `cluster c { os = debian12  firewall = nftables }
node z[1..3] at 10.0.0.[1..3]
${many((index) => `node a${variant}x${index} at ${address(10, index)}`)}
${many((index) => `node b${index} at 10.20.${index}.1`)}
ensemble main on z* { jvm { options = [${many((index) => `"-Dp${variant}x${index}=1"`, ", ")}] } }
masters on z*
agents on a*, b* { gc_delay = ${variant}d }
client operators at 10.99.0.1 { uses = [masters] }
client app at ${many((index) => address(30, index), ", ")} { zk = main/app }
${many((index) => `client c${variant}x${index} at ${address(40, index)} { zk = main/c${index} }`)}
`;
}

async function scannedElements(size: number): Promise<number> {
  const folder = temporaryFolder();
  const file = join(folder, "c.mesos");
  writeCluster(file, clusterOf(size, 1));
  expect((await mesosc(["compile", file], { folder })).exitCode).toBe(0);
  writeCluster(file, clusterOf(size, 2));
  const { stdout, stderr } = await runAsync(process.execPath, ["--import", counter, program, "plan", file]);
  expect(stdout).toContain(`${size} nodes to add`);
  return Number(/^scanned (\d+)$/m.exec(stderr)?.[1]);
}

test("no list is searched once for each item of another", async () => {
  const step = 30;
  const [small = 0, medium = 0, large = 0] = await Promise.all([1, 2, 3].map((each) => scannedElements(each * step)));
  // The second difference is 0 for linear work, and twice the square of the step for one nested search.
  expect(large - 2 * medium + small).toBeLessThan(step ** 2);
});
