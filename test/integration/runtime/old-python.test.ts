// Debian's Python can't parse the executor. The commands and the playbook have to say so, without a stack trace.
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { mesosc } from "../../helpers/cli.ts";
import { runInBash } from "../../helpers/console.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";

const cluster = `cluster c { os = debian12  firewall = none }
node z[1..3] at 10.79.0.[1..3]
ensemble main on z* { forceSnapshotSync = true }
`;

/** Its `bin` has Debian's Python, and an `ssh` that only records that it was called. */
function project(): string {
  const folder = temporaryFolder({ "cluster.mesos": cluster });
  mkdirSync(join(folder, "bin"));
  symlinkSync("/usr/bin/python3", join(folder, "bin/python3"));
  writeFileSync(join(folder, "bin/ssh"), `#!/bin/sh\n: >"${folder}/connected"\nexit 255\n`, { mode: 0o755 });
  return folder;
}

test.skipIf(lacks("debian-python")).each(["apply --yes", "restart z1 --yes", "stop z1 --yes", "start z1 --yes"])(
  "mesosc %s names the Python that it has found",
  async (command) => {
    const folder = project();
    const environment = { PATH: join(folder, "bin") };
    const { exitCode, messages } = await mesosc(command.split(" "), { folder, environment });
    expect(messages).toMatch(/cannot find Python 3\.15 or later: \S+ is Python 3\.\d+\n.*`python3` or `python3\.15`/);
    expect(exitCode).toBe(2);
    expect(existsSync(join(folder, "connected"))).toBe(false);
  },
);

test.skipIf(lacks("debian-ansible")).each(["", "--syntax-check"])(
  "the playbook names Ansible's Python %s",
  async (flag) => {
    const folder = project();
    await mesosc(["compile", "--format", "ansible"], { folder });
    const command = `/usr/bin/ansible-playbook -i out/inventory.yml out/rollout.yml ${flag}; echo status $?`;
    const environment = { HOME: folder, ANSIBLE_SSH_EXECUTABLE: join(folder, "bin/ssh") };
    const output = (await runInBash(command, { folder, environment })).replace(/\s+/g, " ").trim();
    expect(output).toMatch(/requires Python 3\.15 or later, but Ansible runs on Python 3\.\d+.* status [1-9]$/);
    expect(output).not.toMatch(/traceback|syntax ?error|unexpected|unhandled|bug/i);
    expect(existsSync(join(folder, "connected"))).toBe(false);
  },
);
