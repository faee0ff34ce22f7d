// The generated JAAS file and the printed ACLs, with real servers. authentication.scenario.ts adds versions and Kerberos.
import { afterEach, expect, test } from "vitest";
import { canRun, clusterWith, expectConfinement, openEnsemble, users, type TestEnsemble } from "./ensemble.ts";
import { closeLabs } from "../../../e2e/boot/lab.ts";

afterEach(closeLabs);

test.skipIf(!canRun)("servers with both kinds of passwords form a quorum, and ACLs separate their users", async () => {
  const ensemble = await openEnsemble();
  await ensemble.start(clusterWith(`${users}  peer_users { quorum = secret("env:first") }`), "zk1", "zk2", "zk3");
  await ensemble.serving("zk1", "zk2", "zk3");
  await expectConfinement(ensemble);
});

/** zk1 and zk2 are the ensemble. Only zk3's own files list it as an observer, and they have no password. */
async function joinWithoutPassword(settings: string): Promise<TestEnsemble> {
  const file = (servers: string, block: string): string => `cluster c { os = debian12  firewall = none }
node zk[${servers}] at 10.77.0.[${servers}]
# mesosc: allow ensemble-even it is a test
# mesosc: allow authentication-incomplete it is a test
ensemble main on zk* { ${block} }`;
  const ensemble = await openEnsemble();
  await ensemble.start(file("1..2", settings), "zk1", "zk2");
  await ensemble.serving("zk1", "zk2");
  const created = await ensemble.session("admin", "create /private treasure sasl:admin:cdrwa\nquit\n");
  expect(created).toContain("Created /private");
  await ensemble.start(file("1..3", "observers = zk3"), "zk3");
  return ensemble;
}

async function hasCopy({ shell }: TestEnsemble, node: string): Promise<boolean> {
  return (await shell('grep -rqa treasure "$1/$2.data"', node)).status === 0;
}

test.skipIf(!canRun)("with `users` alone, an unlisted observer copies a private znode", async () => {
  const ensemble = await joinWithoutPassword(users);
  await ensemble.serving("zk3");
  await expect.poll(() => hasCopy(ensemble, "zk3"), { timeout: 20_000 }).toBe(true);
});

test.skipIf(!canRun)("with `peer_users`, an observer or a session without a password gets no data", async () => {
  const ensemble = await joinWithoutPassword(`${users}  peer_users { quorum = secret("env:first") }`);
  for (const node of ["zk1", "zk2"]) await ensemble.logs(node, /Learner not trying to authenticate/);
  expect(await ensemble.srvr("zk3")).toContain("not currently serving requests");
  expect([await hasCopy(ensemble, "zk1"), await hasCopy(ensemble, "zk3")]).toEqual([true, false]);

  const { stdout: session } = await ensemble.shell("/usr/share/zookeeper/bin/zkCli.sh -server 10.77.0.1 ls / 2>&1");
  expect(session).toContain("Session closed because client failed to authenticate");
  expect(session).not.toContain("private");
  const word = async (command: string): Promise<string> =>
    (await ensemble.shell('exec 3<>/dev/tcp/10.77.0.1/2181; echo "$2" >&3; timeout 9 cat <&3', command)).stdout;
  expect(await word("stat")).toMatch(/Clients:\n \/10\.77\.0\.254/);
  expect(await word("mntr")).toContain("zk_cnt_private_write_per_namespace");
  expect(await word("dump")).toContain("not in the whitelist");
});
