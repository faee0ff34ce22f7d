// Ansible runs the task of each host in its own process, and these share the state of a run.
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { runAsync } from "../helpers/installed.ts";
import { lacks } from "../helpers/needs.ts";
import { executorResult } from "./executor.ts";

const writer = `
import sys
from pathlib import Path
from mesosc_rollout.base.store import FileStore
store = FileStore(Path(sys.argv[1]))
for _ in range(2000):
    store.put("master-state", "value", "view")
    assert store.get("master-state", "value") == "view"`;

test.skipIf(lacks("python3"))("several hosts can write the same key at the same time", async () => {
  const plugins = join(import.meta.dirname, "../../src/runtime/executor");
  const command = [`PYTHONPATH=${plugins}`, "python3", "-B", "-c", writer, temporaryFolder({})];
  const results = await Promise.all([1, 2, 3].map(() => runAsync("env", command)));
  expect(results.map(({ stderr }) => stderr)).toEqual(["", "", ""]);
});

test.skipIf(lacks("python3"))("a run keeps its lock if the controller's host name changes", async () => {
  const script = `
from unittest.mock import patch
from mesosc_rollout.facts.lock import Holder
from mesosc_rollout.base.store import MemoryStore
store = MemoryStore()
first = Holder.of_run(store, 1, "run")
with patch("socket.gethostname", lambda: "renamed"):
    result = Holder.of_run(store, 1, "run") == first`;
  expect(await executorResult(script)).toBe(true);
});
