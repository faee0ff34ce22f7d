// A package's start script passes an option twice if two of its files set the option.
import { expect, test } from "vitest";
import { checkFiles, mastersUrl, mistakesIn, type Files } from "../../../helpers/daemon-files.ts";

const shared = { "etc/mesos/zk": mastersUrl };

async function findRepeated(files: Files, ...flags: readonly string[]): Promise<readonly string[]> {
  return (await mistakesIn(files, [...flags, "."])).filter((each) => each.includes("duplicate-setting"));
}

test.each([
  ["master", mastersUrl],
  ["zk_hosts", "192.168.5.51:2181,192.168.5.52:2181,192.168.5.53:2181\n"],
])("old packages of Chronos repeat `%s` from /etc/mesos/zk", async (option, value) => {
  const path = `etc/chronos/conf/${option}`;
  const files = { ...shared, [path]: value };
  expect(await findRepeated(files)).toEqual([`information duplicate-setting ${path}:1`]);
  expect(await findRepeated(files, "--as", "chronos=2.4.0")).toEqual([`error duplicate-setting ${path}:1`]);
  expect(await findRepeated(files, "--as", "chronos=2.5.1")).toEqual([]);
  expect(await findRepeated({ [path]: value }, "--as", "chronos=2.4.0")).toEqual([]);
});

test("the help for a derived option leaves /etc/mesos/zk unchanged", async () => {
  const { diagnostics } = await checkFiles({ ...shared, "etc/chronos/conf/master": "zk://10.0.0.21:2181/mesos\n" });
  expect(diagnostics).toMatchObject([
    { code: "zk-mismatch", help: "write `10.0.0.21:2181` into a new file, `/etc/chronos/conf/zk_hosts`", fix: null },
  ]);
});

test.each([
  ["ZK=`cat /etc/mesos/zk`\n", ["warning duplicate-setting etc/mesos-master/zk:1"]],
  ["ZK=\n", []],
  ["PORT=5050\n", []],
  [undefined, []],
])("the file `zk` of a master beside the defaults %j", async (defaults, expected) => {
  const files = { ...shared, "etc/mesos-master/quorum": "1\n", "etc/mesos-master/zk": mastersUrl };
  expect(await findRepeated({ ...files, ...(defaults && { "etc/default/mesos-master": defaults }) })).toEqual(expected);
});
