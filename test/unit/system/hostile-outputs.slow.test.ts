// Values from a cluster file are escaped in every output. A new command or format fails here until it has a check.
import { chmodSync } from "node:fs";
import { join } from "node:path";
import { Command } from "commander";
import { Marked } from "marked";
import { expect, test } from "vitest";
import { commands } from "../../../src/surfaces/cli/commands.generated.ts";
import { mesosc } from "../../helpers/cli.ts";
import { backupArchive } from "../../helpers/backup-archive.ts";
import { contentsOf, temporaryFolder } from "../../helpers/folder.ts";

const value = "<b>@all</b> [x](http://e.x) ![y](z) |\\|`c`%h%0A::error::{{ a }}$(id)]]>&amp;";
const quoted = (text: string): string => `"${text.replaceAll(/["\\$]/g, String.raw`\$&`)}"`;
const clusterFile = (text: string): string => `cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3]
masters on m[1..3] { cluster = ${quoted(text)} }
`;
/** The invalid option in `bad.mesos` has a control character, which no valid value can contain. */
const folderWith = (text: string): string =>
  temporaryFolder({
    "c.mesos": clusterFile(text),
    "backup.tar": backupArchive({ properties: { reason: "\u001b[2J" } }),
    // Nothing listens on these addresses.
    "running.mesos": clusterFile(text).replace("10.0.0.", "127.9.9."),
    "backups.mesos": `cluster c\nnode m1 at 127.9.9.1\nensemble main on m1 { backup { to = "/backup" } }\n`,
    "tls.mesos":
      "cluster c { os = debian13 }\nnode m1 at 127.9.9.1\nensemble main on m1 { packaging = tarball  tls = true }\n",
    "certs/c/nodes/\u001b[2J.crt": "",
    "bad.mesos": `${clusterFile(text)}agents on m1 { port = ${quoted(`${value}\\u{1B}`).replace("\\\\u", "\\u")} }\n`,
  });

/** Its `ssh` connects to nothing, and reports a control character as the outcome of each requirement. */
function folderWithSsh(): string {
  const outcomes = String.raw`for id in 0 1 2 3 4 5 6 7 8 9; do printf 'preflight %s unknown \033[2J\n' $id; done`;
  const folder = temporaryFolder({
    ssh: `#!/bin/sh\necho 'mesosc: start of output'; echo preflight begin 1; ${outcomes}; echo preflight end 2\n`,
  });
  chmodSync(join(folder, "ssh"), 0o755);
  return folder;
}

/** Its `ssh` connects to nothing, and lists backups with a control character in every free-form value. */
function folderWithBackups(): string {
  const head = "format=1\nnow=2020-01-02T03:04:05Z\nevery=60\nto=@\nlast_run=2020-01-02T03:04:05Z\nlast_error=@";
  const properties =
    "daemon=@\ncluster=@\nensemble=@\nnode=@\nversion=3\nzxid=0x1\ntime=2020-01-02T03:04:05Z\nreason=@";
  const listing = `${head}\n\narchive=@\nsize=1\n${properties}\n\narchive=@`.replaceAll("@", "\u001b[2J");
  const folder = temporaryFolder({ ssh: `#!/bin/sh\necho 'mesosc: start of output\n${listing}'\n` });
  chmodSync(join(folder, "ssh"), 0o755);
  return folder;
}

const expectVisible = (text: string): void => expect(text).not.toMatch(/[\u001b\u202e\u0085]/);
const expectJson = (text: string): void => expect(JSON.parse(text)).toBeTypeOf("object");

