// A reader of the manual, who types its commands on a terminal and answers their questions.
import { once } from "node:events";
import { appendFileSync, copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { expect, it } from "vitest";
import { closeLabs } from "../../e2e/boot/lab.ts";
import type { Node } from "../../e2e/boot/node.ts";
import { quickAnsible } from "../../e2e/boot/quick-ansible.ts";
import { quickJava } from "../../helpers/java.ts";
import type { Shell } from "../../helpers/manual.ts";
import { lacks, rollouts } from "../../helpers/needs.ts";
import { mesoscBuild } from "./checkout.ts";
import { defaultInstallation, installations, network } from "./cluster-files.ts";
import { openEnvironment, type Disks, type Environment } from "./environment.ts";
import { createLog } from "./report.ts";
import { startInLab } from "./scripts.ts";

export interface Reader extends Environment {
  /** The first three hosts. */
  readonly servers: readonly Node[];
  /** Runs in the checkout. `mesosc` is on the PATH, and `~/.ssh/config` has the login. */
  readonly terminal: Shell;
  /** Further variables of the terminal. */
  readonly variables: Record<string, string>;
  /** Runs a script that the manual doesn't show, expects it to succeed, and returns its output. */
  readonly run: (script: string) => Promise<string>;
  /** Writes `cluster.mesos`. */
  readonly edit: (source: string) => void;
}

/** The lab gives every service this variable, which `status` would otherwise report as drift. */
export const labVariable = `JAVA_TOOL_OPTIONS = "${quickJava}"`;

/** The ensemble of the guides, on the first three hosts. */
export function prod(settings = "", clusterSettings = "firewall = none"): string {
  return `cluster prod { os = debian12  ${clusterSettings} }
node zk[1..3] at ${network}.[1..3]
ensemble main on zk* {
  ${installations[defaultInstallation]}
  jvm { heap = 64MB }
  environment { ${labVariable} }
  ${settings}
}
`;
}

export function onHost(host: Node): Shell {
  return async (script) => {
    const { status, stdout } = await host.run("bash", "-c", `exec 2>&1; cd\n${script}`);
    return { exit: status, output: stdout };
  };
}

export function manualScenario(
  name: string,
  { hosts = 3, ...disks }: Disks & { readonly hosts?: number },
  body: (reader: Reader) => Promise<void>,
): void {
  it.skipIf(lacks(...rollouts, "curl", "git", "nft", "sudo", "util-linux"))(name, async ({ onTestFinished }) => {
    onTestFinished(closeLabs);
    await body(await openReader(await openEnvironment(hosts, createLog(name), disks)));
  });
}

async function openReader(environment: Environment): Promise<Reader> {
  const { checkout, hosts, sshVariables } = environment;
  const home = await makeHome(environment);
  const variables: Record<string, string> = {
    PATH: `${home}/bin:${process.env["PATH"]}`,
    LC_ALL: "C.UTF-8",
    NO_COLOR: "1",
    SHELL: "/bin/bash",
    TERM: "dumb",
    ...quickAnsible(home),
    ...sshVariables,
  };
  const terminal: Shell = (script) => type(environment, `cd "${checkout.folder}"\n${script}`, variables);
  return {
    ...environment,
    servers: [hosts.z1, hosts.z2, hosts.z3],
    terminal,
    variables,
    async run(script) {
      const { exit, output } = await terminal(`set -eo pipefail\n${script}`);
      expect(exit, `${script}\n${output}`).toBe(0);
      return output;
    },
    edit: (source) => checkout.write("cluster.mesos", source),
  };
}

/** `ssh` ignores HOME, so the lab also gets its own /etc/passwd. */
async function makeHome({ lab, checkout, sshVariables }: Environment): Promise<string> {
  const home = join(checkout.folder, "../home");
  for (const folder of ["bin", ".ssh"]) mkdirSync(join(home, folder), { recursive: true });
  writeFileSync(`${home}/bin/mesosc`, `#!/bin/sh\nexec "${process.execPath}" "${mesoscBuild}" "$@"\n`, { mode: 0o755 });
  copyFileSync(sshVariables["SSH_CONFIG"] ?? "", `${home}/.ssh/config`);
  writeFileSync(`${home}/passwd`, readFileSync("/etc/passwd", "utf8").replace(/^(root:.*:).*(:.*)$/m, `$1${home}$2`));
  expect(await lab.run("mount", "--bind", `${home}/passwd`, "/etc/passwd")).toMatchObject({ status: 0 });
  return home;
}

const answers = [
  { question: /(Accept the downtime|(Apply to|these \w+ of) cluster \S+)\? \[y\/N\] $/, answer: "y" },
  // The other questions offer a flag, and would hide that the manual's command lacks it.
  { question: /\[y\/N\] $/, answer: "n" },
  { question: /type its name: $/, answer: "main" },
  { question: /press Enter for \d+: $/, answer: "" },
  // Without a recommended copy, the restore fails instead of waiting.
  { question: /press Enter to quit: $/, answer: "" },
];

async function type({ lab, log }: Environment, script: string, env: NodeJS.ProcessEnv): ReturnType<Shell> {
  const command = ["script", "--quiet", "--return", "--command", `stty cols 200 rows 50\n${script}`, "/dev/null"];
  const child = startInLab(lab, command, { env, stdio: ["pipe", "pipe", "inherit"] });
  const start = Date.now();
  let output = "";
  appendFileSync(log, `$ ${script}\n`);
  child.stdout?.setEncoding("utf8").on("data", (data: string) => {
    const text = stripVTControlCharacters(data).replaceAll("\r", "");
    appendFileSync(log, text);
    output += text;
    const asked = answers.find(({ question }) => question.test(output));
    if (asked !== undefined && text !== "") child.stdin?.write(`${asked.answer}\n`);
  });
  await once(child, "close");
  appendFileSync(log, `[exit: ${child.exitCode}, after ${Math.round((Date.now() - start) / 1000)} s]\n\n`);
  return { exit: child.exitCode, output };
}
