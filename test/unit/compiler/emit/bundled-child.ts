// Bundles child.ts, so that Node runs it without a loader.
import { buildSync } from "esbuild";
import { join } from "node:path";

/** Returns the path of the bundle. */
export function bundleChild(folder: string): string {
  const outfile = join(folder, "child.mjs");
  const banner = { js: `import { createRequire } from "node:module"; const require = createRequire(import.meta.url);` };
  const entryPoints = [join(import.meta.dirname, "child.ts")];
  // As in scripts/build.ts: its default build can't be bundled.
  const alias = { "jsonc-parser": "jsonc-parser/lib/esm/main.js" };
  buildSync({ entryPoints, alias, bundle: true, platform: "node", format: "esm", outfile, banner, logLevel: "error" });
  return outfile;
}
