// Tests that compiling and then importing a cluster preserves its meaning. See also system/corpus.slow.test.ts.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { analysisOf } from "../../../helpers/analyze.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { importAgain } from "../../../helpers/import-again.ts";
import { validCluster } from "../../../helpers/valid-cluster.ts";

test("generated clusters, with values that are hard to quote", async () => {
  await fc.assert(
    fc.property(validCluster(), async (source) => {
      const { checked } = analysisOf(source);
      // A few values are rejected, such as a name that starts with `-`.
      fc.pre(checked !== undefined);
      const { comparison, text } = await importAgain(checked);
      const different = comparison?.flatMap(({ service, differences }) =>
        differences.map((each) => ({ service, ...each })),
      );
      expect(different, text).toEqual([]);
    }),
    runs(200),
  );
});

test("generated files aren't reported as not imported", async () => {
  const { checked } = analysisOf(`
    cluster c { os = debian12 }
    node m[1..2] at 10.0.0.[1..2]
    ensemble one on m1
    ensemble two on m2 { log_dir = "/srv/log" }
  `);
  if (checked === undefined) throw new Error("not a valid cluster");
  expect((await importAgain(checked)).skipped).toEqual([]);
});

test("options from a JSON file and from variables without a common prefix, and no variable of a start script", async () => {
  const { checked } = analysisOf(`
    cluster c { os = debian12 }
    node m[1..2] at 10.0.0.[1..2]
    ensemble one on m1 { packaging = container }
    ensemble two on m2 { packaging = confluent  version = 3.8.4  jute.maxbuffer = 4MB }
    masters on m1 { zk = one/mesos }
    framework mesos-dns on m1 { resolvers = ["10.0.0.53"]  ttl = 30 }
    framework m3s on m1 { MESOS_MASTER = "leader.mesos:5050"  K3S_TOKEN = unset  DS_MYSQL_PASSWORD = unset }
  `);
  if (checked === undefined) throw new Error("not a valid cluster");
  const { text } = await importAgain(checked);
  expect(text.slice(text.indexOf("ensemble"))).toMatchInlineSnapshot(`
    "ensemble main on m1 { packaging = container }

    ensemble ensemble2 on m2 {
      version        = 3.8.4
      packaging      = confluent
      jute.maxbuffer = 4194304
    }

    masters on m1 { zk = main/mesos }

    framework m3s on m1 {
      # TODO: tasks run as root; set \`FRAMEWORK_USER = nobody\` if they need no privileges
      FRAMEWORK_USER    = root
      MESOS_MASTER      = "leader.mesos:5050"
      # TODO: the default password is public; change it, and set \`DS_MYSQL_PASSWORD\` to a secret
      DS_MYSQL_PASSWORD = unset
      # TODO: the default token is public; rotate it, and set \`K3S_TOKEN\` to a secret
      K3S_TOKEN         = unset
    }

    framework mesos-dns on m1 {
      zk        = main/mesos
      ttl       = 30
      resolvers = """["10.0.0.53"]"""
    }
    "
  `);
});
