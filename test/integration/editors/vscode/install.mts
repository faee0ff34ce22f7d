// Installs VS Code for its tests: `npm run vscode`. Needs only the npm registry, and no compiler.
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";

const own = import.meta.dirname;
const installed = join(own, "../../../../node_modules/.cache/vscode");

mkdirSync(installed, { recursive: true });
for (const name of ["package.json", "package-lock.json"]) copyFileSync(join(own, name), join(installed, name));
// Install scripts would download from GitHub, or compile native code.
execFileSync("npm", ["ci", "--ignore-scripts", "--no-audit", "--no-fund"], { cwd: installed, stdio: "inherit" });
// The browser loads packages from here.
symlinkSync("../../..", join(installed, "node_modules/code-server/lib/vscode/node_modules"));
