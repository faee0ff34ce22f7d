// An analysis reuses the syntax trees of unchanged files, and nothing else.
import { expect, test } from "vitest";
import type { FoundFile } from "../../../src/compiler/link/includes.ts";
import { analyze, type Analysis } from "../../../src/compiler/analysis.ts";
import { linkedBuiltinTargets } from "../../../src/compiler/workspace/workspace.ts";

const file = (name: string, text: string): FoundFile => ({ identity: name, source: { uri: name, name, text } });

function analyse(main: FoundFile, ...included: readonly FoundFile[]): Analysis {
  return analyze({
    main,
    find: () => included,
    host: { secret: () => undefined, file: () => undefined, definitions: new Map() },
    targets: linkedBuiltinTargets(),
    targetDiagnostics: [],
  });
}

const main = file(
  "cluster.mesos",
  `cluster c { os = debian12  firewall = none  versions { mesos = 1.11.0-0.9.0 } }
include "nodes.mesos"
ensemble main on m[1..3] { packaging = tarball  version = 3.9.7 }
masters on m[1..3]
`,
);

test("an unchanged file keeps its syntax when another one is edited", () => {
  const first = analyse(main, file("nodes.mesos", "node m[1..3] at 10.0.0.[1..3]\n"));
  const second = analyse(main, file("nodes.mesos", "node m[1..2] at 10.0.0.[1..2]\n"));
  expect(first.checked).toBeDefined();
  expect(second.files[0]).toBe(first.files[0]);
  expect(second.diagnostics.map(({ code }) => code.code)).toContain("unknown-name");
});
