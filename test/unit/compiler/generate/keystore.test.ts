// Marathon's keystore script, whose code is in a library.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { sha256 } from "../../../../src/compiler/emit/digest.ts";
import { generateNode } from "../../../../src/compiler/generate/generate.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { inlineLibraries } from "../../../../src/operations/compat/plan/inlined-scripts.ts";

test("the script of 0.5.0 is recognized, so that its replacement doesn't restart Marathon", async () => {
  const text = `cluster c { os = debian12 }
node m1 at 10.0.0.1
ensemble main on m1
masters on m1 { tls = true }
framework marathon on m1 { tls = true  jvm { version = 8 } }`;
  const folder = temporaryFolder({ "cluster.mesos": text });
  await mesosc(["certs"], { folder });
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((path) =>
    statSync(join(folder, path)).isFile(),
  );
  const otherFiles = Object.fromEntries(paths.map((path) => [path, readFileSync(join(folder, path), "utf8")]));
  const { checked } = analysisOf(text, { otherFiles });
  const [node] = checked?.nodes ?? [];
  if (checked === undefined || node === undefined) throw new Error("the cluster file has errors");
  const { files } = inlineLibraries(checked, node, generateNode(checked, node));
  const scripts = files.filter(({ path }) => path.endsWith("keystore.sh"));
  // The digest of the file that mesosc 0.5.0 generates.
  expect(scripts.map(({ content }) => sha256(reveal(content)))).toEqual([
    "9a7f7e3d39262599e90e576fdbf6f71cb100e8ec64b892122fe672f788ec4b6a",
  ]);
});
