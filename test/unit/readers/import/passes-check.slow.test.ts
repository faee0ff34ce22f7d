// What `import` writes compiles, and passes `check --strict` apart from the faults of the original, whatever it has to guess.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import fastGlob from "fast-glob";
import { describe, expect, test } from "vitest";
import type { Analysis } from "../../../../src/compiler/analysis.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { storeOf } from "../../../../src/readers/hosts/files/node-files.ts";
import { importCluster } from "../../../../src/readers/import/import-cluster.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { goldenCaseInput, readGoldenCase } from "../../../helpers/golden-case.ts";
import { targets } from "../../../helpers/init.ts";
import { writeInput } from "./hosts.ts";

const fixtures = join(import.meta.dirname, "../../../../fixtures");

/** Faults that the hosts' files have on every operating system and in every version. Any other code must be listed below. */
const commonFaults: ReadonlySet<string> = new Set([
  "ensemble-single",
  "masters-single",
  "secret-exposed",
  "setting-risky",
]);

/** The other faults in each fixture. Those that `import` allows with a comment aren't reported. */
const faults: Readonly<Record<string, readonly string[]>> = {
  // The masters set no `ip`, and without os-release, the path of zoo.cfg indicates Debian's package.
  "backup-of-etc": ["ip-missing"],
  "client-port-of-server": ["address-loopback"],
  "compose-on-each-host": ["setting-ineffective"],
  // The file with the passwords is missing, and the admin server is open.
  "compose-relative-mounts": ["option-required", "authentication-incomplete"],
  // Agents that leave their containers lose their tasks, so the first rollout is blocked.
  "containers-as-typed": ["way-unsafe"],
  mesoscloud: ["way-unsafe"],
  // A host's data is in a volume whose location is unknown, and an assumption could start the server without it.
  "docker-run": ["members-differ", "wrong-type"],
  "invalid-setting": ["wrong-type"],
  "local-zookeeper": ["address-loopback", "setting-ineffective", "wrong-type"],
  // This Marathon requires Java 8, which rejects its `--add-opens`.
  "same-words": ["java-unsupported", "jvm-refused"],
  "several-services": ["resources-shared", "setting-ineffective"],
  "started-directly": ["directive-ineffective"],
  "system-properties": ["setting-ineffective"],
  "templates-and-cron": ["resources-shared", "setting-ineffective", "wrong-type"],
  "two-masters": ["ip-missing", "java-unsupported"],
  "upstart-jobs": ["option-deprecated"],
};

const hostCases = fastGlob
  .sync("*.golden", { cwd: join(fixtures, "imports") })
  .map((name) => name.replace(".golden", ""));

describe.each([
  ["all files", /$^/],
  ["no operating system or packages", /-release$|debian_version$|\/mesosc\/packages$|dpkg\/status$/],
])("with %s", (_, omitted) => {
  test.each(hostCases)("%s", async (name) => {
    const folder = temporaryFolder();
    const { parts } = readGoldenCase(readFileSync(join(fixtures, "imports", `${name}.golden`), "utf8"));
    for (const part of parts) if (!omitted.test(part.title)) writeInput(join(folder, "nodes"), part);
    await mesosc(["import", "nodes", "-o", "cluster.mesos"], { folder });

    const { results } = await mesosc(["check", "cluster.mesos", "--format", "json"], { folder });
    const { diagnostics } = JSON.parse(results) as { diagnostics: readonly { code: string; severity: string }[] };
    const own = faults[name] ?? [];
    const failing = diagnostics.filter(({ severity }) => severity === "error" || severity === "warning");
    expect(failing.filter(({ code }) => !commonFaults.has(code) && !own.includes(code))).toEqual([]);
    const { exitCode } = await mesosc(["compile", "cluster.mesos"], { folder });
    expect(exitCode).toBe(failing.some(({ severity }) => severity === "error") ? 1 : 0);
  });
});

function failingCodes({ diagnostics }: Pick<Analysis, "diagnostics">): readonly string[] {
  return diagnostics.flatMap(({ code }) => (code.severity === "error" || code.severity === "warning" ? code.code : []));
}

const compiledCases = fastGlob.sync("**/*.golden", { cwd: join(fixtures, "golden") }).flatMap((name) => {
  const { files, given } = goldenCaseInput(join(fixtures, "golden", name));
  const original = analysisOf(files, given);
  return original.checked === undefined ? [] : [{ name, original, checked: original.checked }];
});

// Generated files don't name the operating system, and most don't name the version.
test.each(compiledCases)("the generated files of $name", async ({ original, checked }) => {
  const sources = Array.from(generate(checked).nodes(), ({ node, files }) => ({
    name: node,
    address: checked.nodes.find(({ name }) => name === node)?.address?.text,
    files: storeOf(files.map(({ kind, path, content }) => ({ kind, path, content: reveal(content) }))),
  }));
  const imported = await importCluster(sources, { name: "c", targets });
  const allowed = failingCodes({ diagnostics: original.allowed });
  // A generated file has no units, so an unusual value that the cluster file stated with one can seem a mistake.
  const before = [...failingCodes(original), ...allowed, "unit-implausible"];
  expect(failingCodes(imported).filter((code) => !before.includes(code))).toEqual([]);
});
