// `mesosc certs` with mesosc's own CA.
import { spawn, type ChildProcess } from "node:child_process";
import { X509Certificate, type KeyObject } from "node:crypto";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { compile } from "../../../../src/surfaces/library/api.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { contentsOf } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";
import { advanceDays, clusterText, Project } from "./project.ts";
import { firstRun, issued } from "./issued.ts";

const dist = join(import.meta.dirname, "../../../../dist");
const allValid = "valid valid valid valid";

test("client-config names files relative to the working directory, and reports unissued ones", async () => {
  const project = await issued();
  project.edit(/$/, "client app { zk = main/app }\n");
  project.sh("mkdir prod; mv c.mesos pki prod; rm prod/pki/clients/solr.pem");
  const notes = async (name: string): Promise<string> =>
    (await mesosc(["client-config", "prod/c.mesos", "--for", name], { folder: project.folder })).messages;
  expect(await notes("solr")).toContain("# copy prod/pki/clients/solr.pem to");
  expect(await notes("app")).toContain("# run `mesosc certs`, and copy prod/pki/clients/app.pem to");
});

test("--check reports missing certificates, and writes nothing", async () => {
  const project = new Project();
  expect(await project.certs("--check")).toMatchObject({
    exitCode: 1,
    messages: "\nRun `mesosc certs` to update 3 certificates.\n",
  });
  expect(existsSync(project.path("pki"))).toBe(false);
});

test("certificates are backdated, and a second run changes nothing", async () => {
  const project = await issued();
  expect(await project.summary()).toBe(allValid);
  expect(project.files()).toEqual(firstRun);
  advanceDays(-1 / 48);
  expect((await project.certs("--check")).exitCode).toBe(0);
  advanceDays(-1);
  expect((await project.certs()).messages).toContain("check this machine's clock");
});

test("a client's subject is the identity in its ACLs", async () => {
  expect(new X509Certificate((await issued()).read("pki/clients/solr.pem")).subject).toBe("CN=solr");
});

test("the built command records the same issuer as the sources", async () => {
  const project = await issued();
  project.sh(`'${process.execPath}' '${dist}/mesosc.js' compile`);
  expect(project.read("out/mesosc.json")).toContain('"issuer"');
  expect((await mesosc(["compile", "--check"], { folder: project.folder })).exitCode).toBe(0);
});

