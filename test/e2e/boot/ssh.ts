// Sets up SSH access to nodes for mesosc and Ansible.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { waitTimeout } from "../../helpers/timeouts.ts";
import { run } from "../../helpers/installed.ts";
import type { Node } from "./node.ts";

const serve = `set -e
printf '%s\\n' "$1" >/etc/ssh/keys-of-the-test
[ -e /etc/ssh/ssh_host_ed25519_key ] || ssh-keygen -q -t ed25519 -N "" -f /etc/ssh/ssh_host_ed25519_key
mkdir -p /run/sshd
# The test host's .bashrc would slow down every root shell.
rm -f /root/.bashrc
sshd=/usr/sbin/sshd
[ ! -d /run/systemd/system ] || sshd="systemd-run --quiet --unit=ssh-of-the-test $sshd -D"
# The default key exchange costs each client a third of a second.
$sshd -f /dev/null -h /etc/ssh/ssh_host_ed25519_key \
  -o AuthorizedKeysFile=/etc/ssh/keys-of-the-test -o PermitRootLogin=prohibit-password -o StrictModes=no -o MaxSessions=100 \
  -o KexAlgorithms=curve25519-sha256`;

/**
 * Starts `sshd` on running nodes, with a key for root in a directory. Resolves with the variables that Ansible needs,
 * and with `SSH_CONFIG` for mesosc's `--ssh-config`.
 */
export async function serveSsh(folder: string, nodes: readonly Node[]): Promise<Readonly<Record<string, string>>> {
  const key = join(folder, "key");
  if (!existsSync(key)) run("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", key]);
  const publicKey = readFileSync(`${key}.pub`, "utf8").trim();
  await Promise.all(
    nodes.map(async (node) => {
      const { status, stderr } = await node.run("sh", "-c", serve, "sh", publicKey);
      if (status !== 0) throw new Error(`no sshd on ${node.name}: ${stderr}`);
    }),
  );
  const options = { ControlMaster: "auto", ControlPersist: "300", UserKnownHostsFile: "/dev/null", LogLevel: "ERROR" };
  const config = join(folder, "ssh_config");
  const login = ["User root", `IdentityFile ${key}`, "StrictHostKeyChecking no", "UserKnownHostsFile /dev/null"];
  writeFileSync(config, [...login, "LogLevel ERROR", ""].join("\n"));
  return {
    SSH_CONFIG: config,
    ANSIBLE_REMOTE_USER: "root",
    ANSIBLE_PRIVATE_KEY_FILE: key,
    ANSIBLE_HOST_KEY_CHECKING: "false",
    ANSIBLE_PIPELINING: "true",
    ANSIBLE_PYTHON_INTERPRETER: "python3",
    // With the usual `~`, each script needs one more command.
    ANSIBLE_REMOTE_TMP: "/root/.ansible/tmp",
    ANSIBLE_TIMEOUT: String(waitTimeout / 1000),
    ANSIBLE_FORKS: "10",
    ANSIBLE_SSH_TRANSFER_METHOD: "piped",
    ANSIBLE_SSH_CONTROL_PATH_DIR: "/run/ssh",
    ANSIBLE_SSH_ARGS: Object.entries(options)
      .map(([name, value]) => `-o ${name}=${value}`)
      .join(" "),
  };
}
