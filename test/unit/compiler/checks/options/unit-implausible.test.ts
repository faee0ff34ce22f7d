// Numbers without a unit that were meant in a different unit.
import { expect, test } from "vitest";
import { afterFix, messages } from "../../../../helpers/findings.ts";
import { targets } from "../../../../helpers/init.ts";

const ensemble = (setting: string): string => `cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m* { ${setting} }
`;
const framework = (name: string, setting: string): string =>
  `${ensemble("")}masters on m*\nframework ${name} on m[1..2] { ${setting} }\n`;

test.each([
  [ensemble("maxSessionTimeout = 60"), "60s"],
  [ensemble("tickTime = 2"), "2s"],
  [ensemble("autopurge.purgeInterval = 86400"), "86400s"],
  [ensemble("preAllocSize = 67108864"), "67108864B"],
  [ensemble("preAllocSize = 64"), "64MB"],
  [ensemble("jute.maxbuffer = 4"), "4MB"],
  [ensemble("jute.maxbuffer = 4096"), "4096KB"],
  [ensemble("jvm { heap = 4 }"), "4GB"],
  [ensemble("service { stop_timeout = 30000 }"), "30000ms"],
  [`let timeout = 20\n${ensemble("cnxTimeout = $timeout")}`, "20s"],
  [framework("marathon", "task_launch_timeout = 600"), "600s"],
  [framework("marathon", "failover_timeout = 604800000"), "604800000ms"],
  [framework("chronos", "zk_timeout = 10"), "10s"],
  [framework("mesos-dns", "refreshSeconds = 60000"), "60000ms"],
])("a number in the wrong unit is corrected (%#)", (text, meant) => {
  const fixed = afterFix("unit-implausible", text);
  expect(fixed).toContain(`= ${meant}`);
  for (const code of ["unit-implausible", "wrong-type", "out-of-range"]) expect(messages(code, fixed)).toEqual([]);
});

test.each([
  ensemble("tickTime = 2ms"),
  ensemble("fsync.warningthresholdms = 10"),
  ensemble("tickTime = 200  initLimit = 300  maxSessionTimeout = 600000"),
  ensemble("preAllocSize = 1024  jute.maxbuffer = 536870912  autopurge.purgeInterval = 168"),
  ensemble("jvm { heap = 256 }  service { restart_delay = 1  stop_timeout = 600 }"),
  framework("marathon", "failover_timeout = 60  reconciliation_interval = 5000"),
  framework("mesos-dns", "ttl = 86400"),
])("a plausible number, or one with a unit, is accepted (%#)", (text) => {
  expect(messages("unit-implausible", text)).toEqual([]);
});

test("every option that takes a bare amount has a usual value, unless small values are normal", () => {
  const options = [...targets.daemons.values()].flatMap((target) => [...target.options.values()]);
  const without = options
    .filter(({ unit }) => unit !== undefined && unit !== "mesos" && unit !== "ticks")
    .filter(
      ({ typical, default: defaults = [] }) =>
        (typical ?? Math.max(...defaults.map(({ value }) => Number(value)))) <= 0,
    );
  expect(without.map(({ name }) => name).sort()).toEqual([
    "flushDelay",
    "maxWriteQueuePollTime",
    "observer.reconnectDelayMs",
    "throttled_op_wait_time",
  ]);
});
