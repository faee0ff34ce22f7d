// The library, for cluster files that may omit `os`, `firewall` and the versions. See `withoutStatements` in test-run.ts.
import * as api from "../../src/surfaces/library/api.ts";
import * as browser from "../../src/surfaces/library/browser.ts";
import { currentRun, settingsWithoutStatements } from "./test-run.ts";

function onDisk(input: api.Input): api.Input {
  return { folder: currentRun().folders[0], ...input };
}

export const compile: typeof api.compile = (input, ...rest) => api.compile(onDisk(input), ...rest);
export const snapshot: typeof api.snapshot = (input) => api.snapshot(onDisk(input));
export const snapshotDiff: typeof api.snapshotDiff = (input, saved) => api.snapshotDiff(onDisk(input), saved);

function inMemory(input: api.Input & browser.Files): api.Input & browser.Files {
  return { ...input, files: { "/mesosc.json": settingsWithoutStatements, ...input.files } };
}

export const snapshotInBrowser: typeof browser.snapshot = (input) => browser.snapshot(inMemory(input));
export const exportInBrowser: typeof browser.exportCluster = (input) => browser.exportCluster(inMemory(input));
