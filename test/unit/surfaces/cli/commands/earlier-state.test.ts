// Which earlier state the commands compare with, and how they report a change.
import { existsSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { compile } from "../../../../../src/surfaces/library/api.ts";
import { mesosc, type Outcome } from "../../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../../helpers/folder.ts";

const prod = "cluster prod { os = ubuntu26.04  firewall = none }\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z*\n";
const moved = prod.replace("z*", '$& { dataDir = "/data/zk" }');
const renumbered = prod.replace("z*", "z3, z2, z1");
const elsewhere = (source: string): string => source.replace("10.0.0", "10.1.0");
const renamed = (source: string): string => source.replace("prod", "staging");
const lastCompile = "compared with the last compile (out/), which may not be deployed";

/** Compiles `before`, and replaces it with `after`. */
async function edited(before: string, after: string, flags = "") {
  const folder = temporaryFolder({ "c.mesos": before });
  const run = (line: string): Promise<Outcome> => mesosc(line.trim().split(" "), { folder });
  const write = (source: string): void => writeCluster(join(folder, "c.mesos"), source);
  expect(await run(`compile ${flags}`)).toMatchObject({ exitCode: 0 });
  write(after);
  return { folder, run, write };
}

test.each(["text", "json", "sarif", "github", "gitlab"])("the format %s names the earlier state", async (format) => {
  const { run, write } = await edited(prod, renumbered);
  expect((await run(`check --format ${format}`)).results).toContain(lastCompile);
  write(moved);
  expect((await run(`check --format ${format}`)).results).toContain(lastCompile);
});

test("explain names the earlier state, and plan names it once", async () => {
  const { run } = await edited(prod, renumbered);
  expect((await run("explain myid-changed c.mesos")).results).toContain(lastCompile);
  expect((await run("plan")).messages.match(/with the last compile/g)).toHaveLength(1);
});

test.each(["", "--format snapshot -o c.snap"])("the command to undo `compile %s` works as printed", async (flags) => {
  const { run } = await edited(renumbered, prod, flags);
  const [, command = ""] = /never deployed, run `mesosc (.*)`/.exec((await run("check")).results) ?? [];
  expect(await run(command)).toMatchObject({ exitCode: 0 });
  expect(await run("check --strict")).toMatchObject({ exitCode: 0, results: "" });
});

test("--undeployed doesn't override the state file", async () => {
  const { folder, run } = await edited(prod, renumbered);
  const ids = [1, 2, 3].map((id) => ({
    node: `z${id}`,
    address: `10.0.0.${id}`,
    cluster: "prod",
    service: { name: "zookeeper", program: "zookeeper", role: "main", id },
  }));
  writeFileSync(join(folder, "out.deployed"), ids.map((line) => `${JSON.stringify(line)}\n`).join(""));
  expect(await run("compile --undeployed")).toMatchObject({
    exitCode: 1,
    messages: expect.stringContaining("error[myid-changed]"),
  });
  expect((await run("check")).results).not.toContain("--undeployed");
});

test.each(["check link.mesos", "compile link.mesos"])(
  "`%s` compares with the snapshot of the link's target",
  async (line) => {
    const { folder, run } = await edited(prod, renumbered, "--format snapshot -o c.snap");
    symlinkSync("c.mesos", join(folder, "link.mesos"));
    const { exitCode, results, messages } = await run(line);
    expect(exitCode).toBe(1);
    expect(results + messages).toContain("compared with the snapshot (c.snap)");
  },
);

test.each(["check", "compile", "compile -o c.snap"])(
  "without an output, `%s` compares with the snapshot",
  async (line) => {
    const { folder, run } = await edited(prod, renumbered, "--format snapshot -o c.snap");
    const { exitCode, results, messages } = await run(line);
    expect(exitCode).toBe(1);
    expect(results + messages).toContain("compared with the snapshot (c.snap)");
    expect(existsSync(join(folder, "out"))).toBe(false);
  },
);

test("a first snapshot doesn't record a change that the last compile blocks", async () => {
  const { folder, run } = await edited(prod, renumbered);
  expect(await run("compile --format snapshot -o c.snap")).toMatchObject({
    exitCode: 1,
    messages: expect.stringContaining(lastCompile),
  });
  expect(existsSync(join(folder, "c.snap"))).toBe(false);
});

test("the snapshot applies if the output directory belongs to a neighbor", async () => {
  const { folder, run } = await edited(prod, renumbered, "--format snapshot -o c.snap");
  writeCluster(join(folder, "other.mesos"), renamed(elsewhere(prod)));
  expect(await run("compile other.mesos")).toMatchObject({ exitCode: 0 });
  expect((await run("check c.mesos")).results).toContain("compared with the snapshot (c.snap)");
});

const mesos = `cluster prod { os = centos7  versions { mesos = 1.1.0 } }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z*
masters on z*
framework chronos on z[1..2] { zk_path = "/chronos"  mesos_role = jobs  chronos.user = root }
`;
const marathon = `${mesos.replace("1.1.0", "1.11.0").replace(/framework.*/, "")}framework marathon on z[1..2] { enable_features = [external_volumes]  mesos_user = root }`;

const agents = `${mesos}node a1 at 10.0.1.1\nagents on a1`;

test.each([
  ["warning[state-moved]", 0, moved, prod],
  ["error[state-moved]", 1, agents, `${agents} { work_dir = "/data/mesos" }`],
  ["error[role-changed]", 1, mesos, mesos.replace("jobs", "batch")],
  ["error[state-invalidated]", 1, marathon, marathon.replace("external_volumes", "vips")],
  ["error[way-unsafe]", 1, prod, elsewhere(prod)],
])("check, plan and compile report %s, and exit with %d", async (finding, exitCode, before, after) => {
  const { run } = await edited(before, after);
  expect(await run("check")).toMatchObject({ exitCode, results: expect.stringContaining(finding) });
  const messages = expect.stringContaining(finding);
  expect(await run("plan")).toMatchObject({ exitCode, messages, results: expect.stringContaining("Steps") });
  expect(await run("compile")).toMatchObject({ exitCode, messages });
});

test("a leftover comment for a change passes --strict", async () => {
  const { run } = await edited(prod, prod.replace("z*", "$& # mesosc: allow state-moved deployed"));
  expect(await run("check --strict")).toMatchObject({ exitCode: 0 });
});

test("check doesn't compare with -D, but compile does", async () => {
  const { run } = await edited(renumbered, `let n = 60\n${prod.replace("z*", "$& { maxClientCnxns = $n }")}`);
  expect(await run("check --strict -D n=70")).toMatchObject({ exitCode: 0 });
  expect((await run("compile -D n=70")).messages).toContain("error[myid-changed]");
});

test.each([
  ["another name", renamed(renumbered)],
  ["another name and other hosts", renamed(elsewhere(renumbered))],
])("a cluster with %s only gets output-other-cluster", async (_, source) => {
  const { run } = await edited(prod, source);
  for (const line of ["compile", "compile --check"]) {
    const { exitCode, results, messages } = await run(line);
    expect([exitCode, results, messages.match(/\w+\[[\w-]+\]/g)]).toEqual([2, "", ["error[output-other-cluster]"]]);
  }
});

test("plan and the library don't advise another cluster's IDs", async () => {
  const { folder, run } = await edited(prod, renamed(elsewhere(renumbered)));
  expect((await run("plan")).messages).toMatch(/^mesosc: out\/ belongs to cluster prod/);
  const compiled = await compile({ source: { file: "c.mesos" }, folder, output: "out" });
  await expect(compiled.write("out")).rejects.toThrow(/^output-other-cluster/);
});

test("--force compares a renamed cluster, and overwrites an unrelated one", async () => {
  const { run, write } = await edited(prod, renamed(renumbered));
  expect((await run("compile --force")).messages).toContain("error[myid-changed]");
  write(renamed(elsewhere(renumbered)));
  expect(await run("compile --force")).toMatchObject({ exitCode: 0 });
});

test("only --undeployed overwrites a cluster with the same name on other hosts", async () => {
  const { run } = await edited(prod, elsewhere(renumbered));
  expect(await run("compile --force")).toMatchObject({ exitCode: 1 });
  expect(await run("compile --undeployed")).toMatchObject({ exitCode: 0 });
});

test("all hosts can be replaced if a comment allows it", async () => {
  const { run } = await edited(
    prod,
    elsewhere(prod).replace("z*", "$& # mesosc: allow way-unsafe the data is obsolete"),
  );
  expect(await run("compile")).toMatchObject({ exitCode: 0, messages: expect.stringContaining("address-changed") });
});

test.each([
  ["myid-changed", renumbered],
  ["state-moved", moved],
])("an allowed %s is printed in one line", async (code, source) => {
  const allowing = source.replace("ensemble", `# mesosc: allow ${code} not deployed yet\n$&`);
  const line = {
    exitCode: 0,
    text: expect.stringMatching(`(^|\\n)allowed\\[${code}\\]: .*\\n +. note: compared with`),
  };
  const { run } = await edited(prod, allowing);
  const checked = await run("check --strict");
  expect({ exitCode: checked.exitCode, text: checked.results }).toEqual(line);
  expect((await run("check --format github")).results).toContain(`allowed[${code}] c.mesos:`);
  expect((await run("check --omit-allowed")).results).toBe("");
  const snapshot = await edited(prod, allowing, "--format snapshot -o c.snap");
  for (const { exitCode, messages } of [await run("compile"), await snapshot.run("compile -o c.snap")])
    expect({ exitCode, text: messages }).toEqual(line);
});

test.each(["tree", "tar", "ansible"])("--node names the nodes that it leaves out of date in %s", async (format) => {
  const { run, write } = await edited(prod, `# A comment moves every line.\n${prod}`, `--format ${format}`);
  expect((await run("compile --node z1")).messages).not.toContain("out-of-date");
  write(
    prod
      .replaceAll("[1..3]", "[1,2,4]")
      .replace("ensemble", "# mesosc: allow myid-positional z4 gets the ID of z3\nensemble"),
  );
  const { exitCode, messages } = await run("compile --node z4");
  expect(exitCode).toBe(0);
  expect(messages).toContain("out-of-date files for z[1..2] and for z3 (no longer in the cluster file)\n");
  expect((await run("compile --node z4 --check")).messages).toContain("out-of-date files for z[1..2]");
});
