// A server misses a restore and the removal of its ensemble, and then returns. The operator only follows the printed advice.
import { assert } from "vitest";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertFinishes, assertSucceeded, untilServing } from "./harness/assertions.ts";
import { clusterFile, controllerAddress, nodeRange } from "./harness/cluster-files.ts";
import { driver } from "./harness/driver.ts";
import type { Environment } from "./harness/environment.ts";
import { shell } from "./harness/hosts.ts";
import { scenario } from "./harness/scenario.ts";

const cluster = "cluster c { os = debian12  firewall = nftables }";
const ensemble = clusterFile({ settings: 'backup { to = "/backup"  keep = 2 }' }).replace(/.*/, cluster);
const declared = `${ensemble}client app at ${controllerAddress} { zk = main/app }\n`;
const removed = `${cluster}\n${nodeRange("1..3")}\n`;

function restoreCommand(archive = "", args = ""): string {
  const flags = driver.restoreArguments(`--set tries=${scaledSeconds(60)} ${args}`);
  return `mesosc restore --confirm main --ssh-config "$SSH_CONFIG" ${archive} ${flags}`;
}

/** The workload starts afterward, so that the restore discards none of its writes. */
async function restoreWithoutZ3({ checkout, hosts: { z1, z3 } }: Environment): Promise<void> {
  assertSucceeded(await checkout.rollOut(declared), "the rollout of the baseline");
  const archive = await shell(z1, "systemctl start zookeeper-backup.service; ls /backup/*Z.tar");
  await z3.cut();
  assertSucceeded(await checkout.run(restoreCommand(`z1:${archive}`, "--set down=z3")), "the restore");
}

scenario(
  "a server misses a restore and a removal, and the ensemble is declared again",
  { baseline: false, servers: 2, prepare: restoreWithoutZ3 },
  async (run) => {
    const { z3 } = run.hosts;
    await run.workload.writes(100);
    assertSucceeded(await run.checkout.rollOut(removed, "--confirm main --set down=z3 --set clients_updated=all"));
    await run.boot(z3);
    run.verified.push(z3);

    const { exit, output } = await run.checkout.rollOut(declared);
    assert.notEqual(exit, 0, "the data from before the restore was accepted");
    assert.include(output, "run `mesosc restore`");
    assertSucceeded(await run.checkout.run(restoreCommand()), "the advised restore");
    await untilServing(run, run.verified);
    await assertFinishes(run, declared, "", run.verified);
  },
);
