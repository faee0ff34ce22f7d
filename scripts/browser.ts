// The esbuild options for browser bundles. They embed the data in targets/, so nothing is read from disk.
import { join } from "node:path";
import type { BuildOptions, Plugin } from "esbuild";
import { builtinTargets, commandText } from "../src/compiler/workspace/builtin-targets.ts";
import { precompiledTemplates } from "./templates.ts";

const targetsInBundle: Plugin = {
  name: "targets in the bundle",
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]builtin-targets\.ts$/ }, () => ({
      // Browsers need only the template of the cluster page.
      contents: `export const builtinTargets = () => (${JSON.stringify(builtinTargets())});
        export const commandText = () => ${JSON.stringify(commandText("page.hbs"))};`,
    }));
  },
};

export const forBrowsers: BuildOptions = {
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
