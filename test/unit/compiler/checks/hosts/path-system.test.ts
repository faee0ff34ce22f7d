// System directories that are used for service data.
import { expect, test } from "vitest";
import { messages, testMarks } from "../../../../helpers/findings.ts";

test("ZooKeeper's and the masters' directories are reported in any spelling", () => {
  const text = `ensemble main on m[1..3] { dataDir = "/srv/"  dataLogDir = "/var//lib" }
masters on m[1..3] { work_dir = "/" }
`;
  expect(messages("path-system", text)).toEqual([
    "dataDir of ensemble main is a system directory: /srv",
    "dataLogDir of ensemble main is a system directory: /var/lib",
    "work_dir of masters is a system directory: /",
  ]);
});

testMarks("path-system", {
  "only on some nodes": `
masters on m[1..3] { on m2 { work_dir = "/tmp" } }
                                        ^^^^^^ system directory`,
  "paths that are not directories of the service are ignored": `masters on m[1..3] { webui_dir = "/usr" }`,
});
