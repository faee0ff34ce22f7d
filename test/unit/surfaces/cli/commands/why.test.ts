import { expect, test } from "vitest";
import { temporaryFolder } from "../../../../helpers/folder.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { invalidCluster, validCluster } from "../cluster-files.ts";

async function why(place: string, ...more: string[]): Promise<string> {
  const folder = temporaryFolder({ "c.mesos": validCluster });
  const { exitCode, results } = await mesosc(["why", place, ...more], { folder });
  expect(exitCode).toBe(0);
  return results;
}

test("a computed value shows how it was computed", async () => {
  expect(await why("m1:/etc/mesos-master/quorum")).toBe("1│ 2\n = a majority of 3 masters (c.mesos:4:12)\n");
});

test("a line number selects one line", async () => {
  const linesIn = (text: string) => text.split("\n").filter((line) => line.includes("│"));
  const whole = linesIn(await why("m1:/etc/zookeeper/conf/zoo.cfg"));
  expect(whole.length).toBeGreaterThan(3);
  expect(linesIn(await why("m1:/etc/zookeeper/conf/zoo.cfg:2"))).toEqual([whole[1]]);
});

test.each([
  "m1/etc/mesos-master/quorum",
  "out/m1/etc/mesos-master/quorum",
  "/srv/out/m1/etc/mesos-master/quorum",
  "m1:quorum",
  "m1:mesos-master/quorum",
])("%s names a file too", async (place) => {
  expect(await why(place)).toBe(await why("m1:/etc/mesos-master/quorum"));
});

test("without an argument, the nodes are listed", async () => {
  const folder = temporaryFolder({ "c.mesos": validCluster });
  expect((await mesosc(["why"], { folder })).results).toMatch(/^m1\nm2\n/);
});

test("a node or a directory lists its files", async () => {
  expect((await why("m1")).split("\n")).toContain("m1:/etc/mesos-master/quorum");
  expect(
    (await why("m1:/etc/mesos-master/"))
      .split("\n")
      .every((line) => line === "" || line.startsWith("m1:/etc/mesos-master/")),
  ).toBe(true);
});

test.each([
  ["m4:/etc/mesos/zk", "mesosc: cluster c has no node m4\n  its nodes are m1, m2 and m3\n"],
  ["m1:/etc/mesos/zkk", "mesosc: m1 has no file /etc/mesos/zkk\n  did you mean `/etc/mesos/zk`?\n"],
  ["m1:/etc/mesos/zk:9", "mesosc: /etc/mesos/zk on m1 has no line 9\n  its last line is 1\n"],
  [
    "quorum",
    "mesosc: cluster c has no node quorum\n  its nodes are m1, m2 and m3; use NODE:PATH, such as m1:/etc/mesos-master/quorum\n",
  ],
  [
    "m1:myid",
    "mesosc: m1 has 2 files that end with myid\n  m1:/etc/zookeeper/conf/myid\n  m1:/var/lib/zookeeper/myid\n",
  ],
  [
    "m1:/etc/mesos-master/registry_fetch_timeout",
    "mesosc: m1 has no file /etc/mesos-master/registry_fetch_timeout\n  `registry_fetch_timeout` is not set, so Mesos master uses its default: 1mins\n",
  ],
  [":/etc", "mesosc: invalid file :/etc\n  use NODE:PATH, such as master1:/etc/mesos/zk\n"],
])("%s is a usage error", async (place, messages) => {
  expect(await mesosc(["why", place], { folder: temporaryFolder({ "c.mesos": validCluster }) })).toEqual({
    exitCode: 2,
    results: "",
    messages,
  });
});

test("with several cluster files in the directory, one must be specified", async () => {
  const folder = temporaryFolder({ "a.mesos": validCluster, "b.mesos": validCluster });
  expect(await mesosc(["why", "m1:/etc/mesos/zk"], { folder })).toMatchObject({
    exitCode: 2,
    messages: expect.stringContaining("a.mesos, b.mesos") as string,
  });
  expect(await mesosc(["why", "m1:/etc/mesos/zk", "b.mesos"], { folder })).toMatchObject({ exitCode: 0 });
});

test("a cluster with an error has no files to explain", async () => {
  const { exitCode, messages } = await mesosc(["why", "m1:/etc/mesos/zk"], {
    folder: temporaryFolder({ "c.mesos": invalidCluster }),
  });
  expect(exitCode).toBe(1);
  expect(messages).toContain("error[quorum-wrong]");
});

test("rare Unicode characters are shown unchanged", async () => {
  const value = "a\u{F0002}b\u{F0000}9\u{F0001}c\u{10000}\u{10800}";
  const text = validCluster.replace("masters on m[1..3]", `masters on m[1..3] { cluster = "${value}" }`);
  const { results } = await mesosc(["why", "m1:/etc/mesos-master/cluster", "c.mesos"], {
    folder: temporaryFolder({ "c.mesos": text }),
  });
  expect(results.split("\n")[0]).toBe(`1│ ${value}`);
});

test("a directory is identified as a directory", async () => {
  const { messages } = await mesosc(["why", "m1:/etc/mesos"], { folder: temporaryFolder({ "c.mesos": validCluster }) });
  expect(messages).toContain("/etc/mesos is a directory");
});

test("a value from the node's block is traced to that block", async () => {
  const agents = `node a1 at 10.0.1.1 { rack = r1  zone = z1 }
agents on a1 { attributes { rack = "\${node.rack}"  zone = "\${node.zone}" } }`;
  const { results } = await mesosc(["why", "a1:rack"], {
    folder: temporaryFolder({ "c.mesos": validCluster + agents }),
  });
  expect(results).toMatch(/^1│ r1\n = c.mesos:6:\d+\n = the rack of a1 \(c.mesos:5:\d+\)\n$/);
});

test("only the secrets of a file are hidden", async () => {
  const text = validCluster.replace("masters on m[1..3]", '$& { environment { A = secret("env:PW")  B = open } }');
  const runOptions = { folder: temporaryFolder({ "c.mesos": text }), environment: { PW: "s3cret" } };
  const { results } = await mesosc(["why", "m1:/etc/default/mesos-master"], runOptions);
  expect(results).toMatch(/A=\(secret\)\n[^]*B="?open/);
  expect(results).not.toContain("s3cret");
});

test("a value implied by another setting is traced to that setting", async () => {
  const text = validCluster
    .replace("masters on m[1..3]\n", "")
    .replace("main on m[1..3]", '$& { users { a = secret("env:PW") } }');
  const runOptions = { folder: temporaryFolder({ "c.mesos": text }), environment: { PW: "s3cret" } };
  expect((await mesosc(["why", "m1:zoo.cfg"], runOptions)).results).toMatch(
    /sessionRequireClientSASLAuth=true\n += set by mesosc together with `users` \(c.mesos:3:28\)/,
  );
});
