// SysV scripts start, stop, restart and report on real processes.
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { afterEach, describe, expect, it } from "vitest";
import type { Service } from "../../../../src/compiler/generate/tree.ts";
import { tryTo } from "../../../../src/support/try-to.ts";
import { aService, definition, logLibrary, sysvLibrary } from "../../../helpers/init.ts";
import { waitTimeout } from "../../../helpers/timeouts.ts";
import { run } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import { redHatFunctions } from "./red-hat-functions.ts";

interface Sandbox {
  readonly folder: string;
  readonly script: string;
  readonly library: string;
  /** Runs the script and returns its exit status. */
  call(action: string): number;
  outputOf(action: string): string;
  pid(file: "pid" | "program"): number | undefined;
  log(): string;
}

const sandboxes: Sandbox[] = [];

/** A node's script, relocated to temporary directories. */
function sandbox(platform: string, shell: string, changes: Partial<Service>): Sandbox {
  const folder = mkdtempSync(join(tmpdir(), "mesosc-sysv-"));
  chmodSync(folder, 0o755);
  const service = aService({
    command: ["/bin/sleep", "600"],
    restartDelaySeconds: 1,
    stopTimeoutSeconds: 2,
    openFiles: 512,
    ...changes,
  });
  const script = join(folder, service.name);
  const relocated = (text: string): string =>
    text
      .replace("#!/bin/sh", `#!/bin/${shell}`)
      .replace("setsid /bin/sh", `setsid /bin/${shell}`)
      .replaceAll("/var/lock/subsys", join(folder, "subsys"))
      .replaceAll(/\/etc(\/rc\.d)?\/init\.d|\/etc\/mesosc\/lib|\/var\/(run|log)/g, folder);
  mkdirSync(join(folder, "subsys"));
  const library = join(folder, "sysv.sh");
  writeFileSync(library, relocated(sysvLibrary));
  writeFileSync(join(folder, "log.sh"), logLibrary);
  writeFileSync(script, relocated(definition("sysv", platform, service)), { mode: 0o755 });
  writeFileSync(join(folder, "functions"), redHatFunctions);
  const made: Sandbox = {
    folder,
    script,
    library,
    call: (action) => run(script, [action]).status,
    outputOf: (action) => run(script, [action]).stdout,
    pid(file) {
      // The supervisor deletes and rewrites the file during a restart.
      const text = tryTo(() => readFileSync(join(folder, `${service.name}.${file}`), "utf8")) ?? "";
      return text === "" ? undefined : Number(text.split(" ")[0]);
    },
    log: () => readFileSync(join(folder, `${service.name}.log`), "utf8"),
  };
  sandboxes.push(made);
  return made;
}

afterEach(() => {
  for (const { folder, call, pid } of sandboxes.splice(0)) {
    call("stop");
    for (const left of [pid("pid"), pid("program")])
      if (left !== undefined && isAlive(left)) process.kill(left, "SIGKILL");
    rmSync(folder, { recursive: true, force: true });
  }
});

/** Whether a process is alive and not a zombie. */
function isAlive(pid: number | undefined): boolean {
  const stat = tryTo(() => readFileSync(`/proc/${String(pid)}/stat`, "utf8"));
  return stat !== undefined && !/^\d+ \(.*\) [ZX] /s.test(stat);
}

async function until(what: () => boolean): Promise<void> {
  const end = Date.now() + waitTimeout;
  while (Date.now() < end) {
    if (what()) return;
    await pause(20);
  }
  throw new Error("timed out");
}

function kill(pid: number | undefined, signal: NodeJS.Signals): void {
  if (pid === undefined) throw new Error("no such process");
  process.kill(pid, signal);
}

const isInstalled = !lacks("root", "start-stop-daemon", "util-linux", "dash");

