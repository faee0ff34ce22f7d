// The version that is assumed if no file states one.
import { expect, test } from "vitest";
import { layoutsOf } from "../../../../src/readers/hosts/layouts/layouts.ts";
import type { ImportedDaemon } from "../../../../src/readers/import/nodes/imported-node.ts";
import { plausibleVersions } from "../../../../src/readers/import/nodes/likely-version.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";

const target = linkedBuiltinTargets().daemons.get("zookeeper") ?? expect.unreachable();
const { layout } =
  layoutsOf(target, target.defaultRelease).find(({ packaging }) => packaging === "tarball") ?? expect.unreachable();

function versionsOf(...images: readonly string[]): readonly string[] {
  const daemons = images.map((image) => ({ target, layout, options: new Map(), container: { image } }));
  return plausibleVersions(daemons as unknown as readonly ImportedDaemon[]);
}

test("every image limits the versions, in any order, even if the images have the same layout", () => {
  const bundled = versionsOf("confluentinc/cp-zookeeper");
  expect(bundled).not.toEqual(versionsOf("zookeeper"));
  expect(versionsOf("confluentinc/cp-zookeeper", "zookeeper")).toEqual(bundled);
  expect(versionsOf("zookeeper", "confluentinc/cp-zookeeper")).toEqual(bundled);
});
