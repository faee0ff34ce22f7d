// Strings are rejected if they are invalid for the option's type.
import { expect, test } from "vitest";
import { list, option, quoted, secret, valueOrError, word } from "../../../helpers/datum.ts";

test("a path must be absolute and free of traversal", () => {
  const path = option({ type: "path" });
  expect(valueOrError(quoted("/var/lib/mesos"), path)).toBe("/var/lib/mesos");
  expect(valueOrError(quoted("file:///etc/x"), path)).toContain("wrong-type: expected an absolute path, not a URL");
  expect(valueOrError(quoted("file:///etc/x"), option({ type: "path", pattern: "^[^=]*$" }))).toContain("not a URL");
  expect(valueOrError(quoted("file:///etc/x"), option({ type: "path", takesFileUrl: true }))).toBe("file:///etc/x");
  expect(valueOrError(quoted("file:///etc/x"), option({ type: "path", pattern: "^file:/" }))).toBe("file:///etc/x");
  for (const wrong of ["var/lib", "/var/../etc", "/var/..", "/var/..\\etc", "/var\\..", "/a\nb"])
    expect(valueOrError(quoted(wrong), path)).toContain("wrong-type");
});

test("a host name can't contain a scheme, a port or a space", () => {
  const host = option({ type: "host" });
  for (const right of ["m1.example.com", "10.0.0.1", "2001:db8::1"])
    expect(valueOrError(quoted(right), host)).toBe(right);
  for (const wrong of ["http://m1", "m1:5050", "m 1"])
    expect(valueOrError(quoted(wrong), host)).toContain("wrong-type");
});

test("a publicly announced value can't be a secret", () => {
  for (const facts of [{ type: "host" }, { name: "ip", type: "ip" }] as const)
    expect(valueOrError(secret("10.0.0.1"), option(facts))).toContain("wrong-type");
  expect(valueOrError(secret("http://user:word@m1"), option({ type: "url" }))).toBe("http://user:word@m1");
});

test("an invalid enum value gets the closest match as a suggestion", () => {
  const registry = option({ type: "string", values: ["in_memory", "replicated_log"] });
  expect(valueOrError(word("replicated_log"), registry)).toBe("replicated_log");
  expect(valueOrError(word("replicated_lag"), registry)).toBe(
    "not-in-enum: invalid value for `x`: `replicated_lag` @ replicated_lag",
  );
});

test("a percentage must be between 0 and 100", () => {
  const percentage = option({ type: "percentage" });
  expect(valueOrError(word("50%"), percentage)).toBe("50%");
  expect(valueOrError(word("50"), percentage)).toBe("50%");
  expect(valueOrError(word("101%"), percentage)).toContain("out-of-range");
});

test("an address must belong to the option's address family", () => {
  expect(valueOrError(word("::1"), option({ type: "ipv6" }))).toBe("::1");
  expect(valueOrError(word("10.0.0.1"), option({ type: "ipv6" }))).toContain("wrong-type");
  expect(valueOrError(word("10.0.0.1"), option({ type: "ipv4" }))).toBe("10.0.0.1");
  expect(valueOrError(word("::1"), option({ type: "ipv4" }))).toContain("wrong-type");
  expect(valueOrError(word("300.1.1.1"), option({ type: "ip" }))).toContain("wrong-type");
});

test("lists and control characters are rejected, and errors never show a secret", () => {
  expect(valueOrError(list(word("a")), option({ type: "string" }))).toBe(
    "wrong-type: expected a string for `x`, found a list @ []",
  );
  expect(valueOrError(secret("s3cret"), option({ type: "port" }))).toBe(
    "wrong-type: expected a port number for `x`, found a secret @ secret",
  );
  for (const wrong of ["a\0b", "a\u001bb", "a\u{ffff}b", "\ud800"]) {
    expect(valueOrError(quoted(wrong), option({ type: "string" }))).toContain("a string without control characters");
  }
});

test("a path with `..` gets a specific message", () => {
  const path = option({ type: "path" });
  expect(valueOrError(quoted("/a/../b"), path)).toContain("expected an absolute path without `.` and `..`");
  expect(valueOrError(quoted("a/b"), path)).toContain("expected an absolute path");
});
