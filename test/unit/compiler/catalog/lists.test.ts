// Lists, ranges, weights and whitelists are written in the daemon's syntax.
import { expect, test } from "vitest";
import { list, map, option, quoted, valueOrError, word } from "../../../helpers/datum.ts";

test("a list is joined with the daemon's separator", () => {
  expect(valueOrError(list(word("a"), quoted("b c")), option({ type: "list" }))).toBe("a,b c");
  expect(valueOrError(list(word("a"), word("b")), option({ type: "list", separator: ":" }))).toBe("a:b");
  expect(valueOrError(quoted("a,b"), option({ type: "list" }))).toBe("a,b");
  expect(valueOrError(list(), option({ type: "list" }))).toContain("empty-value");
  expect(valueOrError(list(quoted("a,b")), option({ type: "list" }))).toContain("items without `,`");
});

test("a string is split at separators, and its items are trimmed", () => {
  expect(valueOrError(quoted("docker, mesos"), option({ type: "list" }))).toBe("docker,mesos");
  expect(valueOrError(quoted("a b"), option({ type: "list", separator: " " }))).toBe("a b");
  expect(valueOrError(quoted("docker,,mesos"), option({ type: "list" }))).toContain("empty-value");
});

test("items must be unique, and valid for the version", () => {
  const isolation = option({
    type: "list",
    unique: true,
    words: [{ name: "cgroups/cpu" }, { name: "cgroups/pids", since: "1.2.0" }],
  });
  expect(valueOrError(list(word("cgroups/cpu")), isolation)).toBe("cgroups/cpu");
  expect(valueOrError(list(word("cgroups/cpu"), word("cgroups/cpu")), isolation)).toContain("duplicate-value");
  expect(valueOrError(list(word("cgroups/pids")), isolation)).toContain("not-in-enum");
  expect(valueOrError(list(word("com_example_Isolator")), { ...isolation, modules: true })).toBe(
    "com_example_Isolator",
  );
});

test("items and strings must match the format in the option data", () => {
  const roles = option({ type: "list", pattern: "^[^/]+$", expects: "a role without slashes" });
  expect(valueOrError(list(word("eng/web")), roles)).toContain("a role without slashes");
  expect(
    valueOrError(quoted("0xzz"), option({ type: "string", pattern: "^0x[0-9a-f]{1,4}$", expects: "hex" })),
  ).toContain("hex");
  expect(
    valueOrError(word("3"), option({ type: "integer", pattern: "^(?:1|2|4)$", expects: "a power of two" })),
  ).toContain("a power of two");
});

test("ranges are written as Mesos reads them", () => {
  const ranges = option({ type: "ranges" });
  expect(valueOrError(list(word("10..20"), word("30..40")), ranges)).toBe("[10-20, 30-40]");
  expect(valueOrError(word("10..20"), ranges)).toBe("[10-20]");
  expect(valueOrError(quoted("[10-20, 30-40]"), ranges)).toBe("[10-20, 30-40]");
  expect(valueOrError(word("20..10"), ranges)).toContain("wrong-type");
  expect(valueOrError(list(), ranges)).toContain("empty-value");
});

test("weights map roles to positive numbers", () => {
  const weights = option({ type: "weights" });
  expect(valueOrError(map({ web: word("2"), batch: word("0.5") }), weights)).toBe("web=2,batch=0.5");
  expect(valueOrError(quoted("web=2, batch=0.5"), weights)).toBe("web=2,batch=0.5");
  expect(valueOrError(map({ web: word("0") }), weights)).toContain("out-of-range");
  expect(valueOrError(quoted("web=2=3"), weights)).toContain("wrong-type");
  expect(valueOrError(quoted("web=1,web=2"), weights)).toContain("duplicate-value");
});

test("a whitelist is a list of hosts or a path, and `*` is only accepted where it is the default", () => {
  const whitelist = option({ type: "whitelist" });
  expect(valueOrError(list(word("a1"), word("a2")), whitelist)).toBe("a1\na2\n");
  expect(valueOrError(quoted("/etc/mesos/whitelist"), whitelist)).toBe("/etc/mesos/whitelist");
  expect(valueOrError(quoted("*"), whitelist)).toContain("omit the setting to allow all agents");
  expect(valueOrError(quoted("*"), option({ type: "whitelist", default: [{ value: "*" }] }))).toBe("*");
});
