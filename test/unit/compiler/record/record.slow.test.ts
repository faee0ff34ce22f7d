// A node's generated files match its record. See also system/corpus.slow.test.ts.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { analysisOf } from "../../../helpers/analyze.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { hasInvisibleValue, validCluster } from "../../../helpers/valid-cluster.ts";
import { differences } from "./read-back.ts";

test("generated clusters with values that are hard to quote match their records", async () => {
  await fc.assert(
    fc.property(validCluster(), (source) => {
      fc.pre(!hasInvisibleValue(source));
      const { checked } = analysisOf(source);
      if (checked === undefined) throw new Error("not a valid cluster");
      expect(differences(checked), source).toEqual([]);
    }),
    runs(200),
  );
});

test("a file that the cluster file references by path isn't a change if it exists on the host", () => {
  const { checked } = analysisOf(`cluster c
node m1 at 10.0.0.1
ensemble main on m1  # mesosc: allow ensemble-single a test
masters on m1 { environment { LIBPROCESS_SSL_CA_FILE = "/etc/hosts" } }  # mesosc: allow masters-single a test`);
  if (checked === undefined) throw new Error("the cluster has errors");
  const hosts = { kind: "file", path: "/etc/hosts", content: "127.0.0.1 localhost\n" } as const;
  expect(differences(checked, [hosts])).toEqual([]);
});
