// The commands in the production guide and the guide to upgrades, which install ZooKeeper.
import { expect } from "vitest";
import { responseOf } from "../e2e/boot/zookeeper.ts";
import { follow } from "../helpers/manual.ts";
import { mirror, removeSoftware, serveRepository, serveTarballs } from "./harness/blank-hosts.ts";
import { controllerAddress, network } from "./harness/cluster-files.ts";
import { labVariable, manualScenario, type Reader } from "./harness/reader.ts";

const [previous, version] = ["3.9.6", "3.9.7"];

/** Edits the file that `init` wrote: the hosts are small, and download from the lab's mirror. */
function adaptToLab({ checkout, edit }: Reader, wanted: string): void {
  const source = checkout
    .read("cluster.mesos")
    .replace("sudo = true", "user = deploy  sudo = true")
    .replace(/version += .*/, `version = ${wanted}  software { mirror = "${mirror}" }`)
    .replace("heap = 1GB", "heap = 96MB")
    .replace("packaging = tarball", `environment { ${labVariable} }  $&`);
  edit(source);
}

manualScenario("the manual: a production ensemble", {}, async (reader) => {
  const { terminal, servers } = reader;
  await serveRepository(reader, servers);
  await serveTarballs(reader, [version]);
  await Promise.all(servers.map(removeSoftware));
  const values = { "10.0.0.[11..13]": `${network}.[1..3]`, "10.30.0.0/24": controllerAddress };
  await follow("docs/production.md#1-describe-the-cluster", terminal, { values });
  adaptToLab(reader, version);
  await follow("docs/production.md#2-issue-the-certificates", terminal);
  expect(await follow("docs/production.md#3-deploy", terminal)).toContain("3 of 3 healthy");
});

manualScenario("the manual: an upgrade", {}, async (reader) => {
  const { terminal, servers, checkout, edit, lab, run } = reader;
  await serveRepository(reader, servers);
  await serveTarballs(reader, [previous, version]);
  await run(`mesosc init --for zookeeper --nodes '${network}.[1..3]' --clients ${controllerAddress} -o cluster.mesos`);
  edit(checkout.read("cluster.mesos").replace(/^cluster .*/m, "$&\nssh { sudo = true }\ninstall = true"));
  adaptToLab(reader, previous);
  expect(await run("mesosc apply\nmesosc status --ssh")).toContain("in sync");

  edit(checkout.read("cluster.mesos").replace(previous, version));
  await follow("docs/upgrades.md#roll-it-out", terminal);
  for (const host of servers) expect(await responseOf(lab, host, "srvr")).toContain(`version: ${version}`);
});
