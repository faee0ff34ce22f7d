// Sessions, sudo passwords and jump hosts, against a real sshd and sudo in a private network.
import { spawn } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { plain } from "../../../src/compiler/diagnostics/palette.ts";
import { sshSettings } from "../../../src/surfaces/cli/ssh-flags.ts";
import { openSessions } from "../../../src/operations/ssh/sessions.ts";
import type { CliContext } from "../../../src/compiler/cli-context.ts";
import { closeLabs, openLab } from "../../e2e/boot/lab.ts";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { findProgram, run } from "../../helpers/installed.ts";
import { bootedHosts, lacks } from "../../helpers/needs.ts";
import { waitTimeout } from "../../helpers/timeouts.ts";

const bastion = "10.82.0.1";
const hosts = ["10.82.0.2", "10.82.0.3", "10.82.0.4"] as const;
const [host] = hosts;
const silent = "10.82.0.9";
/** It leaves a trace if a shell reads it. */
const password = "touch /mnt/leaked";

/** sudo asks `asked` for a password, but not `trusted`. `outsider` may not use it. */
const serve = `set -e
cd "$1"
mkdir /run/sshd /run/etc /run/etc.work
mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/etc.work /etc
for each in /root /mnt /var/lib /var/log /var/tmp; do mount -t tmpfs tmpfs $each; done
echo '127.0.0.1 localhost' $(hostname) >/etc/hosts.new && mv /etc/hosts.new /etc/hosts
for user in asked trusted outsider; do useradd -M -d / $user; echo "$user:${password}" | chpasswd -c SHA256; done
printf '%s\\n' 'asked ALL=ALL' 'trusted ALL=NOPASSWD: /bin/bash -s' >/etc/sudoers.d/operator
printf '%s\\n' 'auth optional pam_exec.so seteuid log=/mnt/attempts /bin/echo attempt' 'auth required pam_unix.so nodelay' \\
  'account required pam_permit.so' 'session required pam_permit.so' >/etc/pam.d/sudo
install -m 644 key.pub /etc/keys
for host in ${hosts.join(" ")}; do ip address add $host/32 dev lo scope host; done
ip neighbor add ${silent} lladdr 02:00:00:00:00:01 dev bridge
cp key sshd_config /run
"$2" -f /run/sshd_config -h /run/key -E /mnt/log`;

const files = {
  sshd_config: `StrictModes no
PidFile none
LogLevel VERBOSE
AuthorizedKeysFile /etc/keys
ForceCommand printf Welcome; echo "$SSH_ORIGINAL_COMMAND" >&2; eval "$SSH_ORIGINAL_COMMAND"
`,
  "ssh config": `Host untrusted
  HostName ${bastion}
  StrictHostKeyChecking ask
Host *
  IdentityFile key
  KexAlgorithms curve25519-sha256
  StrictHostKeyChecking no
  UserKnownHostsFile /dev/null
  LogLevel QUIET
`,
  "c.mesos": `cluster c { os = debian12  ssh { user = asked  sudo = true  jump = ${bastion} } }
node z[1..3] at 10.82.0.[2..4]
ensemble main on z* { backup { to = "/mnt/backups" } }
`,
};

