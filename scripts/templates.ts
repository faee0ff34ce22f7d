// An esbuild plugin that precompiles the built-in templates. Rendering them then needs only the Handlebars runtime, which loads
// faster than the compiler and doesn't evaluate strings as code, so it also works under a Content-Security-Policy.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "esbuild";
import { precompileTemplate } from "../src/compiler/targets/compile-template.ts";
import { clientTemplate } from "../src/operations/clients/connection-settings.ts";
import { linkTargets } from "../src/compiler/targets/link.ts";
import type { Template } from "../src/compiler/targets/target.ts";
import { builtinTargets } from "../src/compiler/workspace/builtin-targets.ts";

const root = join(import.meta.dirname, "..");

function builtinTemplates(): readonly Template[] {
  const files = ["targets", "src/runtime"]
    .flatMap((parent) =>
      readdirSync(join(root, parent), { recursive: true, encoding: "utf8" }).map((name) => join(parent, name)),
    )
    .filter((name) => name.endsWith(".hbs"))
    .sort()
    .map((name) => ({ name, text: readFileSync(join(root, name), "utf8").replaceAll("\r\n", "\n") }));
  return [...files, ...Array.from(linkTargets(builtinTargets()).clients.values(), clientTemplate)];
}

const entries = builtinTemplates().map(
  (template) => `[${JSON.stringify(template.text)}, () => (${precompileTemplate(template)})]`,
);

/** Templates are looked up by their source, so a user's template never gets the code of a built-in one with the same name. */
const contents = `
  let precompiled;
  export function compileTemplate(template) {
    precompiled ??= new Map([${entries.join(",\n")}]);
    const specification = precompiled.get(template.text);
    if (specification === undefined) return require("./compile-template.ts").compileTemplate(template);
    return require("handlebars/runtime").template(specification());
  }`;

export const precompiledTemplates: Plugin = {
  name: "precompiled templates",
  setup({ initialOptions, onResolve, onLoad }) {
    // Otherwise, Handlebars registers a loader for .hbs files in the process that uses the library.
    initialOptions.define = { ...initialOptions.define, "require.extensions": "undefined" };
    onResolve({ filter: /\/compile-template\.ts$/ }, ({ importer }) =>
      /[\\/]render\.ts$/.test(importer) ? { path: "templates", namespace: "precompiled" } : undefined,
    );
    onLoad({ filter: /./, namespace: "precompiled" }, () => ({
      contents,
      resolveDir: join(root, "src/compiler/targets"),
    }));
  },
};
