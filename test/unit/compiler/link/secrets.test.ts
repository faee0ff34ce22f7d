// Secrets are only accepted where they end up in files with mode 0600, and are never shown.
import { describe, expect, it } from "vitest";
import { settingOf } from "../../../../src/compiler/model/cluster.ts";
import { clusterOf, found, memberOn } from "./linking.ts";

const environment = {
  WORD: "hunter2",
  PATH_LIKE: "/hunter2",
  ZK: "zk://u:hunter2@10.0.0.1:2181/mesos",
  HALF: "hunter2:2181/x",
};

function program(role: string): string {
  return `cluster c
node m1 at 10.0.0.1
ensemble main on m1
masters on m1 { ${role} }`;
}

describe("a secret is rejected without being shown", () => {
  it.each([
    ["user", "a plain string"],
    ["prefix", "an absolute path"],
    ["version", "a plain string"],
    ["packaging", "a plain string"],
    ["init", "a plain string"],
    ["hostname", "a host name or address"],
    ["ip", "an IPv4 address"],
    ["work_dir", "an absolute path"],
  ])("as %s", (key, expected) => {
    const text = program(`${key} = secret("env:PATH_LIKE")`);
    expect(found(text, { environment })).toEqual([`wrong-type: expected ${expected} for \`${key}\`, found a secret`]);
  });

  it("as the path of a JSON file", () => {
    expect(found(program('acls = secret("env:PATH_LIKE")'), { environment })).toEqual([
      "wrong-type: expected a map such as { key: value }, or JSON in quotes for `acls`, found a secret",
    ]);
  });

  it("as a ZooKeeper URL without user and password", () => {
    expect(found(program('zk = secret("env:HALF")'), { environment })).toEqual([
      "wrong-type: expected a secret of the form zk://user:password@host:port/path for `zk`, found this secret",
    ]);
  });
});

describe("a ZooKeeper URL that contains a secret", () => {
  it.each([
    ['secret("env:ZK")', ""],
    ['"zk://u:${word}@10.0.0.1:2181/mesos"', 'let word = secret("env:WORD")'],
  ])("%s is a secret", (value, before) => {
    const cluster = clusterOf(`${before}\n${program(`zk = ${value}`)}`, { environment });
    const setting = settingOf(memberOn(cluster, "masters", "m1"), "zk");
    expect(setting?.secret?.reveal()).toBe(environment.ZK);
    expect(setting?.text).toBe("a secret");
  });

  it("stays a secret for the roles that use it to find the masters", () => {
    const text = `${program('zk = secret("env:ZK")')}\nnode s1 at 10.0.0.2\nagents on s1`;
    const setting = settingOf(memberOn(clusterOf(text, { environment }), "agents", "s1"), "master");
    expect(setting?.secret?.reveal()).toBe(environment.ZK);
  });
});

it("a file's content can't be a prefix or a state directory", () => {
  const otherFiles = { "f.txt": "/opt/mesos" };
  expect(found(program('prefix = file("f.txt")  work_dir = file("f.txt")'), { otherFiles })).toEqual([
    "wrong-type: expected an absolute path for `prefix`, found the contents of a file",
    "wrong-type: expected an absolute path for `work_dir`, found the contents of a file",
  ]);
});
