// The library, for cluster files that omit required settings such as `os`. See statements.ts.
import * as api from "../../src/surfaces/library/api.ts";
import * as browser from "../../src/surfaces/library/browser.ts";
import { statedFiles } from "./statements.ts";

function stated<Input extends api.Input & browser.Files>(input: Input): Input {
  const { source, files = {} } = input;
  if ("file" in source) return { ...input, files: statedFiles(files) };
  const { "-.mesos": text = "", ...others } = statedFiles({ ...files, "-.mesos": source.text });
  return { ...input, source: { text }, files: others };
}

export const compile: typeof api.compile = (input, ...rest) => api.compile(stated(input), ...rest);
export const snapshot: typeof api.snapshot = (input) => api.snapshot(stated(input));
export const snapshotDiff: typeof api.snapshotDiff = (input, saved) => api.snapshotDiff(stated(input), saved);
export const snapshotInBrowser: typeof browser.snapshot = (input) => browser.snapshot(stated(input));
export const exportInBrowser: typeof browser.exportCluster = (input) => browser.exportCluster(stated(input));
