// A variable or a YAML alias that doubles itself stops at a limit, which is reported at its place.
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { basicSettings, mastersUrl, problemsIn, type Files } from "../../../helpers/daemon-files.ts";

const master = { "etc/mesos/zk": mastersUrl, "etc/mesos-master/quorum": "2\n" };
const compose = "services:\n  zk:\n    image: zookeeper:3.9.3\n";
const doubling = `A=x\n${"A=$A$A\n".repeat(60)}`;
const aliases = Array.from({ length: 60 }, (_, index) => `x-${index + 1}: &a${index + 1} [*a${index}, *a${index}]\n`);
const command = `${doubling.replaceAll("$", "$$$$").replaceAll("\n", "; ")}zkServer.sh start-foreground`;

test.each<[string, string, Files]>([
  ["a shell file", "etc/default/mesos-master:21", { ...master, "etc/default/mesos-master": doubling }],
  [
    "an appended value",
    "etc/default/mesos-master:22",
    { ...master, "etc/default/mesos-master": `A=x\n${"A+=$A\n".repeat(60)}` },
  ],
  [
    "many references at once",
    "etc/default/mesos-master:4",
    { ...master, "etc/default/mesos-master": `A=x\n${`A=${'"$A"'.repeat(999)}\n`.repeat(9)}` },
  ],
  [".env", ".env:21", { "compose.yaml": compose, ".env": doubling }],
  ["an env_file", "a.env:21", { "compose.yaml": `${compose}    env_file: a.env\n`, "a.env": doubling }],
  [
    "a Compose value",
    "compose.yaml:4",
    { "compose.yaml": `${compose}    command: ${"$A".repeat(2000)}\n`, ".env": `A=${"x".repeat(1000)}\n` },
  ],
  ["aliases", "compose.yaml:19", { "compose.yaml": `x-0: &a0 [1]\n${aliases.join("")}${compose}    deploy: *a60\n` }],
  ["an alias in its own anchor", "compose.yaml:4", { "compose.yaml": `${compose}    deploy: &a { resources: *a }\n` }],
  [
    "a unit",
    "etc/systemd/system/zookeeper.service:2",
    {
      "etc/zookeeper/conf/zoo.cfg": basicSettings,
      "etc/systemd/system/zookeeper.service": `[Service]\nExecStart=/bin/sh -c '${command}'\n`,
    },
  ],
])("%s", async (_, place, files) => {
  expect(await problemsIn(files)).toEqual([`error limit-exceeded ${place}`]);
  const { exitCode, messages } = await mesosc(["import", "."], { folder: temporaryFolder(files) });
  expect(exitCode).toBe(2);
  expect(messages).toMatch(new RegExp(String.raw`${place}:\d+: error\[limit-exceeded\]: .* 1,000,000 characters`));
});

test("a long value below the limit is read", async () => {
  expect(await problemsIn({ "compose.yaml": compose, ".env": `A=x\n${"A=$A$A\n".repeat(19)}` })).not.toContainEqual(
    expect.stringContaining("limit-exceeded"),
  );
});
