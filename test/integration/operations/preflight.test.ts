// `mesosc preflight`, with an `ssh` that runs the script on this host.
import { chmodSync, writeFileSync } from "node:fs";
import { userInfo } from "node:os";
import { join } from "node:path";
import { Ajv } from "ajv";
import { describe, expect, test } from "vitest";
import type { PreflightJson } from "../../../src/operations/preflight/preflight-json.ts";
import schema from "../../../src/operations/preflight/preflight.schema.generated.json" with { type: "json" };
import { temporaryFolder } from "../../helpers/folder.ts";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";
import { mesosc, type Outcome } from "../../helpers/cli.ts";

const cluster = (comment = ""): string => `cluster c { os = debian12  firewall = none  versions { zookeeper = 3.8.0 } }
node zk[1..3] at 127.0.0.[1..3]
ensemble main on zk* {
  packaging = tarball
  user      = "${userInfo().username}"  forceSnapshotSync = true
  jvm { home = "/nonexistent/jdk" } ${comment}
}
`;

/** The hosts test only Java and directories below /etc/passwd, and the third one is down. */
const ssh = `#!/bin/bash
case $* in *127.0.0.3*) echo 'ssh: connect to host 127.0.0.3 port 22: Connection refused' >&2; exit 255 ;; esac
sed -E '/^  require [0-9,]+ (java |directory .etc.passwd)/! s/^(  require [0-9,]+) .*/\\1 clock/' | bash -s
`;

function preflight(words: readonly string[], files: Readonly<Record<string, string>> = {}): Promise<Outcome> {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries({ ssh, "c.mesos": cluster(), ...files }))
    writeFileSync(join(folder, name), text);
  chmodSync(join(folder, "ssh"), 0o755);
  return mesosc(["preflight", ...words], { folder, environment: { PATH: `${folder}:/usr/bin:/bin` } });
}

describe.skipIf(lacks("linux"))("preflight", () => {
  test("groups identical findings, and counts an unreachable host as unknown", async () => {
    expect(await preflight([])).toEqual({
      exitCode: 1,
      messages: "",
      results: `error[software-missing]: zk[1..2]: /nonexistent/jdk/bin/java doesn't exist
  --> c.mesos:6 (zookeeper)
  help: install Java 8 or newer, or set \`jvm { home = … }\` to its directory

error[host-unreachable]: zk3: connect to host 127.0.0.3 port 22: Connection refused
  --> c.mesos:2
  help: check the address, and that the host is up and accepts SSH connections

2 of 3 hosts are not ready, 1 is unknown
`,
    });
  });

  test("a finding names the cluster file as the command line does", async () => {
    const file = join(temporaryFolder({ "other.mesos": cluster() }), "other.mesos");
    expect((await preflight([file, "--node", "zk3"])).results).toContain(`--> ${file}:2`);
  });

  test("an allowed finding doesn't count, but an unreachable host does", async () => {
    const files = { "c.mesos": cluster("# mesosc: allow software-missing installed by the playbook") };
    const ready = await preflight(["--node", "zk1"], files);
    expect(ready).toMatchObject({ exitCode: 0, results: "1 host is ready; 1 allowed finding\n" });
    const { exitCode, results } = await preflight(["--node", "zk[2..3]", "--format", "json"], files);
    const json = JSON.parse(results) as PreflightJson;
    expect(new Ajv({ strict: false }).validate(schema, json)).toBe(true);
    expect([exitCode, json.ready, ...json.hosts.map(({ verdict }) => verdict)]).toEqual([1, false, "ready", "unknown"]);
    expect(json.hosts[0]?.findings).toMatchObject([{ code: "software-missing", allowed: "installed by the playbook" }]);
  });

  test("the summary names a ready host whose backups will fail", async () => {
    const text = cluster('# mesosc: allow software-missing installed later\n  backup { to = "/etc/passwd/backups" }');
    const { exitCode, results, messages } = await preflight(["--node", "zk1"], { "c.mesos": text });
    expect(results + messages).toContain("1 host is ready, but backups will fail on zk1;");
    expect(exitCode).toBe(0);
  });

  test("the printed script reports the same finding by itself, with the severities of mesosc.json", async () => {
    const settings = '{ "severities": { "clock-skewed": "error", "memory-insufficient": "off" } }';
    const { results: script } = await preflight(["--script", "zk1"], { "mesosc.json": settings });
    expect(script).toContain("finding 'error[clock-skewed]'");
    const { status, stdout } = run("bash", ["-s"], script.replace(/^( {2}require [\d,]+) (?!java ).*/gm, "$1 clock"));
    expect(stdout).toMatch(
      /^error\[software-missing\]: .nonexistent.*\n {2}--> c.mesos:6\n {2}help: .*\n\nzk1 is not ready\n$/,
    );
    expect(status).toBe(1);
  });

  test("the printed script is never ready without results, and runs with `sh`", async () => {
    const { results: script } = await preflight(["--script", "zk1"]);
    const folder = temporaryFolder({ "zk1.sh": script.replace(/^ {2}require \d.*/gm, "  :") });
    const { status, stdout } = run("sh", [join(folder, "zk1.sh")]);
    expect([status, stdout.split("\n").at(-2)]).toEqual([1, "zk1 is unknown"]);
  });

  test("an unused allow comment is reported only if all hosts answered", async () => {
    const source = cluster("# mesosc: allow software-missing by the playbook").replace(
      "tarball",
      "tarball # mesosc: allow disk-full until May",
    );
    const allUp = { "c.mesos": source, ssh: ssh.replace(/^case.*/m, "") };
    const { exitCode, messages } = await preflight([], allUp);
    expect([exitCode, ...(messages.match(/\[allow-unused.*/g) ?? [])]).toEqual([
      0,
      "[allow-unused]: there is no `disk-full` here to allow",
    ]);
    expect((await preflight(["--node", "zk1"], allUp)).messages).toBe("");
    expect((await preflight([], { "c.mesos": source })).messages).toBe("");
  });

  test("requirements that are unknown for the same reason share an entry", async () => {
    const withoutTests = ssh.replace(/^sed.*/m, "sed '/^  require [0-9]/ s/.*/:/' | bash -s");
    expect((await preflight(["--node", "zk[1..2]"], { ssh: withoutTests })).results).toMatch(
      /^warning.*zk\[1..2\]: can't check \d+ requirements: the script gave no result\n.*\n\n2 of 2 hosts are unknown\n$/,
    );
  });

  test.each([
    [["-o", "otu"], "--output otu: no such directory or state file"],
    [["--script", "zk4"], "--script zk4: no such node"],
    [["--script", "zk1", "--node", "zk1"], "--script can't be used with"],
    [["--node", "db1"], "--node db1: no such node"],
  ])("%j is a usage error", async (words, message) => {
    expect(await preflight(words)).toMatchObject({ exitCode: 2, messages: expect.stringContaining(message) });
  });
});
