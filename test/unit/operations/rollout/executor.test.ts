import { chmodSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { CliContext } from "../../../../src/compiler/cli-context.ts";
import { findPrerequisites } from "../../../../src/operations/rollout/executor.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";

test("finds Python 3.15 by its own name if python3 is too old", () => {
  const programs = {
    ssh: "",
    python3: "#!/bin/sh\necho Python 3.14.8\n",
    "python3.15": "#!/bin/sh\necho Python 3.15.1\n",
  };
  const folder = temporaryFolder(programs);
  for (const name of Object.keys(programs)) chmodSync(join(folder, name), 0o755);
  const cli = { folder, environment: { PATH: folder } } as Partial<CliContext> as CliContext;
  expect(findPrerequisites(cli)).toBe(join(folder, "python3.15"));
});
