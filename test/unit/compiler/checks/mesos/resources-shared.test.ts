// Agents on one node that offer the same resources.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

const amounts = "cpus = 2  mem = 1GB";

test.each([
  ["", "", "CPUs, memory and ports 31000 to 32000"],
  // The second agent offers all remaining resources of the host.
  [`resources { ${amounts}  ports = [1..2] }`, "", "CPUs and memory"],
  [`resources { ${amounts} }`, `resources { ${amounts} }`, "ports 31000 to 32000"],
  [
    `resources { ${amounts}  ports = [1..5, 7..20] }`,
    'resources = "cpus(web):2;mem:1024;ports:[10-30]"',
    "ports 10 to 20",
  ],
  [`resources { ${amounts}  ports = [1..9] }`, `resources { ${amounts}  ports = [10..30] }`, undefined],
  [`resources { ${amounts}  ports = [1..9] }`, 'resources = "file:///etc/mesos/resources"', undefined],
])("agents { %s }, agents b { %s }: %s", (first, second, shared) => {
  const text = `agents on a[1..2] { ${first} }\nagents b on a2 { port = 5052  ${second} }`;
  const message = `agents and agents b offer the same ${shared} of a2`;
  expect(messages("resources-shared", text)).toEqual(shared === undefined ? [] : [message]);
});
