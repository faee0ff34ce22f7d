// Durations, sizes and rates are converted to each daemon's notation and unit.
import { describe, expect, test } from "vitest";
import { option, quoted, valueOrError, word } from "../../../helpers/datum.ts";

const mesos = option({ type: "duration", unit: "mesos" });
const milliseconds = option({ type: "duration", unit: "ms" });
const ticks = option({ type: "duration", unit: "ticks" });

describe("durations", () => {
  test.each([
    ["30s", "30secs"],
    ["30secs", "30secs"],
    ["5min", "5mins"],
    ["90s", "90secs"],
    ["120s", "2mins"],
    ["1.5h", "90mins"],
    ["500ms", "500ms"],
    ["3weeks", "3weeks"],
    ["1d", "1days"],
    ["0s", "0ns"],
  ])("%s is written as %s for Mesos", (written, expected) => {
    expect(valueOrError(word(written), mesos)).toBe(expected);
  });
  test("Marathon gets milliseconds, and plain numbers are accepted", () => {
    expect(valueOrError(word("30s"), milliseconds)).toBe("30000");
    expect(valueOrError(word("30000"), milliseconds)).toBe("30000");
  });
  test("ZooKeeper gets ticks, rounded up", () => {
    expect(valueOrError(word("10"), ticks)).toBe("10");
    expect(valueOrError(word("20s"), ticks)).toBe("10");
    expect(valueOrError(word("5s"), ticks)).toBe("3");
  });
  test("a number without a unit is rejected if the daemon requires one", () => {
    expect(valueOrError(word("30"), mesos)).toBe(
      "wrong-type: expected a duration such as 30s for `x`, found `30` @ 30",
    );
  });
  test("a quoted duration is rejected", () => {
    expect(valueOrError(quoted("30s"), mesos)).toBe(
      'wrong-type: expected a duration such as 30s for `x`, found `"30s"` @ "30s"',
    );
  });
  test("an unknown unit is rejected", () => {
    expect(valueOrError(word("30parsecs"), mesos)).toContain("wrong-type");
  });
  test("limits are in the option's unit", () => {
    const limited = option({ type: "duration", unit: "s", minimum: 10, maximum: 60 });
    expect(valueOrError(word("2min"), limited)).toBe(
      "out-of-range: `x` is `2min`, but must be between 10s and 60s @ 2min",
    );
    expect(valueOrError(word("1min"), limited)).toBe("60");
  });
});

describe("sizes", () => {
  const size = option({ type: "size", unit: "mesos" });
  test.each([
    ["512MB", "512MB"],
    ["2048MB", "2GB"],
    ["1.5GB", "1536MB"],
    ["1b", "1B"],
  ])("%s is written as %s for Mesos", (written, expected) => {
    expect(valueOrError(word(written), size)).toBe(expected);
  });
  test("a size is converted to the option's unit", () => {
    expect(valueOrError(word("1GB"), option({ type: "size", unit: "MB" }))).toBe("1024");
  });
  test("GiB is rejected, because Mesos doesn't accept it", () => {
    expect(valueOrError(word("8GiB"), size)).toBe(
      "wrong-type: expected a size such as 512MB for `x`, found `8GiB` @ 8GiB",
    );
  });
});

test("the interval of a rate is written in Mesos notation", () => {
  const rate = option({ type: "rate" });
  expect(valueOrError(word("1/10min"), rate)).toBe("1/10mins");
  expect(valueOrError(word("1/soon"), rate)).toContain("wrong-type");
  expect(valueOrError(word("1/0s"), rate)).toContain("wrong-type");
});

test("limits can have their own units", () => {
  const ping = option({ type: "duration", unit: "mesos", minimum: "1secs", maximum: "15mins" });
  expect(valueOrError(word("15min"), ping)).toBe("15mins");
  expect(valueOrError(word("16min"), ping)).toContain("between 1secs and 15mins");
  expect(valueOrError(word("999ms"), ping)).toContain("out-of-range");
  expect(valueOrError(word("0s"), option({ type: "duration", unit: "mesos", above: "0secs" }))).toContain(
    "more than 0secs",
  );
});

test("a duration can't exceed the maximum that Mesos can represent", () => {
  expect(valueOrError(word("15251weeks"), option({ type: "duration", unit: "mesos" }))).toContain("at most 15250weeks");
});

test("a fraction of the daemon's unit is rejected instead of rounded", () => {
  expect(valueOrError(word("1500ms"), option({ type: "duration", unit: "s" }))).toContain("a whole number of seconds");
  expect(valueOrError(word("1.5s"), option({ type: "duration", unit: "ms" }))).toBe("1500");
  expect(valueOrError(word("512KB"), option({ type: "size", unit: "MB" }))).toContain("a whole number of MB");
});