describe.skipIf(lacks(...bootedHosts, "openssh", "sudo"))("SSH sessions", () => {
  const folder = temporaryFolder(files, (remove) => afterAll(remove));
  const environment = { PATH: `${folder}:${process.env["PATH"]}` };
  const withPassword = (text: string) => ({ environment: { ...environment, MESOSC_SUDO_PASSWORD: text } });
  let lab: Awaited<ReturnType<typeof openLab>>;
  const onHost = async (script: string): Promise<string> => (await lab.run("sh", "-c", script)).stdout.trim();
  const logged = async (text: string): Promise<number> => Number(await onHost(`grep -c '^${text}' /mnt/log`));

  afterAll(closeLabs);
  beforeAll(async () => {
    lab = await openLab(bastion);
    run("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", join(folder, "key")]);
    const { status, stderr } = await lab.run("sh", "-c", serve, "sh", folder, findProgram("sshd") ?? "");
    if (status !== 0) throw new Error(stderr);
    const enter = lab.enter.filter((word) => word !== "--mount" && word !== "--pid").join(" ");
    const ssh = `#!/bin/sh\n[ "$1" = -G ] || echo $$ >>pids\nexec ${enter} ${findProgram("ssh")} "$@"\n`;
    writeFileSync(join(folder, "ssh"), ssh, { mode: 0o755 });
  });
  beforeEach(async () => void (await onHost(": >/mnt/log; : >/mnt/attempts")));

  function connect(flags: object = {}, more: Partial<CliContext> = {}) {
    const stream = { palette: plain, terminal: "no terminal", write: () => undefined } as const;
    const cli = { stdout: stream, stderr: stream, folder, environment, readStandardInput: () => "", ...more };
    const sessions = openSessions(sshSettings({ sshConfig: "ssh config", ...flags }, cli), cli);
    onTestFinished(() => sessions.close());
    const outcome = async (script: string, name: string = host, seconds = 60): Promise<string> => {
      const result = await sessions.run({ name, destination: name, input: [Buffer.from(script)], seconds });
      return result.kind === "output" ? result.stdout.toString().trim() : `${result.reason}; ${result.help}`;
    };
    return { sessions, outcome, users: () => Promise.all(hosts.map((name) => outcome("id -un", name))) };
  }
  const request = { name: host, destination: host, seconds: 60 };
  const findSshd = 'pid=$$; until grep -q ^sshd /proc/$pid/comm; do pid=$(cut -d " " -f 4 /proc/$pid/stat); done';

  it("runs commands and uploads with one login, and keeps their bytes apart", async () => {
    const { sessions, outcome } = connect();
    const bytes = randomBytes(300_000);
    const input = [{ code: "{ cat; echo é >&2; exit 255; }\n" }, bytes];
    const result = await sessions.run({ ...request, input });
    expect(result.kind === "output" && [result.status, result.stderr, result.stdout.equals(bytes)]).toEqual([
      255,
      "é",
      true,
    ]);
    expect(await outcome(`exit\n${"echo unread\n".repeat(20_000)}`)).toBe("");
    writeFileSync(join(folder, "archive"), bytes);
    const upload = await sessions.upload({ ...request, file: join(folder, "archive") });
    const path = upload.kind === "upload" ? upload.path : "";
    expect(await outcome(`stat -c %a ${path}; sha256sum <${path}`)).toBe(
      `600\n${createHash("sha256").update(bytes).digest("hex")}  -`,
    );
    await sessions.close();
    await expect.poll(() => onHost("ls /var/tmp"), { timeout: waitTimeout }).toBe("");
    expect(await logged("Accepted publickey")).toBe(1);
  });

  it("doesn't repeat a command whose connection broke", async () => {
    const { outcome } = connect();
    await outcome("true");
    expect(await outcome(`echo ran >>/mnt/runs; ${findSshd}; kill -9 $pid`)).toContain("the connection was lost");
    expect(await outcome("cat /mnt/runs")).toBe("ran");
  });

  it.for(["KILL", "STOP"])("replaces an idle connection after its sshd got SIG%s", async (signal) => {
    const { outcome } = connect();
    await onHost(`kill -${signal} ${await outcome(`${findSshd}; echo $pid`)}`);
    expect(await outcome("echo ok", host, 5)).toBe("ok");
  });

  it.for(["KILL", "STOP"])("sends a repeatable command and its code again after SIG%s", async (signal) => {
    const { sessions } = connect();
    const command = { ...request, seconds: 5, isRepeatable: true, input: [{ code: `${findSshd}; echo $pid` }] };
    const sshd = async (): Promise<number> => {
      const result = await sessions.run(command);
      return result.kind === "output" ? Number(result.stdout) : NaN;
    };
    const first = await sshd();
    expect(await sshd()).toBe(first);
    await onHost(`kill -${signal} ${first}`);
    expect(await sshd()).toBeGreaterThan(first);
  });

  it("never sends another command to a connection that has stalled", async () => {
    const { outcome } = connect();
    const sshd = await outcome(`${findSshd}; echo $pid`);
    await onHost(`kill -STOP ${sshd}`);
    await outcome("echo ran >>/mnt/stalled", host, 3);
    await onHost(`kill -CONT ${sshd}`);
    await expect.poll(() => onHost(`ls /proc/${sshd}/fd`), { timeout: waitTimeout }).toBe("");
    expect(await outcome("sleep 1; cat /mnt/stalled")).toBe("ran");
  });

  it("works on a host without gzip", async () => {
    await onHost("mount --bind /dev/null $(command -v gzip)");
    onTestFinished(async () => void (await onHost("umount /usr/bin/gzip")));
    expect(await connect().outcome("gzip -V || echo missing")).toBe("missing");
  });

  it("gives up on a silent host and on a hanging command", async () => {
    const { outcome } = connect();
    await outcome("true");
    expect(await outcome("sleep 60", host, 2)).toContain("no answer in 2 s");
    expect(await outcome("true", silent, 1)).toContain("no SSH login within 1 s");
  });

  it.for([
    ["asked", 1],
    ["trusted", 0],
  ] as const)("prompts %s for the sudo password %i times", async ([sshUser, prompts]) => {
    const askSecret = vi.fn(() => Promise.resolve(password));
    expect(await connect({ sshUser, sudo: true }, { askSecret }).users()).toEqual(["root", "root", "root"]);
    expect(askSecret).toHaveBeenCalledTimes(prompts);
    expect(await logged("Accepted publickey")).toBe(3);
    expect(await onHost("ls /mnt")).not.toContain("leaked");
  });

  it("tries a wrong sudo password on one host", async () => {
    const { users } = connect({ sshUser: "asked", sudo: true }, withPassword("wrong"));
    await users();
    const notTried: unknown = expect.stringContaining("sudo wasn't tried");
    expect((await users()).sort()).toEqual([
      "sudo rejected the password; check MESOSC_SUDO_PASSWORD",
      notTried,
      notTried,
    ]);
    // The second is the prompt that follows the rejection.
    expect(await onHost("grep -c attempt /mnt/attempts")).toBe("2");
  });

  it("tells a missing password from a missing permission", async () => {
    expect(await connect({ sshUser: "asked", sudo: true }).outcome("true")).toContain("set MESOSC_SUDO_PASSWORD");
    expect(await connect({ sshUser: "outsider", sudo: true }, withPassword(password)).outcome("true")).toMatch(
      /sudoers.*; allow the user/,
    );
  });

  it.for([
    [`stranger@${bastion}`, /^jump host stranger@\S+ .*Permission denied/],
    ["untrusted", /^jump host untrusted: Host key verification failed/],
  ] as const)("tries the jump host %s once", async ([jump, reason]) => {
    expect(await connect({ sshOption: [`ProxyJump=${jump}`] }).users()).toEqual(
      Array(3).fill(expect.stringMatching(reason)),
    );
    expect([await logged("Connection from"), await logged("Failed")]).toEqual([1, 0]);
  });

  it.for([
    [{ sshOption: [`ProxyJump=${bastion}:23`] }, /^jump host \S+ connect to host .* Connection refused/],
    [{ sshOption: [`ProxyJump=${bastion}`, "Port=23"] }, /^jump host \S+ can't reach the host: Connection refused/],
    [{ sshOption: [`ProxyJump=${bastion}`], sshUser: "a b" }, /^a b@10.82.0.2: Permission denied/],
    [{ sshOption: [`ProxyJump=trusted@${bastion}:22,${hosts[1]}`] }, /^root$/],
    [{ sshOption: [`ProxyJump=${host}`] }, /^root$/],
  ] as const)("with %j, the outcome is %s", async ([flags, expected]) => {
    expect(await connect(flags).outcome("id -un")).toMatch(expected);
  });

  it.for([
    ["yes", /^root$/, 3],
    ["no", /Host key verification failed/, 1],
  ] as const)("lets a jump host prompt for one login at a time: %s", async ([answer, outcome, prompts]) => {
    const SSH_ASKPASS = join(folder, `answer-${answer}`);
    writeFileSync(SSH_ASKPASS, `#!/bin/sh\necho begin >>"$0.log"; sleep 0.2; echo end >>"$0.log"; echo ${answer}\n`, {
      mode: 0o755,
    });
    const shell = { environment: { ...environment, SSH_ASKPASS, SSH_ASKPASS_REQUIRE: "force" } };
    expect(await connect({ sshOption: ["ProxyJump=untrusted"] }, shell).users()).toEqual(
      Array(3).fill(expect.stringMatching(outcome)),
    );
    expect(readFileSync(`${SSH_ASKPASS}.log`, "utf8")).toBe("begin\nend\n".repeat(prompts));
  });

  it("doesn't reuse another user's control master", async () => {
    const master = spawn("ssh", ["-F", "ssh config", "-MNS", "socket", host], { cwd: folder, env: environment });
    onTestFinished(() => void master.kill());
    await expect.poll(() => existsSync(join(folder, "socket")), { timeout: waitTimeout }).toBe(true);
    expect(await connect({ sshOption: ["ControlPath=socket"], sshUser: "trusted" }).outcome("id -un")).toBe("trusted");
  });

  const backups = ["backups", "c.mesos", "--ssh-config", "ssh config", "--node", "z1"];

  it("connects as the cluster file says, unless a flag overrides it", async () => {
    await mesosc([...backups, "--no-sudo"], { folder, ...withPassword(password) });
    expect(await onHost("grep -c attempt /mnt/attempts")).toBe("0");
    const { results, messages } = await mesosc(backups, { folder, ...withPassword(password) });
    expect(results + messages).not.toMatch(/sudo|SSH|root/);
    expect(await onHost("grep -c attempt /mnt/attempts")).toBe("1");
    expect([await logged("Accepted publickey for root"), await logged("Accepted publickey for asked")]).toEqual([2, 2]);
  });

  const built = resolve("dist/mesosc.js");

  it("doesn't echo the password on a terminal", async () => {
    const command = [process.execPath, built, ...backups].map((word) => `'${word}'`).join(" ");
    const terminal = spawn("script", ["-qc", command, "/dev/null"], { cwd: folder, env: environment });
    let screen = "";
    terminal.stdout.on("data", (bytes: Buffer) => (screen += bytes.toString()));
    await expect.poll(() => screen, { timeout: waitTimeout }).toContain("sudo password for z1: ");
    terminal.stdin.write(`${password}\r`);
    await once(terminal, "close");
    expect(screen).toContain("zookeeper");
    expect(screen).not.toMatch(/leaked|rejected|entered/);
  });

  it("leaves no `ssh` behind when mesosc is killed", async () => {
    writeFileSync(join(folder, "pids"), "");
    const pids = (): string[] => readFileSync(join(folder, "pids"), "utf8").match(/\d+/g) ?? [];
    const child = spawn(
      process.execPath,
      [built, ...backups, "--deadline", "3600", "--ssh-option", `ProxyJump=${silent}`],
      { cwd: folder, env: environment },
    );
    await expect.poll(pids, { timeout: waitTimeout }).toHaveLength(2);
    child.kill("SIGKILL");
    await expect.poll(() => pids().filter((pid) => existsSync(`/proc/${pid}/exe`)), { timeout: 20_000 }).toEqual([]);
  });
});
