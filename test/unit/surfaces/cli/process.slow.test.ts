import { spawnSync } from "node:child_process";
import { chmodSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { backupArchive } from "../../../helpers/backup-archive.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";
import { invalidCluster, currentCluster } from "./cluster-files.ts";

const bundle = join(import.meta.dirname, "../../../../dist/mesosc.js");
if (!existsSync(bundle)) throw new Error("mesosc is not built: run `npm run build`");

function run(
  words: readonly string[],
  folder: string,
  more: { readonly input?: string; readonly environment?: Record<string, string> } = {},
) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [bundle, ...words], {
    cwd: folder,
    encoding: "utf8",
    input: more.input,
    env: { ...process.env, ...more.environment },
  });
  return { status, stdout, stderr };
}

/** Runs mesosc in a terminal, which `script` provides. */
function runInTerminal(words: string, folder: string, environment: Record<string, string> = {}, input = ""): string {
  const command = `"${process.execPath}" "${bundle}" ${words}`;
  return spawnSync("script", ["-qec", command, "/dev/null"], {
    cwd: folder,
    encoding: "utf8",
    input,
    env: { ...process.env, NO_COLOR: "", TERM: "xterm", ...environment },
  }).stdout;
}

test("a check with errors has the right exit code and streams", () => {
  const { status, stdout, stderr } = run(["check", "c.mesos"], temporaryFolder({ "c.mesos": invalidCluster }));
  expect({ status, stderr }).toEqual({ status: 1, stderr: "" });
  expect(stdout).toContain("quorum-wrong");
});

test("a usage error has the right exit code and streams", () => {
  expect(run(["check", "none.mesos"], temporaryFolder())).toEqual({
    status: 2,
    stdout: "",
    stderr: "mesosc: none.mesos: no such file or directory\n",
  });
});

test("standard input is read to its end", () => {
  const { status, stderr } = run(["check", "-"], temporaryFolder(), {
    input: `${currentCluster}# ${"x".repeat(1_000_000)}\n`,
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: "no problems found\n" });
});

test("a closed pipe is not an error", () => {
  const folder = temporaryFolder({
    "c.mesos": `${currentCluster}${Array.from({ length: 3000 }, (_, index) => `group g${index} = nobody${index}\n`).join("")}`,
  });
  const { stdout, stderr } = spawnSync(
    "bash",
    ["-c", `"$0" "$1" check c.mesos | head -n 1; echo "\${PIPESTATUS[0]}"`, process.execPath, bundle],
    { cwd: folder, encoding: "utf8" },
  );
  expect(stderr).toBe("");
  expect(stdout).toMatch(/^(error|warning)\[.*\n1\n$/);
});

test.skipIf(lacks("util-linux"))("colors appear only on a terminal, and NO_COLOR is respected", () => {
  const folder = temporaryFolder({ "c.mesos": invalidCluster });
  expect(runInTerminal("check c.mesos", folder)).toContain("\u001b[1;31merror");
  expect(runInTerminal("check c.mesos", folder, { NO_COLOR: "1" })).not.toContain("\u001b");
  expect(run(["check", "c.mesos"], folder).stdout).not.toContain("\u001b");
});

test("an internal error is reported as a bug, with a stack trace on request", () => {
  const bug = (environment: Record<string, string>) =>
    spawnSync(
      "bash",
      [
        "-c",
        `"$0" -e 'Object.defineProperty(process, "cwd", { value: () => 1 }); process.argv.splice(1, 0); require(process.argv[1])' "$1" check x.mesos`,
        process.execPath,
        bundle,
      ],
      {
        encoding: "utf8",
        env: { ...process.env, ...environment },
      },
    );
  const { status, stderr } = bug({});
  expect(status).toBe(2);
  expect(stderr).toMatch(/^mesosc: internal error: .*\n  This is a bug in mesosc \d/);
  expect(stderr).not.toMatch(/^ +at /m);
  expect(bug({ MESOSC_DEBUG: "1" }).stderr).toMatch(/^ +at /m);
});

test("mesosc runs through a symbolic link, as npm installs it", () => {
  const folder = temporaryFolder({ "c.mesos": currentCluster });
  const { status } = spawnSync("bash", ["-c", `ln -s "$0" mesosc && ./mesosc check c.mesos`, bundle], { cwd: folder });
  expect(status).toBe(0);
});

// esbuild escapes strings, but not regular expressions and tagged templates, which need an escape such as \u2026.
test("the bundle is ASCII, which the launcher relies on", () => {
  const text = readFileSync(join(import.meta.dirname, "../../../../dist/program.cjs"), "utf8");
  expect([...text.matchAll(/[^\0-\x7f]/g)].map(({ index }) => text.slice(index - 40, index + 40))).toEqual([]);
});

test.skipIf(lacks("util-linux")).each([
  ["main", "the playbook ran"],
  ["yes", "Nothing was changed"],
])("a restore asks for the ensemble's name in a terminal, and gets %s", (answer, outcome) => {
  const folder = temporaryFolder({
    "c.mesos": "cluster c { os = debian12 }\nnode m1 at 127.9.9.1\nensemble main on m1\n",
    "a.tar": backupArchive(),
    "bin/ansible-playbook": "#!/bin/sh\necho the playbook ran\n",
  });
  chmodSync(join(folder, "bin/ansible-playbook"), 0o755);
  const output = runInTerminal(
    "restore a.tar",
    folder,
    { PATH: `${folder}/bin:${process.env["PATH"]}` },
    `${answer}\n`,
  );
  expect(output).toContain(`type its name: ${outcome}`);
});
