// Healthy servers that don't answer the health check.
import { once } from "node:events";
import { assert } from "vitest";
import { responseOf } from "../e2e/boot/zookeeper.ts";
import { assertFailed, assertFinishes, assertNoOutage } from "./harness/assertions.ts";
import {
  clusterFile,
  controllerAddress,
  harmlessChange,
  harmlessSetting,
  network,
  nodesByName,
} from "./harness/cluster-files.ts";
import { shell, waitFor, writeOnHost } from "./harness/hosts.ts";
import { killGroup, scriptCommand, startInLab } from "./harness/scripts.ts";
import { scenario } from "./harness/scenario.ts";

scenario("a local process uses up the connection limit", {}, async (run) => {
  const leaks = run.servers.map(({ name, address }) => {
    const hold = [...scriptCommand("hold-connections"), "60", `${address}:2181`, "127.0.0.1:2181"];
    return startInLab(run.lab, ["ip", "netns", "exec", name, ...hold]);
  });
  for (const host of run.servers)
    await waitFor("the connections", async () => /^Connections: 12\d$/m.test(await responseOf(run.lab, host, "srvr")));
  // Both a refusal and a rolling restart are correct.
  await run.checkout.rollOut(harmlessChange);
  assertNoOutage(run);
  leaks.forEach(killGroup);
  await assertFinishes(run, harmlessChange);
  assertNoOutage(run);
});

scenario("a new server votes, but its health check gets no response", { baseline: false }, async (run) => {
  const { z2, z3 } = run.hosts;
  const chain = "type filter hook input priority 0; iif lo tcp dport 2181 drop;";
  await shell(z3, `nft 'table inet cut { chain input { ${chain} }; }'`);
  const first = await run.checkout.rollOut(clusterFile());
  assertFailed(first);
  assert.include(first.output, "It keeps running");
  await shell(z2, "systemctl stop zookeeper");
  await run.workload.writes(10);
  await shell(z2, "systemctl start zookeeper");
  await shell(z3, "nft delete table inet cut");
  await assertFinishes(run, clusterFile());
});

scenario("the first name server is silent", { baseline: clusterFile({ nodes: nodesByName }) }, async (run) => {
  const silent = `${network}.253`;
  await run.lab.run("ip", "address", "add", `${silent}/24`, "dev", "bridge");
  const nameServers = startInLab(run.lab, [...scriptCommand("name-servers"), silent, controllerAddress, network]);
  await once(nameServers.stdout ?? nameServers, "data");
  const working = `nameserver ${controllerAddress}\n`;
  for (const host of run.servers) {
    await writeOnHost(host, "/etc/resolv.conf", `options timeout:2\nnameserver ${silent}\n${working}`);
    await shell(host, "sed -i /lab.test/d /etc/hosts");
  }
  const changed = clusterFile({ nodes: nodesByName, settings: harmlessSetting });
  // Both a refusal and a rolling restart are correct.
  await run.checkout.rollOut(changed);
  assertNoOutage(run);
  for (const host of run.servers) await writeOnHost(host, "/etc/resolv.conf", working);
  await assertFinishes(run, changed);
});
