// An independent zip reader accepts the package of the VS Code extension.
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageExtension } from "../../../editors/vscode/package.mjs";
import { temporaryFolder } from "../../helpers/folder.ts";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";

const bytes = await packageExtension();

test.skipIf(lacks("python3"))("the package is a valid zip archive", () => {
  const folder = temporaryFolder({ "mesosc.vsix": bytes });
  const { stdout, status } = run("python3", ["-m", "zipfile", "-t", join(folder, "mesosc.vsix")]);
  expect([status, stdout.trim()]).toEqual([0, "Done testing"]);
});
