// Agents on one node that remove each other's containers.
import { expect, test } from "vitest";
import { afterFix, messages, testMarks } from "../../../../helpers/findings.ts";

const cluster = (
  release: string,
  first: string,
  second = first,
): string => `cluster c { versions { mesos = ${release} } }
agents on a[1..2] { ${first} }
agents b on a[1..2] { port = 5052  ${second} }
`;

const docker = "containerizers = [docker, mesos]";

test.each([
  ["0.22.1", docker, ["a restart of agents b on a1 and a2 removes the Docker containers of agents"]],
  ["0.28.2", docker, []],
  ["1.4.1", docker, ["a restart of agents on a1 and a2 removes the Docker containers of agents b"]],
  [
    "1.4.1",
    "isolation = [network/port_mapping]",
    ["a restart of agents b on a1 and a2 removes the network settings of agents"],
  ],
])("Mesos %s with %s", (release, setting, expected) => {
  expect(messages("instances-interfere", cluster(release, setting))).toEqual(expected);
});

testMarks("instances-interfere", {
  "an agent without Docker is not affected": cluster("1.4.1", docker, ""),
});

test("the fix keeps the agents from killing unknown containers", () => {
  const text = afterFix("instances-interfere", cluster("1.4.1", docker));
  expect(text).toContain("agents on a[1..2] { docker_kill_orphans = false");
  expect(messages("instances-interfere", text)).toEqual([]);
});
