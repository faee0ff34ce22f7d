// The commands that use the operator's `ssh`, against a real sshd in a private network. Each address misbehaves in its own way.
import { randomBytes } from "node:crypto";
import { chmodSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { plain } from "../../../src/compiler/diagnostics/palette.ts";
import type { CliContext } from "../../../src/compiler/cli-context.ts";
import { sshSettings } from "../../../src/surfaces/cli/ssh-flags.ts";
import { runOverSsh } from "../../../src/operations/ssh/run-scripts.ts";
import { mesosc } from "../../helpers/cli.ts";
import { backupArchive, snapshot } from "../../helpers/backup-archive.ts";
import { temporaryFolder, writeCluster } from "../../helpers/folder.ts";
import { findProgram, run } from "../../helpers/installed.ts";
import { quickJava } from "../../helpers/java.ts";
import { bootedHosts, lacks } from "../../helpers/needs.ts";
import { closeLabs, openLab, type Lab } from "../../e2e/boot/lab.ts";
import { unwrapped } from "../../helpers/status-output.ts";

const healthy = "10.81.0.1";
const talkative = "10.81.0.2";
const withoutKey = "10.81.0.3";
const unprivileged = "10.81.0.4";
const refusing = "10.81.0.5";
const silent = "10.81.0.6";
const crowded = "10.81.0.7";
const blank = "10.81.0.8";

const source = `cluster c { os = debian12 }
node z1 at ${healthy}
node z2 at ${refusing}
node z3 at ${withoutKey}
ensemble main on z* { backup { to = "/mnt/my backups" } }
`;

/** Installs the files of z1 in a private /etc, and starts the servers. */
const serve = `set -e
cd "$1"
mkdir /run/sshd /run/etc /run/etc.work
mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/etc.work /etc
mount -t tmpfs tmpfs /root
mount -t tmpfs tmpfs /mnt
mount -t tmpfs tmpfs /var/lib
mkdir -m 700 '/mnt/my backups'
cp backup.tar '/mnt/my backups/c-main-z1-20200102T030405Z.tar'
rm -rf /etc/zookeeper /etc/hostname
cp -r out/z1/etc /
rm /etc/systemd/system/zookeeper-backup.timer
chmod 600 /etc/zookeeper/conf/zoo.cfg
echo z1.example.com >/etc/hostname
echo '127.0.0.1 localhost' $(hostname) >/etc/hosts.new && mv /etc/hosts.new /etc/hosts
echo 'nobody ALL=NOPASSWD: ALL' >/etc/sudoers.d/operator
for host in 2 3 4 5 7 8; do ip address add 10.81.0.$host/32 dev lo scope host; done
ip neighbor add ${silent} lladdr 02:00:00:00:00:01 dev bridge
start() { "$sshd" -f sshd_config -h "$PWD/key" -o "AuthorizedKeysFile=$PWD/key.pub" -o PidFile=none "$@"; }
sshd=$2
start -o ListenAddress=${healthy} -o ListenAddress=${talkative} -o ListenAddress=${withoutKey} -o ListenAddress=${unprivileged}
start -o ListenAddress=${blank}
start -o ListenAddress=${crowded} -o MaxStartups=2`;

const serverConfig = `StrictModes no
Match LocalAddress ${talkative}
  ForceCommand echo Welcome; eval "$SSH_ORIGINAL_COMMAND"
Match LocalAddress ${withoutKey}
  PubkeyAuthentication no
Match LocalAddress ${unprivileged}
  ForceCommand cd / && setpriv --reuid nobody --regid nogroup --clear-groups sh -c "$SSH_ORIGINAL_COMMAND"
Match LocalAddress ${blank}
  ForceCommand unshare --mount sh -c 'for each in systemd init.d zookeeper; do mount -t tmpfs tmpfs /etc/$each; done; eval "$SSH_ORIGINAL_COMMAND"'
`;

const clientConfig = `Host alias
  HostName ${healthy}
Host interactive
  HostName ${healthy}
  RemoteCommand tmux attach
  RequestTTY force
  StdinNull yes
Host *
  IdentityFile key
  KexAlgorithms curve25519-sha256
  StrictHostKeyChecking no
  UserKnownHostsFile /dev/null
  LogLevel ERROR
`;

describe.skipIf(lacks(...bootedHosts, "openssh", "sudo"))("over SSH", () => {
  const files = {
    "c.mesos": source,
    "unprivileged.mesos": source.replace(healthy, unprivileged),
    sshd_config: serverConfig,
    ssh_config: clientConfig,
  };
  const folder = temporaryFolder(files, (remove) => afterAll(remove));
  const environment = { PATH: `${folder}:${process.env["PATH"]}` };
  const command = (...words: readonly string[]) =>
    mesosc([...words, "--ssh-config", "ssh_config", "--deadline", "600"], { folder, environment });

  let lab: Lab;

  afterAll(closeLabs);
  beforeAll(async () => {
    lab = await openLab(healthy);
    // Larger than a pipe's buffer, so that it arrives in pieces.
    const data = { [snapshot]: randomBytes(2 ** 20) };
    writeFileSync(join(folder, "backup.tar"), backupArchive({ properties: { node: "z1" }, data }));
    run("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", join(folder, "key")]);
    await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
    const { status, stderr } = await lab.run("sh", "-c", serve, "sh", folder, findProgram("sshd") ?? "");
    if (status !== 0) throw new Error(stderr);
    const enterNetwork = lab.enter.filter((word) => word !== "--mount" && word !== "--pid");
    writeFileSync(join(folder, "ssh"), `#!/bin/sh\nexec ${enterNetwork.join(" ")} ${findProgram("ssh")} "$@"\n`);
    chmodSync(join(folder, "ssh"), 0o755);
  });

  /** Runs a script on a terminal. Returns the results, and the progress that was shown. */
  async function runScript(script: string, destinations: readonly string[], flags: object = {}) {
    let progress = "";
    const stream = { palette: plain, terminal: "terminal", write: (text: string) => void (progress += text) } as const;
    const cli: CliContext = { stdout: stream, stderr: stream, folder, environment, readStandardInput: () => "" };
    const settings = sshSettings({ sshConfig: "ssh_config", deadline: "600", ...flags }, cli);
    const scripts = destinations.map((name) => ({ name, destination: name, interpreter: "sh" as const, script }));
    const results = await runOverSsh(scripts, settings, cli, "Testing");
    const outcomes = results.map((each) => (each.kind === "output" ? each.stdout.toString() : each.reason));
    return { outcomes, progress };
  }

  it("returns each host's output without that of its login scripts, or the reason why there is none", async () => {
    const { outcomes, progress } = await runScript("cat; id -un", ["alias", talkative, withoutKey, refusing]);
    expect(outcomes).toEqual([
      "root\n",
      "root\n",
      expect.stringContaining("Permission denied"),
      `connect to host ${refusing} port 22: Connection refused`,
    ]);
    expect(progress).toContain("Testing: 3 of 4 done, waiting for ");
    expect(progress.slice(progress.lastIndexOf("\r"))).not.toContain("Testing");
  });

  it("ignores the settings for interactive logins", async () => {
    expect((await runScript("id -un", ["interactive"])).outcomes).toEqual(["root\n"]);
  });

  it("gives up on a silent host at the deadline", async () => {
    const { outcomes } = await runScript("true", [silent], { deadline: "1" });
    expect(outcomes).toEqual(["no SSH login within 1 s"]);
  });

  it("doesn't take the output of a lost connection for a result", async () => {
    const script =
      'echo partial; pid=$$; while [ "$(cat /proc/$pid/comm | cut -c 1-4)" != sshd ]; do pid=$(ps -o ppid= $pid | xargs); done; kill -9 $pid';
    const { outcomes } = await runScript(script, [healthy]);
    expect(outcomes).toEqual([expect.stringMatching(/closed|lost|reset|broken/i)]);
  });

  it("retries connections that a busy server drops", async () => {
    const { outcomes } = await runScript("echo ok", Array<string>(4).fill(crowded));
    expect(outcomes).toEqual(Array(4).fill("ok\n"));
  });

  it("imports a host under its own name, and names the other members without connecting to them", async () => {
    const flags = ["--sudo", "--ssh-option", "ProxyJump=root@alias", "-o", "new/prod.mesos"];
    const { messages } = await command("import", "--ssh", `root@${talkative}`, ...flags);
    const text = readFileSync(join(folder, "new/prod.mesos"), "utf8");
    expect(text, messages).toMatch(/^node z1\b/m);
    expect(text.replaceAll(/\s+/g, " ")).toContain('ssh { user = root sudo = true jump = "root@alias" }');
    expect(messages).toContain(`--ssh root@${talkative} root@${withoutKey} root@${refusing}\n`);
  });

  it("imports nothing if a host fails", async () => {
    const { exitCode, messages } = await command("import", "--ssh", "10.81.0.[3..5]", "-o", "partial.mesos");
    expect(messages).toContain("cannot collect from 3 of 3 hosts, so nothing was imported");
    expect(messages).toContain("help: add --sudo");
    expect(messages).toContain("help: load your key into ssh-agent");
    expect([exitCode, existsSync(join(folder, "partial.mesos"))]).toEqual([2, false]);
  });

  it("doesn't recommend --ssh for a host without daemons", async () => {
    const { exitCode, messages } = await command("import", "--ssh", blank);
    expect(messages).toContain("found no supported daemon on 1 node\n  check that these are the right hosts");
    expect(messages).not.toContain("--ssh");
    expect(exitCode).toBe(2);
  });

  it("collects through sudo, and rejects a host that is named twice", async () => {
    const { messages } = await command("import", "--ssh", "alias", unprivileged, "--sudo");
    expect(messages).toContain(`alias and ${unprivileged} are the same host`);
  });

  it("asks a peer about the hosts that `status` can't reach", async () => {
    const { exitCode, results: wrapped } = await command("status", "c.mesos", "--ssh");
    const results = unwrapped(wrapped);
    expect(results).toMatch(/^z1 +zookeeper +it isn't running/m);
    expect(results).toMatch(/^z2 +zookeeper +connection refused \(SSH: .*Connection refused/m);
    expect(results).toMatch(/^z1 +zookeeper +backup overdue: the last was \d+d .* c\.mesos:5$/m);
    expect(results).toMatch(/^down: ensemble main has no quorum; z\[1\.\.3\] are down\n/);
    expect(exitCode).toBe(1);
  });

  it.each([
    ["host", "z2", "alias", /Connection timed out during banner exchange/],
    ["jump host", "z1", silent, /jump host \S+ connect to host .* timed out/],
  ])("`status` doesn't wait for the deadline of a silent %s", async (_, node, jump, reason) => {
    writeCluster(join(folder, "silent.mesos"), source.replace(refusing, silent));
    const flags = ["--node", node, "--ssh-config", "ssh_config", "--ssh-option", `ProxyJump=${jump}`];
    const { results } = await mesosc(["status", "silent.mesos", "--ssh", ...flags], { folder, environment });
    expect(unwrapped(results)).toMatch(reason);
  });

  /** Changes the host until the end of the test. */
  async function onHost(script: string, undo: string): Promise<void> {
    onTestFinished(async () => void (await lab.run("sh", "-c", undo)));
    expect(await lab.run("sh", "-ec", script, "sh", folder)).toMatchObject({ status: 0 });
  }

  const statusOfZ1 = async (file = "c.mesos"): Promise<string> =>
    unwrapped((await command("status", file, "--ssh", "--node", "z1")).results);

  it("gives the reason of the start guard, without letting it write", async () => {
    await statusOfZ1();
    await onHost(
      "mkdir /var/lib/mesosc; echo /var/lib/zookeeper/version-2 >/var/lib/mesosc/zookeeper.data",
      "rm -r /var/lib/mesosc",
    );
    expect(await statusOfZ1()).toContain(
      "its start guard refuses: its data directory /var/lib/zookeeper/version-2 is missing",
    );
  });

  it("reports the corrupt data of a server without backups, until the data is replaced", async () => {
    writeCluster(join(folder, "plain.mesos"), source.replace(/backup \{.*?\}/, ""));
    await onHost(
      `mount -t tmpfs tmpfs /var/log; mkdir -p /var/lib/mesosc /mnt/data/version-2
echo "log_corruption='CRC check failed' port=2181 data='version-2 log.*' directories=/mnt/data" >/var/lib/mesosc/zookeeper.facts
echo 'java.io.IOException: CRC check failed' >/var/log/zookeeper.log`,
      "umount /var/log; rm -r /var/lib/mesosc /mnt/data",
    );
    expect(await statusOfZ1("plain.mesos")).toMatch(/corrupt data: its log .*resync=z1:zookeeper/);
    const { results } = await command("status", "plain.mesos", "--ssh", "--node", "z1", "--format", "prometheus");
    expect(results).toMatch(/^mesosc_zookeeper_data_corrupt\{.*\} 1$/m);
    await onHost("touch -d yesterday /var/log/zookeeper.log", "true");
    expect(await statusOfZ1("plain.mesos")).not.toContain("corrupt");
  });

  it.each(["tar", "find"])("reports a host with a broken %s as unknown", async (tool) => {
    await onHost(`mount --bind /bin/false ${findProgram(tool)}`, `umount ${findProgram(tool)}`);
    expect(await statusOfZ1()).toMatch(new RegExp(`1 unknown\n\nz1 +zookeeper +${tool} fails`));
  });

  it("compares the files of a host on which sudo allows only sh", async () => {
    await onHost(
      `cp -r /etc/sudoers.d /run/sudoers; sed -i 's|NOPASSWD: *ALL|NOPASSWD: /bin/sh|' /etc/sudoers.d/*; grep -r /bin/sh /etc/sudoers.d`,
      "cp /run/sudoers/* /etc/sudoers.d; rm -r /run/sudoers",
    );
    const { results } = await command("status", "unprivileged.mesos", "--ssh", "--sudo", "--node", "z1");
    expect(results).toMatch(/^z1 +zookeeper +it isn't running/m);
  });

  it.skipIf(lacks("java", "zookeeper", "openssl"))(
    "reports a lost quorum through TLS, with the host's key",
    async () => {
      writeCluster(join(folder, "tls.mesos"), source.replace(/backup \{.*?\}/, "tls = true"));
      await mesosc(["certs", "tls.mesos"], { folder });
      await mesosc(["compile", "tls.mesos", "-o", "tls"], { folder });
      await onHost(
        `mount -t tmpfs tmpfs /etc/zookeeper; cp -r "$1/tls/z1/etc/zookeeper" /etc
      mkdir /var/lib/zookeeper; echo 1 >/var/lib/zookeeper/myid
      java ${quickJava} -cp "$(printf %s: /usr/share/java/zookeeper.jar /usr/share/java/netty-*.jar)" \\
        org.apache.zookeeper.server.quorum.QuorumPeerMain /etc/zookeeper/conf/zoo.cfg >/run/log 2>&1 </dev/null &
      echo $! >/run/pid
      until ss -ltn | grep -q :3888; do kill -0 $! || { cat /run/log; exit 1; }; sleep 0.3; done`,
        "kill -9 $(cat /run/pid); umount -l /etc/zookeeper; rm -r /var/lib/zookeeper",
      );
      expect(await statusOfZ1("tls.mesos")).toMatch(/has no quorum[^]*1 of 1 service unhealthy/);
    },
  );

  const archive = "z1:/mnt/my backups/c-main-z1-20200102T030405Z.tar";

  it("lists the backups through sudo, and reports the hosts that it can't read as unknown", async () => {
    const withoutRoot = await command("backups", "unprivileged.mesos", "--node", "z1");
    expect(withoutRoot.results).toContain("unknown: only root can read the archives");
    expect(withoutRoot.messages).toContain("add --sudo");
    const { exitCode, results } = await command("backups", "unprivileged.mesos", "--sudo");
    expect(results).toContain(`1.1 MB  unknown   '${archive}'\n`);
    expect(results).toMatch(/^z2 +zookeeper +unknown: .*Connection refused/m);
    expect(exitCode).toBe(1);
  });

  it("fetches an archive through sudo", async () => {
    const words = ["restore", archive, "unprivileged.mesos", "--dry-run"];
    expect((await command(...words)).messages).toMatch(/Permission denied\n +add --sudo/);
    const { exitCode, results, messages } = await command(...words, "--sudo");
    expect(results, messages).toContain("checksums verified");
    expect(exitCode).toBe(0);
  });

  it("runs preflight through sudo, and reports the hosts that it can't reach as unknown", async () => {
    const own = `cluster c { os = debian12 }\nnode z1 at ${unprivileged}\nnode z2 at ${refusing}\nnode z3 at ${withoutKey}\nensemble main on z*`;
    writeCluster(join(folder, "own.mesos"), own);
    expect((await command("preflight", "own.mesos", "--node", "z1")).results).toMatch(
      /z1: can't check \d+ requirements without root\n {2}help: add --sudo\n\n1 of 1 host is unknown/,
    );
    const { exitCode, results } = await command("preflight", "own.mesos", "--sudo");
    expect(results).toMatch(/^error\[host-unreachable\]: z2: .*Connection refused/m);
    expect(results).toMatch(/^2 of 3 hosts are unknown/m);
    expect(exitCode).toBe(1);
  });
});

describe("the SSH flags", () => {
  it.for([
    [["import", "--ssh"], "import --ssh: missing hosts"],
    [["import", "--ssh", "localhost:2222"], "set the port with --ssh-option"],
    [["import", "--ssh", "nodes/"], "to import files, remove --ssh"],
    [["import", "--ssh", "zk1,zk2"], "separated by spaces"],
    [["import", "--ssh", "--", "-V"], "--ssh -V: invalid host"],
    [["import", "nodes", "--sudo"], "--sudo requires --ssh"],
    [["import", "--ssh", "localhost", "--deadline", "soon"], "--deadline soon: expected a whole number from 1 to 3600"],
    [["import", "--ssh", "localhost", "--ssh-config", "missing"], "--ssh-config missing: no such file"],
    [["import", "--ssh", "localhost"], "cannot run `ssh`"],
    [["status", "c.mesos", "--ssh", "--from", "nodes"], "--from and --ssh can't be used together"],
  ] as const)("%s: %s", async ([words, message]) => {
    // With this PATH, no mistake in mesosc can start `ssh`.
    const { exitCode, messages } = await mesosc(words, { environment: { PATH: "/nonexistent" } });
    expect(messages).toContain(message);
    expect(exitCode).toBe(2);
  });
});
