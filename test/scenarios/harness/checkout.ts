// An operator's working copy, in which mesosc and the playbook run.
import { once } from "node:events";
import { appendFileSync, closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { scaledSeconds } from "../../helpers/timeouts.ts";
import type { Lab } from "../../e2e/boot/lab.ts";
import { quickAnsible } from "../../e2e/boot/quick-ansible.ts";
import { driver, type Driver } from "./driver.ts";
import { killGroup, startInLab } from "./scripts.ts";
import { writeCluster } from "../../helpers/folder.ts";

export const mesoscBuild = resolve(process.env["MESOSC"] ?? join(import.meta.dirname, "../../../dist/mesosc.js"));

export interface Result {
  readonly exit: number | "killed" | "hung";
  readonly output: string;
}

export interface Job extends Promise<Result> {
  kill(): void;
}

export interface JobOptions {
  /** Runs like a CI job: in new PID and UTS namespaces, with this host name. */
  readonly container?: string;
  /** After this many seconds, the job is killed and counts as hung. */
  readonly deadline?: number;
}

export interface Checkout {
  readonly folder: string;
  /** A cluster file gets the required settings that it omits, until `writeVerbatim` is called. */
  write(path: string, content: string): void;
  /** For a scenario about those settings, or about an earlier release that requires others. */
  writeVerbatim(): void;
  read(path: string): string;
  /** Runs a script in which `mesosc` is the build under test. */
  run(script: string, options?: JobOptions): Job;
  /** Writes the cluster file, and rolls it out. `driver` is for scenarios about a feature of one driver. */
  rollOut(clusterFile: string, args?: string, options?: JobOptions & { readonly driver?: Driver }): Job;
}

export interface Controller {
  readonly lab: Lab;
  /** `SSH_CONFIG`, and Ansible's variables for SSH. */
  readonly sshVariables: Readonly<Record<string, string>>;
  /** The file that receives the output of all jobs. */
  readonly log: string;
  /** The result of each rollout, in the order in which they ended. */
  readonly rollouts: Result[];
}

let jobCount = 0;

export function openCheckout(folder: string, controller: Controller): Checkout {
  mkdirSync(folder, { recursive: true });
  const env = {
    PATH: process.env["PATH"],
    LC_ALL: "C.UTF-8",
    NO_COLOR: "1",
    XDG_CACHE_HOME: join(folder, ".cache"),
    ...quickAnsible(folder),
    ...controller.sshVariables,
    ANSIBLE_TIMEOUT: String(scaledSeconds(10)),
  };
  let isVerbatim = false;
  const write = (path: string, content: string): void =>
    (path.endsWith(".mesos") && !isVerbatim ? writeCluster : writeFileSync)(join(folder, path), content);

  function run(script: string, { container, deadline = 300 }: JobOptions = {}): Job {
    const id = ++jobCount;
    const outputFile = join(controller.lab.folder, `job-${id}.log`);
    const output = openSync(outputFile, "w");
    const prelude = `mesosc() { "${process.execPath}" "${mesoscBuild}" "$@"; }; cd "${folder}"`;
    const isolate = ["unshare", "--uts", "--pid", "--fork", "--kill-child", "--mount-proc"];
    const command =
      container === undefined
        ? ["bash", "-c", `${prelude}\n${script}`]
        : [...isolate, "bash", "-c", `${prelude}; hostname ${container}\n${script}; exit`];
    const connections = container === undefined ? basename(folder) : id;
    const child = startInLab(controller.lab, command, {
      env: { ...env, ANSIBLE_SSH_CONTROL_PATH_DIR: `/run/ssh-${connections}` },
      stdio: ["ignore", output, output],
    });
    closeSync(output);
    const start = Date.now();
    let hung = false;
    const timer = setTimeout(
      () => {
        hung = true;
        killGroup(child);
      },
      scaledSeconds(deadline) * 1000,
    );
    const result = once(child, "exit").then((): Result => {
      clearTimeout(timer);
      const exit = child.exitCode ?? (hung ? "hung" : "killed");
      const text = readFileSync(outputFile, "utf8");
      const seconds = Math.round((Date.now() - start) / 1000);
      appendFileSync(controller.log, `$ ${script}\n${text}[exit: ${exit}, after ${seconds} s]\n\n`);
      return { exit, output: text };
    });
    return Object.assign(result, { kill: () => killGroup(child) });
  }

  return {
    folder,
    write,
    writeVerbatim: () => void (isVerbatim = true),
    read: (path) => readFileSync(join(folder, path), "utf8"),
    run,
    rollOut(clusterFile, args = "", options = {}) {
      write("prod.mesos", clusterFile);
      const job = run((options.driver ?? driver).rollOut(args), options);
      // If the lab closes first, the job has no result.
      job.then((result) => controller.rollouts.push(result)).catch(() => undefined);
      return job;
    },
  };
}
