// An esbuild plugin that removes needless start-up work from the command line's libraries. No patch changes a result.
import { readFileSync } from "node:fs";

/** @type {readonly { file: RegExp, replacements: readonly (readonly [before: string, after: string])[] }[]} */
const patches = [
  {
    // `child_process` loads Node's network modules. Commander needs it only for external subcommands, and mesosc has none.
    file: /commander.lib.command\.js$/,
    replacements: [["import childProcess from 'node:child_process';", "const childProcess = undefined;"]],
  },
  {
    // Recording a grammar adds and deletes about 100 properties of the parser, which is slow once V8 has optimized its layout.
    file: /chevrotain.lib.src.parse.parser.parser\.js$/,
    replacements: [
      ["toFastProperties(this);", ""],
      ["this.disableRecording();", "this.disableRecording(); toFastProperties(this);"],
    ],
  },
  {
    // The lexer fills a table with this formula's result for 65,536 characters, but a cluster file is mostly ASCII.
    file: /chevrotain.lib.src.scan.lexer\.js$/,
    replacements: [
      ["initCharCodeToOptimizedIndexMap();", ""],
      ["charCodeToOptimizedIdxMap[charCode]", "255 + ~~(charCode / 255)"],
    ],
  },
  {
    // The formatter fills tables of indentation when it is loaded, and mesosc only parses.
    file: /jsonc-parser.lib.esm.main\.js$/,
    replacements: [
      ["import * as formatter from './impl/format';", ""],
      ["import * as edit from './impl/edit';", ""],
    ],
  },
  {
    // Only a cluster file with a glob needs fast-glob's 70 modules. An `import` can't be both deferred and synchronous.
    file: /src.compiler.workspace.glob\.ts$/,
    replacements: [
      [`import fastGlob from "fast-glob";`, ""],
      ["fastGlob.sync(", 'require("fast-glob").sync('],
    ],
  },
];

/** @type {import("esbuild").Plugin} */
export const libraryPatches = {
  name: "library patches",
  setup({ onLoad }) {
    for (const { file, replacements } of patches) {
      onLoad({ filter: file }, ({ path }) => {
        let contents = readFileSync(path, "utf8");
        for (const [before, after] of replacements) {
          if (!contents.includes(before)) throw new Error(`${path} lacks \`${before}\`: update or delete its patch`);
          contents = contents.replace(before, after);
        }
        return { contents, loader: "default" };
      });
    }
  },
};
