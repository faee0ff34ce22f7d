// The commands that install mesosc and its extension, and those that need another vendor's program.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { assert, describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { run } from "../helpers/installed.ts";
import { follow, shellIn } from "../helpers/manual.ts";
import { lacks } from "../helpers/needs.ts";
import { fromConda, installed } from "../integration/compiler/clients/products.ts";

const root = join(import.meta.dirname, "../..");
const registry = { NODE_EXTRA_CA_CERTS: process.env["REGISTRY_CA_CERTS"] ?? "" };

/** A shell with this version of npm, in a clone of the last commit. Global packages go to `~/.local`. */
function newUser(npmVersion: string) {
  const download = `NODE_EXTRA_CA_CERTS=$REGISTRY_CA_CERTS npm install --no-audit --prefix "$1" npm@${npmVersion}`;
  const npm = installed("npm", download);
  assert(npm !== undefined, "npm can't be downloaded");
  const home = temporaryFolder();
  const folder = join(home, "mesosc");
  expect(run("git", ["clone", "--quiet", "--depth=1", `file://${root}`, folder]).status).toBe(0);
  const setting = (name: string): string => run("npm", ["config", "get", name]).stdout.trim();
  const environment = {
    ...registry,
    HOME: home,
    PATH: `${npm}/node_modules/.bin:${process.env["PATH"]}`,
    MESOSC_URL: `git+file://${folder}`,
    npm_config_cache: setting("cache"),
    npm_config_userconfig: setting("userconfig"),
    npm_config_prefix: `${home}/.local`,
    npm_config_prefer_offline: "true",
    npm_config_audit: "false",
  };
  const shell = shellIn({ folder, environment });
  async function expectInstalled(): Promise<void> {
    const check = "npm --version && ~/.local/bin/mesosc check docs/examples/kafka.mesos && rm -r ~/.local";
    expect(await shell(check)).toMatchObject({ exit: 0, output: expect.stringContaining(npmVersion) });
  }
  return { home, shell, expectInstalled };
}

const url = { "${{ vars.MESOSC_URL }}": "$MESOSC_URL" };

// git-install.test.ts has the machine's own npm.
describe.skipIf(lacks("git"))("the installation", () => {
  test("in a pull request's job works with npm 12", async () => {
    const { shell, expectInstalled } = newUser("12.2.3");
    await follow('docs/pipelines.md#check-pull-requests: npm install -g --allow-git=all "${{', shell, { values: url });
    await expectInstalled();
  });

  test("from a clone and from Git works as the manual describes it, with npm 12", async () => {
    const { shell, expectInstalled } = newUser("12.2.3");
    await follow("docs/setup.md#from-a-clone", shell);
    await expectInstalled();
    await follow("docs/setup.md#without-a-clone", shell, { values: { "git+https://HOST/mesosc.git": "$MESOSC_URL" } });
    await expectInstalled();
  });

  test("in GitLab's deployment works with npm 10", async () => {
    const { shell, expectInstalled } = newUser("10.9.4");
    await follow('docs/pipelines.md#deploy: npm install -g --allow-git=all "$MESOSC_URL"', shell);
    await expectInstalled();
  });

  test("on a self-hosted runner replaces that of the previous job", async () => {
    const { shell, expectInstalled } = newUser("10.9.4");
    const previous = `mkdir ~/old && cd ~/old && echo '{ "name": "mesosc", "version": "0.1.0" }' >package.json &&
npm install -g "./$(npm pack --silent)"`;
    expect(await shell(previous)).toMatchObject({ exit: 0 });
    await follow("docs/pipelines.md#deploy: npm uninstall", shell);
    await follow('docs/pipelines.md#deploy: npm install -g --allow-git=all "${{', shell, { values: url });
    await expectInstalled();
  });

  test.skipIf(lacks("vscode"))("of the extension and of the command from a clone works with npm 12", async () => {
    const { home, shell, expectInstalled } = newUser("12.2.3");
    const server = join(root, "node_modules/.cache/vscode/node_modules/code-server/out/node/entry.js");
    const code = `code() { "${process.execPath}" "${server}" --extensions-dir ~/extensions "$@"; }`;
    await follow("docs/editors.md#vs-code", (script) => shell(`${code}\n${script}`));
    expect(readFileSync(`${home}/extensions/extensions.json`, "utf8")).toContain("mesosc");
    await follow("README.md#quick-start: npm install", shell);
    await expectInstalled();
  });
});

test.skipIf(lacks("jq"))("Terraform's outputs become nodes, without the sensitive ones", async () => {
  const terraform = fromConda("terraform", "1.14");
  assert(terraform !== undefined, "Terraform can't be downloaded");
  const folder = temporaryFolder({
    "main.tf": `output "hosts" { value = { zk1 = "10.0.0.17" } }
output "password" {
  value     = "hunter2"
  sensitive = true
}`,
    "cluster.mesos":
      'cluster prod { os = debian12  firewall = none }\nnode * from json("hosts.json")\nensemble main on zk1\n',
  });
  // Without the last variable, Terraform asks its vendor for a newer version.
  const environment = { PATH: `${terraform}/bin:${process.env["PATH"]}`, HOME: folder, CHECKPOINT_DISABLE: "1" };
  const shell = shellIn({ folder, environment });
  expect(await shell("terraform apply -auto-approve")).toMatchObject({ exit: 0 });
  await follow("docs/addresses.md#terraform", shell);
  expect((await shell("mesosc client-config --for plain")).output).toContain("10.0.0.17:2181");
  expect(readFileSync(`${folder}/hosts.json`, "utf8")).not.toContain("hunter2");
});

describe("the developers' tools", () => {
  const shell = shellIn({ folder: root });

  test.skipIf(lacks("git"))("run two parts of the benchmark", async () => {
    const output = await follow("docs/reference/performance.md#run-the-benchmark: npm run bench -- check", shell);
    expect(output).toMatch(/10,000 lines[^]*1,000 nodes/);
  });

  test.skipIf(lacks("java"))("survey the installed versions of Java", async () => {
    const output = await follow(
      "docs/internals/new-releases.md#survey-the-real-daemons: npm run survey -- java",
      shell,
    );
    expect(output).toContain("17");
  });

  test.skipIf(lacks("java", "zookeeper"))("survey two options of ZooKeeper", async () => {
    const output = await follow(
      "docs/internals/new-releases.md#survey-the-real-daemons: npm run survey -- zookeeper 3.9.3",
      shell,
    );
    expect(output).toContain("sslQuorum");
  });
});
