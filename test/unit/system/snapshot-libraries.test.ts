// A change to mesosc's own scripts doesn't change the snapshots of its users.
import { expect, test } from "vitest";
import { printSnapshot } from "../../../src/compiler/emit/snapshot.ts";
import { generate } from "../../../src/compiler/generate/generate.ts";
import { linkTargets } from "../../../src/compiler/targets/link.ts";
import type { RawTargets } from "../../../src/compiler/targets/target-files.ts";
import { builtinTargets } from "../../../src/compiler/workspace/builtin-targets.ts";
import { mask } from "../../../src/support/secret.ts";
import { analysisOf } from "../../helpers/analyze.ts";

const cluster = `cluster c { os = debian12  init = sysv }
node m[1..3] at 10.0.0.[1..3]
node a1 at 10.0.1.1
ensemble main on m* { backup { to = "/backup" } }
masters on m*
agents on a1
`;

function compiled(raw: RawTargets): { readonly snapshot: string; readonly files: ReadonlyMap<string, string> } {
  const { checked } = analysisOf(cluster, { targets: linkTargets(raw) });
  if (checked === undefined) throw new Error("the cluster has errors");
  const trees = generate(checked);
  const files = [...trees.nodes()].flatMap((node) => node.files);
  return { snapshot: printSnapshot(trees), files: new Map(files.map(({ path, content }) => [path, mask(content)])) };
}

test("changed libraries change the nodes' files, but not the snapshot", () => {
  const raw = builtinTargets();
  const before = compiled(raw);
  const after = compiled({
    ...raw,
    guard: { ...raw.guard, code: `${raw.guard.code}# changed\n` },
    backup: { ...raw.backup, code: `${raw.backup.code}# changed\n` },
  });
  expect(after.files).not.toEqual(before.files);
  expect(after.snapshot).toBe(before.snapshot);
});

test("the guard, the backup code and the SysV supervisor are listed without their content", () => {
  expect(compiled(builtinTargets()).snapshot.match(/(?<=^library \/etc\/mesosc\/lib\/)[\w-]+(?=.*\n(?! ))/gm)).toEqual(
    expect.arrayContaining(["start-guard", "backup", "sysv"]),
  );
});
