// A second checkout: without secrets/, it gets the same plan as the one that has the keys. Also the advice for new clients.
import { expect, test } from "vitest";
import type { PlanJson } from "../../../../src/operations/plan/output/plan-json.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { lacks } from "../../../helpers/needs.ts";
import { Project } from "./project.ts";

const text = `cluster c { os = debian12  firewall = nftables }
node z[1..3] at 127.9.9.[1..3]
ensemble main on z* { tls = true  jvm { heap = 1GB } }
client app at 127.9.8.1 { zk = main/app }
client zkcli as operators at 127.9.8.2
`;
const withMesos = `cluster c { os = ubuntu16.04 }
node z[1..3] at 127.9.9.[1..3]
ensemble main on z* { packaging = tarball  tls = true  clientPort = 2181  jvm { heap = 1GB } }
masters on z* { tls = true }
agents on z3 { tls = true }
framework marathon on z[1..2] { tls = true  mesos_user = root }
client deployer { uses = [masters, marathon] }
`;

const run = (project: Project, command: string) => mesosc(command.split(" "), { folder: project.folder });

async function deployed(source: string): Promise<Project> {
  const project = new Project(source);
  for (const command of ["certs", "compile --format ansible"]) {
    const { exitCode, messages } = await run(project, command);
    expect(exitCode, messages).toBe(0);
  }
  project.sh(`cat out/z?/.services/records >out.deployed; rm -r out
    git init -q; git add -A; git -c user.name=a -c user.email=a@example.com commit -q -m Deploy`);
  return project;
}

async function planOf(project: Project, flags: string, name: string): Promise<object> {
  const { exitCode, results, messages } = await run(project, `plan --format json${flags}`);
  expect(exitCode, messages).toBe(0);
  const { notCompared: _, ...plan } = JSON.parse(results) as PlanJson;
  if (name !== "a new CA" || flags !== "") return plan;
  // The state file has only a digest of the old certificates, so the clients are told to verify instead of when to change.
  return plan.steps.map(({ text }) => text.replace(/update the clients.*/, ""));
}

const edits: Readonly<Record<string, readonly [from: string | RegExp, to: string, certs?: string]>> = {
  "a heap": ["1GB", "2GB"],
  "two more servers": [/1\.\.3/g, "1..5"],
  "a replaced server": [
    /z\[1\.\.3[^{]*\{/,
    "z[1,2,4] at 127.9.9.[1,2,4]\nensemble main on z* { ids = { z1: 1, z2: 2, z4: 3 } ",
  ],
  "another client": [/$/, "client solr at 127.9.8.3 { zk = main/solr }"],
  "a renewal": ["", "", "certs --renew z2"],
  "a new CA": ["", "", "certs --new-ca"],
};
const cases = [
  ...Object.keys(edits).map((name) => ({ name, daemons: "ZooKeeper", source: text })),
  ...["a heap", "a new CA"].map((name) => ({ name, daemons: "Mesos", source: withMesos })),
];

test.skipIf(lacks("git")).for(cases)("$daemons: $name", async ({ name, source }) => {
  const project = await deployed(source);
  const [from = "", to = "", certs = "certs"] = edits[name] ?? [];
  project.edit(from, to);
  expect(await run(project, certs)).toMatchObject({ exitCode: 0 });
  // The state file identifies a certificate only by a digest that includes its key.
  const baselines = name === "a renewal" ? [" --since HEAD"] : [" --since HEAD", ""];
  const expected = [];
  for (const flags of baselines) expected.push(await planOf(project, flags, name));
  project.sh("git add -A; git clean -qfdx");
  for (const [index, flags] of baselines.entries())
    expect.soft(await planOf(project, flags, name), flags).toEqual(expected[index]);
});

test.skipIf(lacks("git"))("missing keys are reported under secrets/", async () => {
  const project = await deployed(text);
  project.sh("git clean -qfdx");
  for (const command of ["check", "compile", "plan", "client-config --for app"]) {
    const { results, messages } = await run(project, command);
    expect(results + messages, command).toContain("secrets/certs/c");
    expect(results + messages, command).not.toMatch(/(?<!secrets\/)certs\/c\/(nodes|clients)/);
  }
});

test("a client that was added without `mesosc certs` gets a warning", async () => {
  const project = new Project(text);
  const warnings = async (): Promise<readonly string[]> => {
    const { results, messages } = await run(project, "check");
    return (results + messages).match(/^warning\[cert.*/gm) ?? [];
  };
  expect(await warnings()).toEqual([]);
  await run(project, "certs");
  project.edit(/$/, "client solr at 127.9.8.3 { zk = main/solr }");
  expect(await warnings()).toEqual(["warning[certificate-outdated]: client solr has no certificate"]);
  await run(project, "certs");
  expect(await warnings()).toEqual([]);
  project.sh("rm -r secrets; find certs -type l -delete");
  expect(await warnings()).toEqual([]);
});

test("a clone with a copy of secrets/ reports an outdated certificate", async () => {
  const project = new Project(text);
  await run(project, "certs");
  project.sh("find certs -type l -delete");
  project.edit("127.9.9.", "127.9.7.");
  expect((await run(project, "compile")).messages).toContain("error[certificate-outdated]");
});

test.skipIf(lacks("git"))("the plan says how to create the path of a new client, unless its product does", async () => {
  const project = await deployed(text);
  project.edit(/$/, "client shop at 127.9.8.3 { zk = main/shop }\nclient kafka at 127.9.8.4");
  const { results } = await run(project, "plan");
  expect(results).toContain("--for shop`, which also prints the command that creates `/shop`");
  expect(results).not.toContain("creates `/kafka`");
});

test("a clone compiles to an output directory that has only the committed variables", async () => {
  const project = new Project(text);
  await run(project, "certs");
  project.sh("mkdir -p out/group_vars; echo 'mesosc_keep_drift: true' >out/group_vars/all.yml");
  expect(await run(project, "compile --format ansible")).toMatchObject({ exitCode: 0 });
  expect(project.read("out/group_vars/all.yml")).toContain("keep_drift");
});

test.each([
  ["is the default directory", "certs/c", "true"],
  ["has the moved certificates", "pki/a/b", "mkdir -p pki/a; mv certs/c pki/a/b"],
])("if `directory` %s, keys that were left in secrets/ are pointed out", async (_, directory, move) => {
  const project = new Project(
    "cluster c { os = debian12 }\nnode z1 at 127.9.9.1\nensemble main on z1 { tls = true }\n",
  );
  await project.certs();
  project.sh(move);
  project.edit("debian12", `debian12  certificates { directory = "${directory}" }`);
  const { messages } = await project.certs("--renew", "z1");
  expect(messages).toMatch(/help: secrets\/certs\/c has (ca\.key|nodes\/z1\.pem), but/);
  expect(messages).not.toContain("--new-ca");

  project.sh(`cd secrets/certs/c; for f in $(find . -type f); do mv $f ../../../${directory}/$f.new; done
    cd ../../../${directory}; for f in $(find . -name '*.new'); do mv $f \${f%.new}; done`);
  expect((await project.certs("--renew", "z1")).exitCode).toBe(0);
});