test("why explains a key file once", async () => {
  const { folder } = await issued();
  const { results } = await mesosc(["why", "zk1:ssl.keyStore.location.pem"], { folder });
  expect(results).toMatch(/^ 1│ \(secret\)\n.*the node's key and certificate.*\n$/);
});

test("the CA's key doesn't reach the output", async () => {
  const project = await issued();
  await mesosc(["compile", "c.mesos", "--format", "ansible", "-o", project.path("out")], { folder: project.folder });
  const output = Object.values(contentsOf(project.path("out"))).join("");
  expect(output).toContain(project.read("pki/nodes/zk1.pem").split("\n")[9]);
  expect(output).not.toContain(project.read("pki/ca.key").split("\n")[9]);
});

test.each([
  ["ca.pem", "`pki/ca.pem` has a private key"],
  ["nodes/zk1.pem", "`pki/nodes/zk1.pem` has more than one private key"],
])("the CA's key in %s is an error", async (file, message) => {
  const project = await issued();
  project.sh(`cat pki/ca.key >> pki/${file}`);
  for (const words of [
    ["certs", "--check"],
    ["compile", "c.mesos", "-o", project.path("out")],
  ]) {
    const { exitCode, messages } = await mesosc(words, { folder: project.folder });
    expect(exitCode).toBe(1);
    expect(messages).toContain(`error[certificates-invalid]: ${message}`);
  }
  expect(existsSync(project.path("out"))).toBe(false);
});

test.each(["10.0.0.2", "fd00::1:0:0:a", "zk.example.com"])("reissues for the address %s", async (address) => {
  const project = await issued();
  project.edit("10.0.0.1", `"${address}"`);
  expect(await project.summary("--check")).toBe("valid mismatched valid valid");
  expect(await project.summary()).toBe("valid renewed valid valid");
  const node = (await project.json()).certificates[1];
  expect(node?.action).toBeNull();
  expect(node?.names.toSorted()).toEqual([address, "zk1", "localhost", "127.0.0.1"].sort());
});

test.each([
  [340, "expiring"],
  [400, "expired"],
])("renews after %i days", async (days, state) => {
  const project = await issued();
  advanceDays(days);
  expect(await project.summary("--check")).toBe(`valid ${state} ${state} ${state}`);
  // The table has a column for the date.
  expect((await project.certs("--check")).results).not.toMatch(/expire[sd] on/);
  expect((await project.json("--check")).certificates[1]).not.toHaveProperty("isOwnExpiry");
  expect(await project.summary()).toBe("valid renewed renewed renewed");
  expect(await project.summary()).toBe(allValid);
});

test("--renew replaces the selected keys", async () => {
  const project = await issued();
  const before = new X509Certificate(project.read("pki/nodes/zk1.pem"));
  expect((await project.certs("--renew", "solrr")).messages).toContain("did you mean `solr`?");
  expect(await project.summary("--renew", "zk*", "c.mesos")).toBe("valid renewed valid valid");
  expect(new X509Certificate(project.read("pki/nodes/zk1.pem")).publicKey.equals(before.publicKey)).toBe(false);
});

test("a copy of a different client's file gets its own identity and key", async () => {
  const project = await issued();
  project.edit(/$/, "client app { zk = main/app }\n");
  project.sh("cp -p pki/clients/solr.pem pki/clients/app.pem");
  expect((await project.certs()).results).toContain("renewed: the old certificate belongs to solr");
  const keyOf = (name: string): KeyObject => new X509Certificate(project.read(`pki/clients/${name}.pem`)).publicKey;
  expect(keyOf("app").equals(keyOf("solr"))).toBe(false);
});

test("a checkout with outdated keys doesn't undo a renewal", async () => {
  const project = await issued();
  const old = project.read("pki/nodes/zk1.pem");
  advanceDays(1);
  await project.certs("--renew", "zk1");
  project.write("pki/nodes/zk1.pem", old);
  const files = project.files();
  expect((await project.certs()).messages).toContain(
    "pki/nodes/zk1.crt has a newer certificate than pki/nodes/zk1.pem",
  );
  expect(project.files()).toEqual(files);
  expect(await mesosc(["compile"], { folder: project.folder })).toMatchObject({
    exitCode: 1,
    messages: expect.stringContaining("would undo a renewal"),
  });
  project.remove("pki/nodes/zk1.crt");
  expect(await project.summary()).toBe(allValid);
});

test("a certificate never outlives its CA, which only --new-ca replaces", async () => {
  const project = await issued();
  advanceDays(3640);
  const { certificates, problems } = await project.json();
  expect(new Set(certificates.map(({ expires }) => expires)).size).toBe(1);
  expect(problems).toMatchObject([{ code: "certs-ca-validity" }]);
  expect(await project.summary()).toBe("expiring expiring expiring expiring");
  advanceDays(20);
  expect((await project.certs("--renew")).messages).toMatch(/the CA in pki\/ca.pem expired on[^]*--new-ca/);
  expect(await project.summary("--new-ca")).toBe("issued renewed renewed renewed");
  expect(project.read("pki/trust.pem")).toBe(project.read("pki/ca.pem"));
});

test("reports a trust.pem that still has a dropped CA", async () => {
  const project = await issued();
  await project.certs("--new-ca");
  project.remove("pki/previous");
  expect(await project.certs("--check")).toMatchObject({
    exitCode: 1,
    messages: "\nRun `mesosc certs` to update the CAs in pki/trust.pem.\n",
  });
  expect((await project.certs()).messages).toContain("The CAs in pki/trust.pem have changed");
  project.write("pki/trust.pem", project.read("pki/trust.pem").replaceAll("\n", "\r\n"));
  expect((await project.json("--check")).trust).toBe("current");
});

test.skipIf(lacks("git"))("a checkout without keys can be checked, and gets no new CA", async () => {
  const project = await issued();
  project.sh("printf '%s\\n' '*.pem' '*.crt' > .gitignore; git init -q; git add .; git clean -qfdX");
  const files = project.files();
  expect((await project.certs("--check")).exitCode).toBe(0);
  expect((await project.certs()).messages).toContain("pki/ca.key is missing");
  expect(project.files()).toEqual(files);
  advanceDays(340);
  expect((await project.certs("--check")).exitCode).toBe(1);
  project.remove("pki/ca.pem");
  expect((await project.certs()).messages).toContain("pki/ca.pem is missing");
  expect((await project.certs("--check")).messages).toContain("pki/ca.pem is missing");
});

test.skipIf(lacks("git"))("--check reports keys that the next `git add` would add", async () => {
  const project = await issued();
  project.sh("git init -q; rm pki/.gitignore");
  expect((await project.json("--check")).problems).toMatchObject([{ code: "certs-key-unignored" }]);
  expect((await project.json()).problems).toEqual([]);
});

test.skipIf(lacks("git"))("reports keys that Git tracks or that others can read", async () => {
  const project = await issued();
  project.sh("git init -q; git add -f pki/ca.key pki/ca.pem; chmod 644 pki/mesosc.pem");
  expect((await project.json("--check")).problems.map(({ message }) => message)).toEqual([
    "Git tracks private files: pki/ca.key",
    "other users can access pki/mesosc.pem",
  ]);
});

test.skipIf(lacks("git")).each(["index", "HEAD", "config"])(
  "a damaged .git/%s doesn't hide a tracked key",
  async (file) => {
    const project = await issued();
    project.sh(`git init -q; git add -f pki/ca.key; echo '[' > .git/${file}`);
    expect(await project.certs("--check")).toMatchObject({
      exitCode: 1,
      messages: expect.stringContaining("can't check whether Git tracks the keys in pki: "),
    });
  },
);

test("Git is required only in a repository", async () => {
  const project = await issued();
  const check = `PATH=/nonexistent '${process.execPath}' '${dist}/mesosc.js' certs --check 2>&1`;
  expect(project.sh(check)).not.toContain("Git");
  expect(project.sh(`mkdir .git; ! ${check}`)).toContain("`git` is not on the PATH");
});

test.each([
  ["echo encrypted > ca.key", "pki/ca.key has no unencrypted RSA private key"],
  ["ln -sf unmounted/ca.key ca.key", "pki/ca.key is a broken symbolic link"],
  ["cp mesosc.pem ca.key", "pki/ca.key is not the key of a root CA"],
  [": > ca.pem", "pki/ca.pem has no readable certificate"],
  ["rm mesosc.pem; mkdir mesosc.pem", "pki/mesosc.pem is not a regular file"],
  ["cat mesosc.crt ca.key > nodes/zk1.pem", "pki/nodes/zk1.pem has a key that doesn't match"],
])("changes nothing after `%s`", async (command, message) => {
  const project = await issued();
  project.sh(`cd pki; ${command}`);
  const files = project.files();
  expect((await project.certs("--renew")).messages).toContain(message);
  expect(project.files()).toEqual(files);
});

test.each([
  ["", "it is empty"],
  [Buffer.from([0x30, 0x82]), "it is not UTF-8"],
])("compile doesn't report an unusable file as missing", async (content, reason) => {
  const project = await issued();
  project.write("pki/ca.pem", content);
  const { messages } = await mesosc(["compile", "c.mesos", "-o", project.path("out")], { folder: project.folder });
  expect(messages).toContain(`cannot read \`pki/ca.pem\`: ${reason}`);
});

test("messages name the setting or flag to change", async () => {
  const project = await issued();
  expect((await project.certs("--renew", "ca")).messages).toContain("use --new-ca");
  project.edit("tls = true", "tls = true\nssl.keyStore.type = JKS");
  expect((await mesosc(["check"], { folder: project.folder })).results).toMatch(/= JKS.*\n.*\^\^\^ expected a JKS/);
  project.edit('"pki"', '"c.mesos"');
  expect((await project.certs()).messages).toContain("change `directory`");
});

test("lists and keeps certificates that are no longer needed", async () => {
  const project = await issued();
  project.edit(/client.*/, "");
  expect((await project.certs()).results).toMatch(/clients\/solr.pem .* no longer needed/);
  project.edit("tls = true", "");
  expect(await project.summary()).toBe("unused unused unused unused");
  expect(project.files()).toEqual(firstRun);
});

test("doesn't overwrite the certificates of a different cluster", async () => {
  const project = await issued();
  project.edit("prod", "staging");
  project.edit("10.0.0.1", "10.1.0.1");
  expect((await project.certs()).messages).toContain("pki/nodes/zk1.pem belongs to the cluster prod");
  expect(project.files()).toEqual(firstRun);
  expect(await project.summary("--renew", "zk1")).toBe("valid renewed valid valid");
});

test.each(["out/pki", "link/pki", "build/pki"])("refuses the directory %s", async (directory) => {
  const project = new Project(clusterText().replace("pki", directory));
  project.sh("mkdir out build; ln -s out link; touch build/.mesosc.key");
  expect((await project.certs()).messages).toContain("output directory");
  expect(existsSync(project.path(directory))).toBe(false);
});

test.each([".", "pki", "link"])("compile doesn't write to %s, which has the CA's key", async (output) => {
  const project = await issued();
  const { folder } = project;
  project.sh("ln -s pki link");
  const before = contentsOf(folder);
  for (const flag of ["--force", "--check"]) {
    const outcome = await mesosc(["compile", "-o", output, flag], { folder });
    expect(outcome).toMatchObject({ exitCode: 2, messages: expect.stringContaining("certs-in-output") });
  }
  const compiled = await compile({ source: { text: project.read("c.mesos") }, folder });
  await expect(compiled.write(output, { force: true })).rejects.toThrow("inside the output directory");
  expect(contentsOf(folder)).toEqual(before);
  expect((await mesosc(["compile", "-o", "pk"], { folder })).exitCode).toBe(0);
});

/** Starts `mesosc certs --new-ca`, and suspends it before it renames a file to `target`. */
async function suspendedAt(project: Project, target: string): Promise<ChildProcess> {
  project.write(
    "suspend.cjs",
    `const fs = require("fs"), rename = fs.renameSync;
    fs.renameSync = (from, to) => {
      if (to.endsWith("pki/${target}")) fs.writeSync(1, "suspended"), process.kill(process.pid, "SIGSTOP");
      rename(from, to);
    };`,
  );
  const words = ["-r", "./suspend.cjs", join(dist, "mesosc.js"), "certs", "--new-ca"];
  const child = spawn(process.execPath, words, { cwd: project.folder });
  onTestFinished(() => void child.kill("SIGKILL"));
  expect(String(await Promise.race([once(child.stdout, "data"), once(child, "exit")]))).toBe("suspended");
  return child;
}

test("a concurrent run is refused, and a run that is killed before its commit changes nothing", async () => {
  const project = await issued();
  const child = await suspendedAt(project, ".mesosc-committed");
  expect((await project.certs()).messages).toContain(`process ${child.pid} is already writing to pki`);
  child.kill("SIGKILL");
  await once(child, "exit");
  expect(await project.summary()).toBe(allValid);
  expect(project.files()).toEqual(firstRun);
});

test("the next run completes a run that was killed between the CA's key and its certificate", async () => {
  const project = await issued();
  const child = await suspendedAt(project, "ca.pem");
  child.kill("SIGKILL");
  await once(child, "exit");
  expect((await project.json("--check")).problems).toMatchObject([{ code: "certs-interrupted" }]);
  expect(await project.summary("--renew", "zk1")).toBe("valid renewed valid valid");
  const files = project.files();
  expect(files["ca.pem"]).not.toBe(firstRun?.["ca.pem"]);
  expect(files["previous/1/ca.key"]).toBe(firstRun?.["ca.key"]);
  expect(Object.keys(files).filter((file) => file.startsWith(".mesosc"))).toEqual([]);
});

test("completion and explain cover the command", async () => {
  const { folder } = new Project();
  const complete = async (...words: readonly string[]): Promise<string> =>
    (await mesosc(["complete-words", "--", "certs", ...words, ""], { folder })).results;
  expect(await complete("--renew", "zk1")).toBe("zk1\nsolr\nmesosc\n");
  expect(await complete("--pkcs12")).toBe("solr\n");
  expect(await complete("c.mesos", "--accept", "a.crt")).toBe(":files\n");
  expect((await mesosc(["explain", "certs"])).results).toContain("mesosc certs --accept");
});

test("expired certificates don't prevent listing backups or ports", async () => {
  const project = await issued();
  project.edit(/tls = true/, 'tls = true  backup { to = "/backup" }');
  advanceDays(4000);
  // Without `ssh` on the PATH, nothing is connected to.
  const run = (command: string) => mesosc([command], { folder: project.folder, environment: { PATH: project.folder } });
  expect((await run("check")).results).toContain("certificate-rejected");
  expect(await run("ports")).toMatchObject({ exitCode: 0, results: expect.stringContaining("2281") });
  expect((await run("backups")).messages).toContain("cannot run `ssh`");
});