describe.skipIf(!isInstalled).each([
  ["debian7", "dash"],
  ["debian7", "bash"],
  // sh is bash on Red Hat.
  ["centos6", "bash"],
])("%s under %s", (platform, shell) => {
  const box = (changes: Partial<Service> = {}): Sandbox => sandbox(platform, shell, changes);

  it("starts and stops only once, with the exit codes of the LSB", () => {
    const { call, pid } = box();
    expect(call("status")).toBe(3);
    expect(call("start")).toBe(0);
    expect(call("status")).toBe(0);
    const program = pid("program");
    expect(isAlive(program)).toBe(true);
    expect(call("start")).toBe(0);
    expect(pid("program")).toBe(program);
    expect(call("stop")).toBe(0);
    expect(isAlive(program)).toBe(false);
    expect(call("status")).toBe(3);
    expect(call("stop")).toBe(0);
  });

  it("restarts a daemon that died", async () => {
    const { call, pid } = box();
    call("start");
    const first = pid("program");
    kill(first, "SIGKILL");
    await until(() => ![undefined, first].includes(pid("program")));
    expect(call("status")).toBe(0);
  });

  it("reports that a restart is pending, and can be stopped in the meantime", async () => {
    const { call, outputOf, pid } = box({ restartDelaySeconds: 600 });
    call("start");
    const supervisor = pid("pid");
    kill(pid("program"), "SIGKILL");
    await until(() => call("status") === 1);
    expect(outputOf("status")).toContain("starts it again within 600 s");
    expect(call("stop")).toBe(0);
    expect(isAlive(supervisor)).toBe(false);
    expect(call("status")).toBe(3);
  });

  it("stop waits for a supervisor that is slow to exit", () => {
    const { library, call, pid } = box({ stopTimeoutSeconds: 600 });
    const slow = readFileSync(library, "utf8").replace("supervise\n    exit", "supervise; sleep 0.5; exit");
    expect(slow).toContain("sleep 0.5");
    writeFileSync(library, slow);
    call("start");
    const supervisor = pid("pid");
    expect(call("stop")).toBe(0);
    expect(isAlive(supervisor)).toBe(false);
  });

  it("the supervisor exits at once, whichever line the signal interrupts", () => {
    const { script, library } = box({ restartDelaySeconds: 6000, command: ["/bin/false"] });
    const lines = readFileSync(library, "utf8").split("\n");
    const first = lines.findIndex((line) => line.includes("trap ")) + 1;
    const last = lines.findIndex((line) => line.includes('wait "$pause"'));
    expect(last).toBeGreaterThan(first);
    for (let index = first; index <= last; index++) {
      writeFileSync(library, [...lines.slice(0, index), "kill -s TERM $$", ...lines.slice(index)].join("\n"));
      const { status } = run("timeout", ["-s", "KILL", String(waitTimeout / 1000), script, "supervise"]);
      expect(status, lines[index]).toBe(0);
    }
  });

  it("gives the supervisor a different name from the service", async () => {
    const { call, pid } = box();
    call("start");
    const name = (): string => readFileSync(`/proc/${String(pid("pid"))}/comm`, "utf8");
    await expect.poll(name, { timeout: waitTimeout }).toBe("supervise-probe\n");
  });

  it("restarts a daemon whose supervisor was killed", async () => {
    const { call, outputOf, pid } = box();
    call("start");
    const orphan = pid("program");
    kill(pid("pid"), "SIGKILL");
    await until(() => !isAlive(pid("pid")));
    expect(outputOf("status")).toContain("its supervisor is not");
    expect(call("start")).toBe(0);
    expect(isAlive(orphan)).toBe(false);
    expect(call("status")).toBe(0);
  });

  it("does not mistake another process for its own because of a stale PID file", () => {
    const { folder, call } = box();
    writeFileSync(join(folder, "probe.pid"), `${process.pid}\n`);
    writeFileSync(join(folder, "probe.program"), `${process.pid} 1\n`);
    expect(call("status")).toBe(1);
    expect(call("stop")).toBe(0);
    expect(call("start")).toBe(0);
  });

  it("restarts, and with try-restart only a running service", () => {
    const { call, pid } = box();
    expect(call("try-restart")).toBe(0);
    expect(call("status")).toBe(3);
    expect(call("restart")).toBe(0);
    const first = pid("program");
    expect(call("force-reload")).toBe(0);
    expect(call("status")).toBe(0);
    expect(isAlive(first)).toBe(false);
  });

  it("kills a daemon that ignores the signal, after the timeout", () => {
    const { call, pid } = box({ command: ["/bin/sh", "-c", "trap '' TERM; while :; do sleep 1; done"] });
    call("start");
    const program = pid("program");
    expect(call("stop")).toBe(0);
    expect(isAlive(program)).toBe(false);
  });

  it.each(["process", "group"] as const)("stop ends the %s", async (ends) => {
    // The process would outlast the test's timeout.
    const script = 'sleep 6000 & echo "$!" >"$0"; wait';
    const folder = mkdtempSync(join(tmpdir(), "mesosc-child-"));
    const { call } = box({ kill: ends, command: ["/bin/sh", "-c", script, join(folder, "child")] });
    call("start");
    await until(() => existsSync(join(folder, "child")) && readFileSync(join(folder, "child"), "utf8") !== "");
    const child = Number(readFileSync(join(folder, "child"), "utf8"));
    expect(call("stop")).toBe(0);
    if (ends === "process") {
      expect(isAlive(child)).toBe(true);
      process.kill(child, "SIGKILL");
    }
    await until(() => !isAlive(child));
    rmSync(folder, { recursive: true });
  });

  it("runs the daemon with its user, directory, environment and limits", async () => {
    const folder = mkdtempSync(join(tmpdir(), "mesosc-environment-"));
    chmodSync(folder, 0o755);
    const environmentFile = join(folder, "env");
    writeFileSync(environmentFile, 'A="it\'s\n$5"\n'.replace("$", "\\$"), { mode: 0o600 });
    const directory = join(folder, "work dir");
    const { call, log } = box({
      command: [
        "/bin/sh",
        "-c",
        'printf "<%s>" "$(id -un)" "$(id -Gn)" "$(pwd)" "$A" "$B" "$(ulimit -n)" "$1"; sleep 600',
        "x",
        "$y'",
      ],
      environment: [{ name: "B", value: "`b`" }],
      environmentFile,
      user: "daemon",
      workingDirectory: directory,
    });
    mkdirSync(directory, { mode: 0o755 });
    expect(call("start")).toBe(0);
    await until(() => log().includes("y'>"));
    expect(log()).toBe(`<daemon><daemon><${directory}><it's\n$5><\`b\`><512><$y'>`);
    rmSync(folder, { recursive: true });
  });

  it("does not restart a daemon that has restarts disabled or that exited successfully", async () => {
    const { call, pid } = box({ restart: "no" });
    const well = box({ restart: "on-failure", successStatus: [137] });
    expect([call("start"), well.call("start")]).toEqual([0, 0]);
    kill(pid("program"), "SIGKILL");
    kill(well.pid("program"), "SIGKILL");
    await until(() => call("status") === 3 && well.call("status") === 3);
    expect(well.log()).toContain("ended with status 137");
  });

  it("hides its log from other users, and the readable logs that it finds", async () => {
    const fresh = box({ command: ["/bin/sh", "-c", "echo opensesame; umask; sleep 600"] });
    const upgraded = box({});
    const logs = ["probe.log", "probe.log.1.gz", "probe.log-20270105"].map((name) => join(upgraded.folder, name));
    for (const path of logs) writeFileSync(path, "opensesame", { mode: 0o644 });
    expect([fresh.call("start"), upgraded.call("start")]).toEqual([0, 0]);
    await until(() => fresh.log() === "opensesame\n0022\n");
    const paths = [join(fresh.folder, "probe.log"), ...logs];
    const { stdout, stderr } = run("chroot", ["--userspec=nobody:", "/", "cat", ...paths]);
    expect([stdout, stderr.match(/Permission denied/g)?.length]).toEqual(["", paths.length]);
  });

  it("limits the size of its log, without a restart", async () => {
    const script =
      'head -c 53000000 /dev/zero; while [ -s "$(readlink /proc/$$/fd/1)" ]; do sleep 0.1; done; echo later; sleep 600';
    const { folder, call, log } = box({ command: ["/bin/sh", "-c", script] });
    for (const number of [1, 2, 3, 4]) writeFileSync(join(folder, `probe.log.${number}.gz`), String(number));
    call("start");
    const modes = (): readonly string[] =>
      readdirSync(folder)
        .filter((name) => name.startsWith("probe.log"))
        .map((name) => `${name} ${statSync(join(folder, name), { throwIfNoEntry: false })?.mode.toString(8) ?? ""}`);
    await until(() => statSync(join(folder, "probe.log")).size === "later\n".length);
    const names = ["", ".1.gz", ".2.gz", ".3.gz", ".4.gz"].map((suffix) => `probe.log${suffix} 100640`);
    await expect.poll(modes, { timeout: waitTimeout }).toEqual(names);
    expect([log(), readFileSync(join(folder, "probe.log.4.gz"), "utf8")]).toEqual(["later\n", "3"]);
  });

  it("reports missing files and unsupported actions", () => {
    expect(box({ command: ["/nowhere/program"] }).call("start")).toBe(5);
    expect(box({ environmentFile: "/nowhere/file" }).call("start")).toBe(6);
    expect(box().call("reload")).toBe(3);
    expect(box().call("dance")).toBe(2);
  });
});

it.skipIf(!isInstalled)("a lock file marks the services that Red Hat's rc has to stop", () => {
  const { folder, call } = sandbox("centos6", "bash", {});
  call("start");
  expect(existsSync(join(folder, "subsys/probe"))).toBe(true);
  call("stop");
  expect(existsSync(join(folder, "subsys/probe"))).toBe(false);
  writeFileSync(join(folder, "subsys/probe"), "");
  expect(call("status")).toBe(2);
});
