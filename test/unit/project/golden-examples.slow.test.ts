// Runs the manual's golden test with node:test and with Vitest, in a project that depends on the build in dist/.
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { snapshot, snapshotDiff } from "../../../src/surfaces/library/browser.ts";
import { runInBash } from "../../helpers/console.ts";
import { followPage } from "../../helpers/doc-pages.ts";
import { temporaryFolder } from "../../helpers/folder.ts";

const root = join(import.meta.dirname, "../../..");
const [page = ""] = readFileSync(join(root, "docs/testing.md"), "utf8").split("## Enforce a policy");

test.each(["node --test", "npx vitest"])(
  "the test for `%s` passes, and fails with the diff of --check",
  async (start) => {
    const folder = temporaryFolder();
    mkdirSync(join(folder, "node_modules"));
    symlinkSync(root, join(folder, "node_modules/mesosc"));
    symlinkSync(join(root, "node_modules/vitest"), join(folder, "node_modules/vitest"));
    const runner = start === "npx vitest" ? '"vitest"' : '"node:test"';
    await followPage(page.replace('from "node:test"', `from ${runner}`), { folder });
    const [command = ""] = new RegExp(`(?<=\`)${start} [^\`]+`).exec(page) ?? [];
    const local = command.replace("npx vitest", "node node_modules/vitest/vitest.mjs");
    const runTest = (): Promise<string> => runInBash(`${local}; echo "exit $?"`, { folder });
    expect(await runTest()).toMatch(/(?:pass 1|1 passed)[^]*exit 0\n$/);

    const change = "sed -i 's/maxClientCnxns = 100/maxClientCnxns = 200/' cluster.mesos";
    const printed = await runInBash(`${change}; mesosc compile -o cluster.snap --check 2>messages`, { folder });
    expect(printed).toMatch(/^zk3: .*\n@@.*\n- maxClientCnxns=100\n\+ maxClientCnxns=200\n$/);
    const failure = await runTest();
    expect(failure.replaceAll(/^ +/gm, "")).toContain(printed);
    expect(failure).toMatch(/exit 1\n$/);
  },
  120_000,
);

test("the library accepts Windows line endings, and rejects a file that was read without an encoding", async () => {
  const input = {
    source: { text: "cluster c { os = debian12  firewall = none }\nnode z at 10.0.0.1\nensemble main on z" },
  };
  const saved = await snapshot(input);
  expect(await snapshotDiff(input, saved.replaceAll("\n", "\r\n"))).toBe("");
  await expect(snapshotDiff(input, Buffer.from(saved) as never)).rejects.toThrow("must be a string");
});
