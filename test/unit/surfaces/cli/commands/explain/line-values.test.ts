// The addresses and IDs in a log line select its cause, and name the nodes that it is about.
import { expect, test } from "vitest";
import { linkedBuiltinTargets } from "../../../../../../src/compiler/workspace/workspace.ts";
import { mesosc } from "../../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../../helpers/folder.ts";

const ensemble = "cluster c { os = debian12 }\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z*\n";

async function explain(line: string, files: Record<string, string> = {}): Promise<string> {
  const { results } = await mesosc(["explain", line], { folder: temporaryFolder(files) });
  return results.replaceAll(/\s+/g, " ");
}

const channel = "[myid:1] - WARN [QuorumPeer[myid=1]/0.0.0.0:2181] - Cannot open channel to 3 at election address";

test.each([
  [`${channel} /0.0.0.0:3888`, "Cause: this host's `myid` doesn't match"],
  [`${channel} /[0:0:0:0:0:0:0:0]:3888`, "Cause: this host's `myid` doesn't match"],
  [`${channel} z3/127.0.1.1:3888`, "Cause: the other server's address is a loopback address"],
  ["Client port not found in static config file. Looking in dynamic config file.", "found no port in zoo.cfg"],
  ["Scheduler driver bound to loopback interface! Cannot communicate with remote master(s).", "Set `LIBPROCESS_IP`"],
  ["Received SUBSCRIBE call for framework 'marathon' at scheduler-1f@127.0.0.1:41234", "Set `LIBPROCESS_IP`"],
  ["Sending 1 offers to framework 20150101-1-0000 (chronos) at scheduler(1)@127.0.1.1:41234", "Set `LIBPROCESS_IP`"],
])("%s", async (line, expected) => {
  expect(await explain(line)).toContain(expected);
});

test("an ordinary address rules these causes out", async () => {
  expect(await explain(`${channel} /10.0.0.3:3888`)).not.toMatch(/wildcard|connects to itself/);
  expect(await explain("Framework failed over at scheduler-1f@10.0.0.3:41234")).not.toContain("LIBPROCESS_IP");
});

test("the cluster file in the directory names the nodes", async () => {
  const files = { "cluster.mesos": ensemble };
  expect(await explain(`${channel} /10.0.0.2:3888`, files)).toContain(
    "server 1 of ensemble main is z1, at 10.0.0.1 server 3 of ensemble main is z3, at 10.0.0.3 10.0.0.2 is node z2",
  );
  expect(await explain("Cannot open channel to 4 at election address /10.0.0.4:3888", files)).toContain(
    "ensemble main has no server 4 10.0.0.4 is not the address of any node",
  );
});

test("a cluster file can follow the line", async () => {
  const folder = temporaryFolder({ "a.mesos": ensemble, "b.mesos": "cluster b" });
  const { results } = await mesosc(["explain", `${channel} /10.0.0.2:3888`, "a.mesos"], { folder });
  expect(results).toContain("10.0.0.2 is node z2");
});

test("an address isn't called foreign if the nodes have names", async () => {
  const files = { "cluster.mesos": ensemble.replace(" at 10.0.0.[1..3]", "") };
  expect(await explain(`${channel} /10.0.0.3:3888`, files)).not.toContain("not the address");
});

test("no remedy needs a four-letter command that the default whitelist lacks", () => {
  const remedies =
    linkedBuiltinTargets()
      .daemons.get("zookeeper")
      ?.messages.map(({ help = "" }) => help) ?? [];
  expect(remedies.length).toBeGreaterThan(100);
  expect(remedies.filter((help) => /`(?:conf|cons|crst|dirs|dump|envi|srst|wch[cps])`/.test(help))).toEqual([]);
});
