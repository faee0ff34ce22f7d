// The built bundle prints and writes the same output as the sources.
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { linkedBuiltinTargets } from "../../../src/compiler/workspace/workspace.ts";
import { examples } from "../../helpers/examples.ts";
import { contentsOf, temporaryFolder } from "../../helpers/folder.ts";
import { mesosc } from "../../helpers/cli.ts";

const root = join(import.meta.dirname, "../../..");
const bundle = join(root, "dist/mesosc.js");

function built(words: readonly string[], folder: string) {
  const { stdout, stderr } = spawnSync(process.execPath, [bundle, ...words], {
    cwd: folder,
    encoding: "utf8",
    maxBuffer: 1 << 26,
  });
  return { results: stdout, messages: stderr };
}

test("every example of every code gives the same diagnostics", async () => {
  const files = Object.fromEntries(
    examples.map(({ code, kind, texts }) => [`${code.code}-${kind}.mesos`, texts["cluster.mesos"] ?? ""]),
  );
  const folder = temporaryFolder({ ...files, "torn.mesos": Object.values(files).join("}\n").replaceAll("{", "{ [ ") });
  const words = ["check", "--format", "json", ...Object.keys(files), "torn.mesos"];
  const { results, messages } = await mesosc(words, { folder, environment: process.env });
  expect(JSON.parse(results)).toMatchObject({ counts: { errors: expect.any(Number) as number } });
  expect(built(words, folder)).toEqual({ results, messages });
});

test("a cluster with every kind of service compiles to the same bytes", async () => {
  const walkthrough = readFileSync(join(root, "fixtures/walkthrough/cluster.mesos"), "utf8");
  for (const os of ["centos6", "debian12"]) {
    const folder = temporaryFolder({ "c.mesos": walkthrough.replace("os = centos6", `os = ${os}`) });
    await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
    const { results, messages } = built(["compile", "c.mesos", "-o", "out", "--check"], folder);
    expect(results).toBe("");
    expect(messages).toMatch(/out is up to date\n$/);
  }
});

// The Handlebars compiler would generate code from strings.
test.each(["compile c.mesos --format ansible", "client-config c.mesos --for kafka", "graph c.mesos -o c.html", "init"])(
  "`%s` uses only precompiled templates",
  (command) => {
    const folder = temporaryFolder({
      "c.mesos": readFileSync(join(root, "fixtures/walkthrough/cluster.mesos"), "utf8"),
    });
    const words = ["--disallow-code-generation-from-strings", bundle, ...command.split(" ")];
    const { status, stderr } = spawnSync(process.execPath, words, { cwd: folder, encoding: "utf8" });
    expect(status, stderr).toBe(0);
  },
);

test("a user's templates are compiled at runtime", () => {
  const folder = temporaryFolder({
    "c.mesos": "cluster c {}\nnode m at 10.0.0.1\nensemble main on m\n",
    "own/clients/own.json": JSON.stringify({
      ...linkedBuiltinTargets().clients.get("plain"),
      name: "own",
      template: ["<{{addresses}}>"],
    }),
  });
  const words = ["client-config", "c.mesos", "--for", "own", "--targets", "own"];
  expect(built(words, folder).results).toContain("<10.0.0.1:2181>\n");
});

// A second thread reads the files of most nodes, also those in archives.
test("importing a large cluster gives the same result", async () => {
  const folder = temporaryFolder({
    "c.mesos": `cluster c {}
node a[1..250] at 10.0.0.[1..250]
node m1 at 10.0.1.1
ensemble main on m1
masters on m1
agents on a* { attributes { rack = "\${node.name}" } }
framework marathon on a250 { http_credentials = secret("file:key")  mesos_user = root }
`,
    key: "admin:hidden",
  });
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  const out = join(folder, "out");
  for (const node of ["a1", "a250"]) {
    execFileSync("tar", ["-cf", `${node}.tar`, "-C", node, "."], { cwd: out });
    rmSync(join(out, node), { recursive: true });
  }
  // On the other nodes, the first of these paths is missing, and the second is a file.
  writeFileSync(join(out, "a7/etc/mesos-slave/gc_delay"), "1days\n");
  rmSync(join(out, "a9/etc/mesos-slave/ip"));
  writeFileSync(join(out, "a9/etc/address"), "10.0.0.9\n");
  symlinkSync("/etc/address", join(out, "a9/etc/mesos-slave/ip"));
  const words = ["import", "out", "-o", "imported/c.mesos"];
  const { results, messages } = await mesosc(words, { folder });
  const files = contentsOf(join(folder, "imported"));
  expect(files["c.mesos"]).toContain("agents on a*");
  expect(files["c.mesos"]).toContain("on a7 { gc_delay = 1days }");
  // The key for the digests of secrets is random, so both runs have to share it.
  for (const name of ["c.mesos", "out.deployed", "secrets"])
    rmSync(join(folder, "imported", name), { recursive: true });
  expect(built(words, folder)).toEqual({ results, messages });
  expect(contentsOf(join(folder, "imported"))).toEqual(files);
});
