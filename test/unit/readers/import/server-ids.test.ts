// Tests how a ZooKeeper server's ID is inferred when its files lack `myid`.
import { expect, test } from "vitest";
import { storeOf } from "../../../../src/readers/hosts/files/node-files.ts";
import { importCluster } from "../../../../src/readers/import/import-cluster.ts";
import { targets } from "../../../helpers/init.ts";

interface Server {
  readonly hosts: readonly string[];
  readonly myid?: string;
  readonly addresses?: string;
}

/** Returns the ensemble's servers by ID, followed by the nodes whose IDs were assumed. */
async function idsOf(servers: Readonly<Record<string, Server>>): Promise<readonly [string, ...unknown[]]> {
  const sources = Object.entries(servers).map(([name, { hosts, myid = "", addresses = "" }]) => {
    const lines = hosts.map((host, index) => `server.${String(index + 1)}=${host}:2888:3888\n`);
    const files = {
      "/etc/zookeeper/conf/zoo.cfg": `dataDir=/var/lib/zookeeper\nclientPort=2181\n${lines.join("")}`,
      "/etc/zookeeper/conf/myid": myid,
      "/mesosc/addresses": addresses,
    };
    return {
      name,
      os: "debian12",
      files: storeOf(Object.entries(files).map(([path, content]) => ({ kind: "file", path, content }))),
    };
  });
  const { cluster } = await importCluster(sources, { name: "c", targets });
  const ensembles = cluster.roles.map(({ servers: own }) =>
    [...own].map(([node, id]) => `${String(id)} ${node}`).join(),
  );
  return [ensembles.join(" | "), ...cluster.assumedIds];
}

const hosts = ["10.0.0.1", "10.0.0.2", "10.0.0.3"];

test("by its address, even if it has others", async () => {
  const found = idsOf({
    b: { hosts, addresses: "eth0 192.168.0.9\neth1 10.0.0.2\n" },
    a: { hosts, addresses: "eth0 10.0.0.3\n" },
    c: { hosts, myid: "1" },
  });
  expect(await found).toEqual(["1 c,2 b,3 a"]);
});

test("by its name, or because it lists itself as 0.0.0.0", async () => {
  const found = idsOf({
    zk1: { hosts: ["zk1.example.com", "other.example.com"] },
    zk2: { hosts: ["zk1.example.com", "0.0.0.0"] },
  });
  expect(await found).toEqual(["1 zk1,2 zk2"]);
});

test("by elimination", async () => {
  const found = idsOf({ a: { hosts, myid: "3" }, b: { hosts }, c: { hosts, myid: "1" } });
  expect(await found).toEqual(["1 c,2 b,3 a"]);
});

test("otherwise the order in zoo.cfg is assumed, and no server is added", async () => {
  expect(await idsOf({ a: { hosts }, b: { hosts }, c: { hosts } })).toEqual(["1 a,2 b,3 c", "a", "b", "c"]);
  expect(await idsOf({ a: { hosts } })).toEqual(["1 a,2 zk2,3 zk3", "a"]);
});

test("the file states what can't be assumed: IDs in spite of a gap in the names, and a package of 3.4", async () => {
  const zooCfg = `dataDir=/var/lib/zookeeper\nclientPort=2181\n${hosts.map((host, index) => `server.${index + 1}=${host}:2888:3888\n`).join("")}`;
  const sources = ["zk1", "zk3", "zk4"].map((name, index) => ({
    name,
    os: "debian11",
    files: storeOf([
      { kind: "file", path: "/etc/zookeeper/conf/zoo.cfg", content: zooCfg },
      { kind: "file", path: "/etc/zookeeper/conf/myid", content: String(index + 1) },
    ]),
  }));
  const { text } = await importCluster(sources, { name: "c", targets });
  expect(text).toContain("{ zk1: 1, zk3: 2, zk4: 3 }");
  expect(text).toContain("zookeeper = 3.4.13");
  expect(text).not.toContain("mesosc: allow");
});
