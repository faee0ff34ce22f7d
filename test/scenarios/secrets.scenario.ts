// Passwords with the shell's special characters, in the commands of real systemd units.
import { assert } from "vitest";
import { assertFailed, assertSucceeded } from "./harness/assertions.ts";
import { clusterFile } from "./harness/cluster-files.ts";
import { shell } from "./harness/hosts.ts";
import { scenario } from "./harness/scenario.ts";

const passwords = { p: "Xk7;Qm2", awkward: String.raw`#a'b"c  $HOME $$ %n $(id) \n * ~ {x,y} &|<>\ ` + "`id`" };

/** The commands that print `§`, by the name of their output file. */
const commands = {
  argument: `/bin/sh -c 'printf %%s "$1" >/tmp/argument' sh §`,
  unquoted: "/bin/sh -c 'printf %%s § >/tmp/unquoted'",
  double: `/bin/bash -ec 'printf %%s "§" >/tmp/double'`,
  single: `/usr/bin/env A=b sh -c "printf %%s '§' >/tmp/single"`,
  nested: String.raw`+/bin/su zookeeper -s /bin/sh -c "bash -c \"printf %%s '§'\" >/tmp/nested"`,
};

function fileWith(lines: readonly string[]): string {
  const secrets = Object.keys(passwords).map((name) => `let ${name} = secret("file:${name}")\n`);
  return secrets.join("") + clusterFile().replace("2s", () => `2s  ExecStartPre = ${JSON.stringify(lines)}`);
}

scenario("a password stays text in a unit's shell commands", {}, async ({ checkout, servers }) => {
  for (const [name, password] of Object.entries(passwords)) checkout.write(name, password);
  const echo = "/bin/sh -c 'echo pw=${p}'";
  const printing = Object.values(commands).map((command) => command.replace("§", "${awkward}"));
  assertSucceeded(await checkout.rollOut(fileWith([echo, ...printing])));
  for (const host of servers.slice(0, 1)) {
    assert.include(await shell(host, "journalctl -u zookeeper"), `pw=${passwords.p}`);
    for (const name of Object.keys(commands)) assert.equal(await shell(host, `cat /tmp/${name}`), passwords.awkward);
  }

  const failed = await checkout.rollOut(fileWith([`/bin/sh -c 'echo pw=\${p} "\${awkward}"; exit 1'`]));
  assertFailed(failed);
  assert.include(failed.output, "pw=(not shown)");
  assert.notMatch(failed.output, /Xk7|Qm2|a'b|x,y/);
});
