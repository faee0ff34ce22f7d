// ZooKeeper URLs are parsed, and each kind of error is reported at its position.
import { describe, expect, test } from "vitest";
import { list, option, quoted, valueOrError, word } from "../../../helpers/datum.ts";

const zk = option({ type: "zk" });

describe("ZooKeeper URLs", () => {
  test.each(["zk://a:2181/mesos", "zk://a:2181,b:2182,c:2183/x/y", "zk://user:p@ss@a:2181/mesos"])(
    "%s is valid",
    (text) => {
      expect(valueOrError(word(text), zk)).toBe(text);
    },
  );
  test("the list of servers can have any length", () => {
    const servers = Array.from({ length: 150_000 }, (_, index) => `z${index}:2181`).join(",");
    expect(valueOrError(quoted(servers), option({ type: "zk-hosts" }))).toBe(servers);
  });
  test("one trailing slash is removed, as in Mesos", () => {
    expect(valueOrError(word("zk://a:2181/mesos/"), zk)).toBe("zk://a:2181/mesos");
  });
  test.each([
    ["http://a:2181/mesos", "zk-malformed", "http://a:2181/mesos"],
    ["10.0.0.1:2181/mesos", "zk-malformed", "10.0.0.1:2181/mesos"],
    ["zk://a/mesos", "zk-malformed", "a"],
    ["zk://a:2181,b/mesos", "zk-malformed", "b"],
    ["zk://a:2181,b:2181,/mesos", "zk-malformed", ","],
    ["zk://a:2181,,b:2181/mesos", "zk-malformed", ","],
    ["zk://a:99999/mesos", "zk-malformed", "99999"],
    ["zk://a:3888/mesos", "zk-malformed", "3888"],
    ["zk://a:5050/mesos", "zk-malformed", "5050"],
    ["zk://a:2181,zk://b:2181/mesos", "zk-malformed", "zk://"],
    ["zk://a:2181/mesos,b:2181/mesos", "zk-malformed", "/mesos,b:2181/mesos"],
    ["zk://a:2181//mesos", "zk-malformed", "//"],
    ["zk://[::1]:2181/mesos", "zk-malformed", "[::1]:2181"],
    ["zk:///mesos", "zk-malformed", "zk:///mesos"],
  ])("%s is rejected at the invalid part", (text, code, at) => {
    const found = valueOrError(word(text), zk);
    expect(found).toMatch(new RegExp(`^${code}: `));
    expect(found.slice(found.lastIndexOf(" @ ") + 3)).toBe(at);
  });
  test("whitespace in a quoted URL is reported", () => {
    expect(valueOrError(quoted("zk://a:2181, b:2181/mesos"), zk)).toMatch(/^zk-malformed: .* @  b:2181$/);
  });
  test("an empty URL is reported as empty", () => {
    expect(valueOrError(quoted(""), zk)).toBe('empty-value: `x` is empty @ ""');
  });
});

test("the hosts for Chronos are a list without a scheme", () => {
  const hosts = option({ type: "zk-hosts" });
  expect(valueOrError(list(quoted("a:2181"), quoted("b:2181")), hosts)).toBe("a:2181,b:2181");
  expect(valueOrError(quoted("a:2181,b:2181"), hosts)).toBe("a:2181,b:2181");
  expect(valueOrError(quoted("zk://a:2181"), hosts)).toContain("zk-malformed");
});

test("a znode path must be absolute, without a trailing slash", () => {
  const path = option({ type: "zk-path" });
  expect(valueOrError(quoted("/chronos/state"), path)).toBe("/chronos/state");
  for (const wrong of ["chronos", "/", "/chronos/", "/a//b"])
    expect(valueOrError(quoted(wrong), path)).toContain("wrong-type");
});

test("an agent accepts the address of a single master", () => {
  const master = option({ type: "master" });
  expect(valueOrError(word("10.0.0.1:5050"), master)).toBe("10.0.0.1:5050");
  expect(valueOrError(word("10.0.0.1"), master)).toContain("zk-malformed");
});

test("an error that several servers share is reported once", () => {
  const zk = option({ name: "zk", type: "zk" });
  expect(valueOrError(quoted("zk://a,b,c/m"), zk)).toContain(
    "`a` has no port, and ZooKeeper clients require one; 2 more have the same problem",
  );
});

test("a list of servers is rejected where a URL is required", () => {
  const hosts = option({ name: "zk_hosts", type: "zk-hosts" });
  expect(valueOrError(quoted("zk://a:2181/x"), hosts)).toContain(
    "expected a list of host:port without `zk://` or a path",
  );
});