/** Expects HTML or SVG that contains the value only as text. */
function expectMarkup(text: string): void {
  expectVisible(text);
  expect(text).not.toMatch(/<b>|href="http:\/\/e\.x/);
}

function expectMarkdown(text: string): void {
  const html = new Marked().parse(text, { async: false });
  expect(html).toContain("&lt;b&gt;");
  // A mention inside a code span doesn't notify anyone.
  expect(html.replaceAll(/<code>.*?<\/code>/gs, "")).not.toMatch(/@all|<b>|<a |<img/);
  expect(html.match(/<tr>/g)).toHaveLength(2);
}

/** For each command and format: what to run, and what must hold for its output. */
const checks: Readonly<Record<string, readonly [words: readonly string[], check: (text: string) => void]>> = {
  // apply.slow.test.ts covers the text that comes from hosts.
  "apply json": [["apply", "./bad.mesos"], expectJson],
  "apply text": [["apply", "./bad.mesos"], expectVisible],
  "restart json": [["restart", "./bad.mesos"], expectJson],
  "restart text": [["restart", "./bad.mesos"], expectVisible],
  "start json": [["start", "./bad.mesos"], expectJson],
  "start text": [["start", "./bad.mesos"], expectVisible],
  "stop json": [["stop", "./bad.mesos"], expectJson],
  "stop text": [["stop", "./bad.mesos"], expectVisible],
  "backups json": [["backups", "backups.mesos"], expectJson],
  "backups text": [["backups", "backups.mesos"], expectVisible],
  "certs json": [["certs", "tls.mesos", "--check"], expectJson],
  "certs text": [["certs", "tls.mesos", "--check"], expectVisible],
  "check github": [
    ["check", "bad.mesos"],
    (text) => {
      expectVisible(text);
      // GitHub reads a command only at the start of a line.
      expect(text.match(/^::\w+/gm)?.every((command) => text.includes(`${command} file=`))).toBe(true);
      expect(text).not.toMatch(/^::error::/m);
    },
  ],
  "check gitlab": [["check", "bad.mesos"], expectJson],
  "check json": [["check", "bad.mesos"], expectJson],
  "check sarif": [
    ["check", "bad.mesos"],
    (text) => {
      expectJson(text);
      expect(text).not.toMatch(/(?<!\\)\]\(http:\/\/e\.x/);
    },
  ],
  "check text": [["check", "bad.mesos"], expectVisible],
  "client-config": [["client-config", "kafka", "c.mesos"], expectVisible],
  "compile ansible": [["compile", "c.mesos", "-o", "playbook"], expectVisible],
  "compile snapshot": [["compile", "c.mesos"], expectVisible],
  "compile tar": [["compile", "c.mesos", "-o", "archives"], expectVisible],
  "compile tree": [["compile", "c.mesos", "-o", "trees"], expectVisible],
  "complete-words": [["complete-words", "--", "compile", "c.mesos", "--node", ""], expectVisible],
  completion: [["completion", "bash"], expectVisible],
  "explain json": [["explain", value], (text) => expect(text).toBe("")],
  "explain text": [["explain", value], expectVisible],
  "export json": [["export", "c.mesos"], expectJson],
  fmt: [["fmt", "--check", "c.mesos"], expectVisible],
  graph: [["graph", "c.mesos"], expectMarkup],
  import: [["import", "out"], expectVisible],
  init: [["init", "new.mesos"], expectVisible],
  // The editor gets Markdown and JSON from the functions above.
  lsp: [["--version"], expectVisible],
  "plan json": [["plan", "c.mesos", "--from", "out"], expectJson],
  "plan markdown": [["plan", "c.mesos", "--from", "out"], expectMarkdown],
  "plan text": [["plan", "c.mesos", "--from", "out"], expectVisible],
  "ports csv": [["ports", "c.mesos"], expectVisible],
  "ports json": [["ports", "c.mesos"], expectJson],
  "ports text": [["ports", "c.mesos"], expectVisible],
  "preflight json": [["preflight", "running.mesos"], expectJson],
  "preflight text": [["preflight", "running.mesos"], expectVisible],
  "restore json": [["restore", "backup.tar", "running.mesos", "--dry-run"], expectJson],
  "restore text": [["restore", "backup.tar", "running.mesos", "--dry-run"], expectVisible],
  "status json": [["status", "running.mesos"], expectJson],
  "status prometheus": [["status", "running.mesos"], expectVisible],
  "status text": [["status", "running.mesos"], expectVisible],
  why: [["why", "m1:/etc/mesos-master/cluster", "c.mesos"], expectVisible],
};

async function outputs(): Promise<readonly string[]> {
  const all = await Promise.all([...commands.values()].map((load) => load()));
  return all.flatMap(({ name, configure }) => {
    const command = new Command(name);
    configure(command);
    const formats = command.options.find(({ long }) => long === "--format")?.argChoices;
    return formats === undefined ? [name] : formats.map((format) => `${name} ${format}`);
  });
}

test("every output has a check", async () => {
  expect([...(await outputs())].sort()).toEqual(Object.keys(checks).sort());
});

test.each(Object.entries(checks))("%s", async (output, [words, check]) => {
  const folder = folderWith("before");
  if (words[0] === "plan") await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  const changed = folderWith(value);
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder: changed });
  const [, format] = output.split(" ");
  const from = words[0] === "plan" ? [...words.slice(0, -1), `${folder}/out`] : words;
  const { results, messages } = await mesosc([...from, ...(format === undefined ? [] : ["--format", format])], {
    folder: changed,
    environment:
      words[0] === "preflight"
        ? { PATH: folderWithSsh() }
        : words[0] === "backups"
          ? { PATH: folderWithBackups() }
          : {},
  });
  expect(results + messages).not.toContain("internal error");
  expectVisible(messages);
  if (words[1] === "bad.mesos") expect(results).toContain("@all");
  check(results);
  // Ansible evaluates double braces, so values may only occur in files that it copies.
  const playbook = Object.entries(contentsOf(changed)).filter(([path]) => /^playbook\/.*\.ya?ml$/.test(path));
  expect(playbook.filter(([, text]) => text.includes("{{ a }}"))).toEqual([]);
});
