// The esbuild options for browser bundles. They embed the data in targets/, so nothing is read from disk.
import { join } from "node:path";
import { importSource } from "./targets.mjs";
import { precompiledTemplates } from "./templates.mjs";

const { builtinTargets, commandText } = await importSource("compiler/workspace/builtin-targets.ts");

const targetsInBundle = {
  name: "targets in the bundle",
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]builtin-targets\.ts$/ }, () => ({
      // Browsers need only the template of the cluster page.
      contents: `export const builtinTargets = () => (${JSON.stringify(builtinTargets())});
        export const commandText = () => ${JSON.stringify(commandText("page.hbs"))};`,
    }));
  },
};

/** @type {import("esbuild").BuildOptions} */
export const forBrowsers = {
  absWorkingDir: join(import.meta.dirname, ".."),
  bundle: true,
  platform: "browser",
  format: "esm",
  target: "es2022",
  minify: true,
  legalComments: "none",
  logLevel: "warning",
  alias: { "node:path": "path-browserify" },
  plugins: [targetsInBundle, precompiledTemplates],
};
