// The playbook with the real Ansible. A stand-in for ssh records its arguments, and reaches no host.
import { chmodSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runInBash } from "../../helpers/console.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";

const cluster = `cluster c { os = debian12  firewall = none }
node z[1..3] at 10.79.0.[1..3]
ensemble main on z* { forceSnapshotSync = true }
`;
const ssh = `#!/bin/sh
echo "$*" >>"$0.log"
echo 'ssh: connect to host: Connection refused' >&2
exit 255
`;
const playbook = "ansible-playbook -i out/inventory.yml out/rollout.yml";

/** A rollout wouldn't get past its first command without a host, so this action uses the playbook's connection directly. */
const sendAction = `import sys
from contextlib import suppress
from pathlib import Path
from ansible.plugins.action import ActionBase
sys.path.append(str(Path(__file__).parent))
from mesosc_ansible.connection import AnsibleConnection
from mesosc_ansible.internals import Transport
from mesosc_rollout.base.errors import UnreachableError
from mesosc_rollout.hosts.connection import Command

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        out = Path(task_vars["playbook_dir"])
        log, connection = out.parent / "ssh.log", AnsibleConnection(Transport(self, "z1", task_vars), out, "z1")
        def count(send, *arguments):
            log.write_text("")
            with suppress(UnreachableError):
                send(*arguments, "a test")
            return len(log.read_text().splitlines())
        change = count(connection.run, Command("z1/.services/zookeeper.sh", ("change",)))
        install = count(connection.shell, "true", 60)
        probe = count(connection.run, Command("z1/.services/zookeeper.sh", ("probe",)))
        return {"failed": True, "msg": f"connections: change {change}, install {install}, probe {probe}"}
`;
const sendPlaybook = "[{ hosts: z2, gather_facts: false, tasks: [{ send: {}, delegate_to: z1 }] }]\n";

/** Compiles the playbook, and runs a command. The output is on one line, because Ansible wraps its errors. */
async function run(command: string, files: Readonly<Record<string, string>> = {}) {
  const folder = temporaryFolder({ "c.mesos": cluster, ssh, ...files });
  chmodSync(join(folder, "ssh"), 0o755);
  const own = { HOME: folder, ANSIBLE_SSH_EXECUTABLE: join(folder, "ssh") };
  const session = { folder, environment: own };
  await runInBash("mesosc compile c.mesos -o out/ --format ansible", session);
  const output = (await runInBash(`${command}; echo status $?`, session)).replace(/\s+/g, " ").trim();
  const log = join(folder, "ssh.log");
  return { output, connections: existsSync(log) ? readFileSync(log, "utf8").trimEnd().split("\n") : [] };
}

describe.skipIf(lacks("ansible"))("the playbook", () => {
  it("accepts the playbook, and lists its tags", async () => {
    const { output } = await run(`${playbook} --syntax-check && ${playbook} --list-tags`);
    expect(output).toMatch(/TASK TAGS: \[always, zookeeper\] status 0$/);
  });

  it("connects to each host with its own variables, even if they are templates", async () => {
    const variables = `ansible_host: "10.79.1.{{ inventory_hostname[1:] }}"
ansible_port: "220{{ inventory_hostname[1:] }}"
ansible_user: "user-{{ inventory_hostname }}"
ansible_ssh_common_args: "-J jump-{{ inventory_hostname_short }}"
`;
    const files = Object.fromEntries([1, 2, 3].map((number) => [`host_vars/z${number}.yml`, variables]));
    const { output, connections } = await run(`cp -r host_vars out/ && ${playbook}`, files);
    const targets = connections.map((line) =>
      /Port=(\d+) .*User="(\S+)".* -J (\S+) .* (10\.\S+) /.exec(line)?.slice(1),
    );
    expect([...new Set(targets.map(String))].sort(), output).toEqual(
      [1, 2, 3].map((each) => `220${each},user-z${each},jump-z${each},10.79.1.${each}`),
    );
    expect(output).toMatch(/Connection refused.* status 2$/);
  });

  it.each([
    ["--tags zookeper", "Unknown tag zookeper. Did you mean zookeeper?"],
    ["--skip-tags zookeeper", "--skip-tags zookeeper isn't supported."],
    ["--start-at-task Summary", "A run has to start at its first task."],
  ])("rejects %s before it connects", async (flags, message) => {
    const { output, connections } = await run(`${playbook} ${flags}`);
    expect(output).toContain(message);
    expect(output).toMatch(/status 2$/);
    expect(connections).toEqual([]);
  });

  it("fails before it connects if Ansible lacks a private method", async () => {
    const plugin = `from ansible.plugins.action import ActionBase
from ansible.plugins.callback import CallbackBase
del ActionBase._fixup_perms2
class CallbackModule(CallbackBase):
    CALLBACK_VERSION, CALLBACK_TYPE, CALLBACK_NAME = 2.0, "aggregate", "future"
`;
    const command = `ANSIBLE_CALLBACK_PLUGINS=$PWD/plugins ${playbook}`;
    const { output, connections } = await run(command, { "plugins/future.py": plugin });
    expect(output).toMatch(/doesn't work with ansible-core \S+, which lacks _fixup_perms2\..* status 2$/);
    expect(connections).toEqual([]);
  });

  it.each([
    ["the environment", "export ANSIBLE_SSH_RETRIES=1"],
    [
      "ansible.cfg",
      String.raw`printf '[ssh_connection]\nretries = 1\n' >ansible.cfg; export ANSIBLE_CONFIG=$PWD/ansible.cfg`,
    ],
    ["a host variable", "mkdir out/host_vars; echo 'ansible_ssh_retries: 1' >out/host_vars/z1.yml"],
  ])("repeats only a repeatable command, with retries in %s", async (_, setRetries) => {
    const command = `${setRetries}; cp send.py out/action_plugins; cp send.yml out; ansible-playbook -i out/inventory.yml out/send.yml`;
    const { output } = await run(command, { "send.py": sendAction, "send.yml": sendPlaybook });
    expect(output).toContain("connections: change 1, install 1, probe 2");
  });

  it("fails without the generated inventory, instead of matching no host", async () => {
    const { output } = await run("ansible-playbook -i own.ini out/rollout.yml", { "own.ini": "" });
    expect(output).toMatch(/This playbook requires its own inventory.* status [1-9]/);
  });
});
