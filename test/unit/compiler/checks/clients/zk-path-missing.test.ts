// ZooKeeper URLs without a path.
import { expect, test } from "vitest";
import { help, messages, testFixes, testMarks } from "../../../../helpers/findings.ts";

const zk = "zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181";
const masters = (url: string): string => `masters on m[1..3] { zk = ${url} }`;

testMarks("zk-path-missing", {
  "a URL with a path": masters(`${zk}/mesos/prod`),
  "the server list of Chronos": 'framework chronos on m1 { zk_hosts = "10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181" }',
  "the suggested path of a framework is its name": `
framework marathon as batch on m[1..2] { zk = ${zk} }
                                              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ missing path, such as /batch`,
});

test("URLs derived from one without a path are not reported", () => {
  expect(messages("zk-path-missing", `${masters(zk)}\nagents on a1\nframework marathon on m[1..2]`)).toHaveLength(1);
});

test("agents need the path of the masters", () => {
  const text = `${masters("main/prod")}\nagents on a1 { master = ${zk} }`;
  expect(help("zk-path-missing", text)).toContain("add /prod after the last server");
  expect(messages("zk-mismatch", text)).toEqual([]);
});

testFixes("zk-path-missing", {
  "the fix adds a path": [masters(zk), masters(`${zk}/mesos`)],
  "the fix completes a slash": [masters(`${zk}/`), masters(`${zk}/mesos`)],
  "the fix adds a path in quotes": [masters(`"${zk}"`), masters(`"${zk}/mesos"`)],
});
