// Secrets stay out of everything that is committed, posted or readable by all users of a host.
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { describe as wordsOf } from "../../../../../src/compiler/diagnostics/describe.ts";
import { sectionOptions } from "../../../../../src/compiler/link/values/language-settings.ts";
import { recordOf } from "../../../../../src/compiler/record/record-of.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { contentsOf, temporaryFolder } from "../../../../helpers/folder.ts";
import { lacks } from "../../../../helpers/needs.ts";
import { serviceLines } from "../../../../../src/operations/state/lines.ts";

const environment = { PW: "hunter2" };
const declaration = 'let password = secret("env:PW")\n';
const cluster = (settings: string) =>
  `cluster c { os = debian12  install = true }\nnode z1 at 10.0.0.1\nensemble main on z1 {\n${settings}\n}\n`;
const command = (password: string) => `"/usr/bin/curl https://u:${password}@example.com/"`;

test("the advice for a password in any setting of a section works as printed", () => {
  const accepted = new Set<string>();
  const keys = Object.entries(sectionOptions).flatMap(([area, options]) =>
    [...options.keys()].map((key) => [area, key] as const),
  );
  for (const [area, key] of [...keys, ["environment", "A"]]) {
    const source = cluster(
      `${area} { ${area === "backup" && key !== "to" ? "to = /b" : ""} ${key} = ${command("hunter2")} }`,
    );
    const { checked, diagnostics } = analysisOf(source);
    if (checked === undefined) continue;
    const warning = diagnostics.find(({ code }) => code.code === "secret-in-source");
    const help = warning && wordsOf(warning).help;
    const advised = analysisOf(declaration + source.replace("hunter2", "${password}"), { environment });
    expect(help, key).toContain(advised.checked === undefined ? "remove the password" : "write `${password}`");
    if (advised.checked === undefined) continue;
    accepted.add(key);
    const state = serviceLines(recordOf(advised.checked), () => "digest");
    expect(state, key).not.toContain("hunter2");
  }
  expect([...accepted]).toEqual(expect.arrayContaining(["ExecStartPost", "ExecStop", "after", "command", "A"]));
});

test("secrets in commands are only in private files", async () => {
  const withSecret = command("${password}");
  const settings = `service { ExecStartPost = [${withSecret}, "-/bin/true"]  ExecStop = secret("env:STOP") }
    software { command = ${withSecret} }`;
  const folder = temporaryFolder({ "c.mesos": declaration + cluster(settings) });
  const given = { folder, environment: { PW: 'hunter2 "$%', STOP: "/bin/echo hunter2" } };
  expect((await mesosc(["compile", "--format", "ansible"], given)).exitCode).toBe(0);
  const files = contentsOf(folder);
  expect(files["out/z1/etc/systemd/system/zookeeper.service"]).toContain(
    [
      "ExecStartPost=/usr/bin/curl https://u:${MESOSC_SECRET_EXECSTARTPOST_1}@example.com/",
      "ExecStartPost=-/bin/true",
      "ExecStop=/usr/bin/env $MESOSC_SECRET_EXECSTOP_1",
    ].join("\n"),
  );
  expect(files["out/z1/etc/mesosc/zookeeper/secrets.env"]).toBe(
    '0600 MESOSC_SECRET_EXECSTARTPOST_1="hunter2 \\"\\$%"\nMESOSC_SECRET_EXECSTOP_1="/bin/echo hunter2"\n',
  );
  expect(files["out/z1/.services/preflight"]).toContain("mesosc_secret_1='hunter2");
  expect(Object.keys(files).filter((path) => /^0(?!600)[^]*hunter2/.test(files[path] ?? ""))).toEqual([]);

  const changed = { folder, environment: { ...given.environment, PW: "hunter3" } };
  expect((await mesosc(["plan"], changed)).results).toContain("MESOSC_SECRET_EXECSTARTPOST_1 changed");
  for (const words of ["plan --format json", "export", "compile --format snapshot", "compile --check"]) {
    const { results, messages } = await mesosc(words.split(" "), changed);
    expect(results, words).not.toBe("");
    expect(results + messages, words).not.toContain("hunter");
  }
  expect((await mesosc(["plan", "--from", "out"], given)).results).toContain("no changes");
});

test.each([
  ['"/opt/${password}/run now"', "in its arguments"],
  ['":/bin/echo ${password}"', "the prefix `:`"],
  ['"/bin/echo %${password}"', "before the secret"],
  ["$password", "an absolute path"],
])("systemd couldn't insert the secret in %s", (value, expected) => {
  const { diagnostics } = analysisOf(declaration + cluster(`service { ExecStop = ${value} }`), { environment });
  expect(diagnostics.map((each) => wordsOf(each).message)).toContainEqual(expect.stringContaining(expected));
});

test("a plan doesn't show a hard-coded password", async () => {
  const source = (password: string) =>
    cluster(`service { ExecStartPost = ${command(password)} }\nenvironment { A = ${command(password)} }`);
  const folder = temporaryFolder({ "c.mesos": source("hunter2") });
  await mesosc(["compile"], { folder });
  writeFileSync(join(folder, "c.mesos"), source("hunter3"));
  for (const format of ["text", "markdown", "json"]) {
    const { results } = await mesosc(["plan", "--format", format], { folder });
    expect(results).toContain("EXECSTARTPOST");
    expect(results).not.toContain("hunter");
  }
});

