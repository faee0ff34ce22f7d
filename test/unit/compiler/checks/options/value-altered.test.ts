// Values that start scripts alter.
import { expect, test } from "vitest";
import { messages, testMarks } from "../../../../helpers/findings.ts";

const marathon = (release: string, value: string, more = ""): string =>
  `cluster c { versions { mesos = 1.5.0  marathon = ${release} } }
framework marathon on m[1..2] { framework_name = ${value}  ${more} }`;

testMarks("value-altered", {
  "a newline at the end of a file that the wrapper reads with $(cat)": `
masters on m[1..3] { cluster = "a\\n" }
                               ^^^^^ remove the whitespace at the end`,
  "arguments in the service definition are not affected": marathon("1.5.5", '"a"', "killsPerBatch = 5"),
});

test("other newlines are kept", () => {
  const program = (block: string): string => `masters on m[1..3] ${block}\n`;
  expect(messages("value-altered", program('{ cluster = "a\\nb" }'))).toEqual([]);
  expect(messages("value-altered", program('{ packaging = tarball  cluster = "a\\nb" }'))).toEqual([]);
});

test.each([
  ["1.3.6", '"a b = *"', "", 0],
  ["1.3.6", '"a\\n"', "", 1],
  ["1.3.6", '"a b = *"', "packaging = tarball", 0],
  // This start script splits values from the environment, which is how secrets are passed.
  ["1.3.6", '"a"', 'packaging = tarball  http_credentials = "u:p w"', 1],
  ["1.4.13", '"a"', 'packaging = tarball  http_credentials = "u:p=w"', 1],
  ["1.5.5", '"a b"', "", 1],
  ["1.5.5", '"a*"', "packaging = tarball", 1],
  ["1.5.5", '"a=b"', "", 1],
  ["1.5.9", '"a=b"', "", 0],
  ["1.5.9", '"a b"', "", 1],
  ["1.5.10", '"a b = *"', "", 0],
  ["1.6.322", '"a=b"', "", 1],
  ["1.6.496", '"a=b"', "", 0],
  ["1.6.496", '"a?"', "", 1],
  ["1.6.535", '"a b = *"', "", 0],
  ["1.11.24", '"a b = *"', "packaging = tarball", 0],
  ["1.4.13", '"--x"', "", 1],
  ["1.4.13", '"a --x"', "", 0],
  ["1.4.13", '"a --master b"', "", 1],
  ["1.11.24", '"--x"', "", 1],
  ["1.11.24", '"-.x"', "", 1],
  ["1.11.24", '"-5"', "", 0],
  ["1.11.24", '"a --master b"', "", 0],
])("Marathon %s with %s %s", (release, value, more, count) => {
  expect(messages("value-altered", marathon(release, value, more))).toHaveLength(count);
});

test("a value on several nodes is reported once", () => {
  expect(messages("value-altered", marathon("1.5.5", '"a b"'))).toEqual([
    "Marathon 1.5.5 (mesosphere) would get a different value for `framework_name`: the value is split at whitespace, and `*`, `?` and `[` expand to file names",
  ]);
});

test("ZooKeeper trims whitespace, and system properties are split at spaces", () => {
  const found = (block: string): string[] => messages("value-altered", `ensemble main on m[1..3] ${block}\n`);
  expect(found('{ dataDir = "/srv/a b" }')).toEqual([]);
  expect(found('{ superUser = " a" }')).toHaveLength(1);
  expect(found('{ server.realm = "A B" }')).toHaveLength(1);
});

test("values that the Chronos start script reads as its own options are reported", () => {
  const chronos = (setting: string): string[] => messages("value-altered", `framework chronos on m1 { ${setting} }\n`);
  expect(chronos('cluster_name = "a --master b"')).toHaveLength(1);
  expect(chronos('mesos_framework_name = "--no-logger"')).toHaveLength(1);
  expect(chronos('cluster_name = "a - b"')).toEqual([]);
});

test("Mesos replaces a file:// URL with the content of the file", () => {
  const program = (setting: string): string => `masters on m[1..3] { ${setting} }\n`;
  expect(messages("value-altered", program('cluster = "file:///etc/hostname"'))).toHaveLength(1);
  // This option is meant to be read from the file.
  expect(messages("value-altered", program('acls = "file:///etc/mesos/acls.json"'))).toEqual([]);
});
