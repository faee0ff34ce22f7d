// Writes generated files in the two plain output formats.
import { tarOutput } from "../../src/compiler/emit/tar.ts";
import { treeOutput } from "../../src/compiler/emit/tree.ts";
import type { WriteOptions } from "../../src/compiler/emit/write-outcome.ts";
import { writeOutput } from "../../src/compiler/emit/write.ts";
import type { ClusterTrees } from "../../src/compiler/generate/tree.ts";

export const writeTree = (trees: ClusterTrees, directory: string, options: WriteOptions) =>
  writeOutput(treeOutput(trees), directory, options);

export const writeTars = (trees: ClusterTrees, directory: string, options: WriteOptions) =>
  writeOutput(tarOutput(trees), directory, options);