describe.skipIf(lacks("git"))("an output directory in Git", () => {
  const source = `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { users { app = secret("env:PW") } }`;
  const git = (folder: string, ...words: string[]) => execFileSync("git", ["-C", folder, ...words]).toString();

  /** The files that `git add -A` stages, in a new directory. */
  function clone(folder: string): string {
    const copy = temporaryFolder();
    git(folder, "init", "--quiet");
    git(folder, "add", "-A");
    git(folder, "checkout-index", "--all", `--prefix=${copy}/`);
    return copy;
  }

  test.each(["tree", "tar", "ansible"])("--format %s stages no private file", async (format) => {
    const folder = temporaryFolder({ "c.mesos": source });
    expect((await mesosc(["compile", "--format", format], { folder, environment })).exitCode).toBe(0);
    const [written, staged] = [contentsOf(folder), contentsOf(clone(folder))];
    const isPrivate = (path: string) => written[path]?.startsWith("0600") === true && !path.endsWith(".sources");
    expect(Object.keys(staged)).toEqual(
      Object.keys(written).filter((path) => !isPrivate(path) && !path.startsWith("secrets/")),
    );
    expect(Object.values(staged).join()).not.toContain("hunter2");
  });

  test("--check passes in a fresh clone, and compares secrets if it has the key", async () => {
    const folder = temporaryFolder({ "c.mesos": source });
    await mesosc(["compile"], { folder, environment });
    const copy = clone(folder);
    const check = (PW: string) => mesosc(["compile", "--check"], { folder: copy, environment: { PW } });
    expect(await check("hunter2")).toMatchObject({ exitCode: 0, messages: expect.stringContaining("Not compared") });
    expect((await check("hunter3")).messages).not.toContain("up to date");
    cpSync(join(folder, "out/.mesosc.key"), join(copy, "secrets/out.digest-key"));
    expect(await check("hunter2")).toMatchObject({
      exitCode: 0,
      messages: expect.not.stringContaining("Not compared"),
    });
    expect((await check("hunter3")).exitCode).toBe(1);
  });

  test("--check compares what it can in a clone of a playbook with secrets", async () => {
    // With more than ten similar nodes, the records are stored as differences.
    const many = source.replaceAll("1..3", "1..13");
    const folder = temporaryFolder({ "c.mesos": many });
    await mesosc(["compile", "--format", "ansible"], { folder, environment });
    const copy = clone(folder);
    const check = () => mesosc(["compile", "--check"], { folder: copy, environment });
    expect(await check()).toMatchObject({ exitCode: 0, messages: expect.stringContaining("Not compared") });
    writeFileSync(join(copy, "c.mesos"), many.replace("users", "tickTime = 3s  users"));
    expect((await check()).exitCode).toBe(1);
    writeFileSync(join(copy, "c.mesos"), many);
    writeFileSync(join(copy, "out/z1/.services/records"), "edited\n");
    expect(await check()).toMatchObject({ exitCode: 1, results: expect.stringContaining("-edited") });
  });

  test("--check passes in a clone of a playbook whose plan replaces a secret", async () => {
    const folder = temporaryFolder({ "c.mesos": source });
    await mesosc(["compile", "--format", "ansible"], { folder, environment });
    const records = ["z1", "z2", "z3"].map((node) => readFileSync(join(folder, `out/${node}/.services/records`)));
    writeFileSync(join(folder, "out.deployed"), records.join(""));
    const replaced = { PW: "hunter3" };
    expect((await mesosc(["compile"], { folder, environment: replaced })).exitCode).toBe(0);
    expect(await mesosc(["compile", "--check"], { folder: clone(folder), environment: replaced })).toMatchObject({
      exitCode: 0,
      messages: expect.stringContaining("Not compared"),
    });
  });

  test("--check passes in a clone of a playbook without secrets, until the cluster file changes", async () => {
    const folder = temporaryFolder({ "c.mesos": cluster("tickTime = 2s") });
    await mesosc(["compile", "--format", "ansible"], { folder });
    const copy = clone(folder);
    expect((await mesosc(["compile", "--check"], { folder: copy })).exitCode).toBe(0);
    writeFileSync(join(copy, "c.mesos"), cluster("tickTime = 3s"));
    expect((await mesosc(["compile", "--check"], { folder: copy })).exitCode).toBe(1);
  });

  test("an output without the file is up to date, and any compile adds it", async () => {
    const folder = temporaryFolder({ "c.mesos": source });
    const file = join(folder, "out/.gitignore");
    await mesosc(["compile"], { folder, environment });
    const text = readFileSync(file, "utf8");
    rmSync(file);
    expect((await mesosc(["compile", "--check"], { folder, environment })).exitCode).toBe(0);
    appendFileSync(file, "*.retry\n");
    await mesosc(["compile", "--node", "z2"], { folder, environment });
    expect(readFileSync(file, "utf8")).toBe(`${text}*.retry\n`);
  });
});
