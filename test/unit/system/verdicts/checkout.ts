// A Git checkout that has one kind of earlier state, and the commands that compare a cluster with that state.
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { MANIFEST } from "../../../../src/compiler/emit/output.ts";
import { changeCodes } from "../../../../src/compiler/reporting.ts";
import { mesosc, type Outcome } from "../../../helpers/cli.ts";
import { plainText, type Editor } from "../../surfaces/lsp/editor.ts";
import { environment, type Files } from "./edits.ts";

export type State = "last compile" | "state file" | "snapshot" | "revision";
export type Command = "check" | "editor" | "plan" | "compile" | "compile --format snapshot";

/** The combinations that exist. The command that replaces the state comes last. */
const commandsByState: Readonly<Record<State, readonly Command[]>> = {
  "last compile": ["check", "editor", "plan", "compile"],
  "state file": ["check", "editor", "plan", "compile"],
  snapshot: ["check", "editor", "compile", "compile --format snapshot"],
  revision: ["plan"],
};

export const states = Object.keys(commandsByState) as readonly State[];

const pathsByState: Readonly<Record<State, string>> = {
  "last compile": "out",
  "state file": "out.deployed",
  snapshot: "cluster.snap",
  revision: ".git",
};

export interface Finding {
  readonly code: string;
  readonly severity: string;
  /** With its help and its note. */
  readonly text: string;
  readonly file: string;
  /** Starts at 1. */
  readonly line: number;
}

export interface Observation {
  readonly checkout: Checkout;
  readonly command: Command;
  /** Only those about the change. */
  readonly findings: readonly Finding[];
  /** `blocked`, `accepted`, or what the command did that is neither. */
  readonly result: string;
  readonly output: string;
}

export class Checkout {
  readonly folder: string;
  /** Without them, the checkout also lacks the private keys and the digest key, as a pull request's does. */
  readonly hasSecrets: boolean;
  readonly state: State;

  constructor(folder: string, state: State = "revision", hasSecrets = true) {
    this.folder = folder;
    this.state = state;
    this.hasSecrets = hasSecrets;
  }

  get name(): string {
    return this.hasSecrets ? this.state : `${this.state} without secrets`;
  }

  /** `compile` requires the secrets. */
  get commands(): readonly Command[] {
    return commandsByState[this.state].filter((command) => this.hasSecrets || command !== "compile");
  }

  /** A copy in a new directory, without the other earlier states. */
  copyWith(state: State, hasSecrets: boolean): Checkout {
    const others = states.filter((each) => each !== state).map((each) => pathsByState[each]);
    const omitted = hasSecrets ? others : [...others, "secrets"];
    const copy = new Checkout(mkdtempSync(`${this.folder}-`), state, hasSecrets);
    const filter = (path: string): boolean => !omitted.includes(relative(this.folder, path));
    cpSync(this.folder, copy.folder, { recursive: true, verbatimSymlinks: true, filter });
    return copy;
  }

  read(name: string): string {
    return readFileSync(join(this.folder, name), "utf8");
  }

  write(files: Files): void {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.folder, name)), { recursive: true });
      writeFileSync(join(this.folder, name), text);
    }
  }

  remove(...names: readonly string[]): void {
    for (const name of names) rmSync(join(this.folder, name), { recursive: true, force: true });
  }

  shell(script: string): void {
    execFileSync("sh", ["-ec", script], { cwd: this.folder });
  }

  run(command: string): Promise<Outcome> {
    return mesosc(command.split(" "), { folder: this.folder, environment: this.hasSecrets ? environment : {} });
  }

  /** For the steps that prepare a comparison. */
  async succeed(command: string): Promise<void> {
    const { exitCode, results, messages } = await this.run(command);
    if (exitCode !== 0) throw new Error(`\`mesosc ${command}\` failed:\n${results}${messages}`);
  }

  /** Compiles, and writes the state file as a rollout does, from the records that the playbook stores on the hosts. */
  async deploy(): Promise<void> {
    await this.succeed("compile cluster.mesos --format ansible");
    const records = readdirSync(join(this.folder, "out"))
      .map((node) => join("out", node, ".services/records"))
      .filter((name) => existsSync(join(this.folder, name)));
    // Beyond ten equal nodes, a file has only differences. That many occur only without a role, and so without records.
    const state = records
      .map((name) => this.read(name))
      .filter((text) => text.startsWith('{"node":'))
      .join("");
    // Later compiles would keep the playbook, which takes time.
    this.remove("out");
    await this.succeed("compile cluster.mesos");
    this.write({ "out.deployed": state });
  }

  async observe(command: Command, editor: Editor): Promise<Observation> {
    const observed = command === "editor" ? await this.#openIn(editor) : await this.#runCommand(command);
    const findings = observed.findings.filter(({ code }) => changeCodes.includes(code));
    return { ...observed, findings, checkout: this, command };
  }

  async #runCommand(command: Exclude<Command, "editor">): Promise<Pick<Observation, "findings" | "result" | "output">> {
    const words = {
      check: "check cluster.mesos",
      plan: `plan cluster.mesos --format markdown${this.state === "revision" ? " --since main" : ""}`,
      compile: "compile cluster.mesos",
      "compile --format snapshot": "compile cluster.mesos --format snapshot -o cluster.snap",
    }[command];
    const isCompile = command.startsWith("compile");
    const before = this.#records();
    const { exitCode, results, messages } = await this.run(words);

    // A blocked plan is still printed, and a blocked compile writes nothing.
    const signs = [exitCode === 1];
    if (command === "plan") signs.push(results.includes("### Blocked"));
    const isUntouched = this.#records() === before;
    // An edit doesn't have to change any file.
    const isUpToDate = async (): Promise<boolean> =>
      exitCode === 0 && (await this.run(`${words} --check`)).exitCode === 0;
    if (isCompile) signs.push(isUntouched && !(await isUpToDate()));
    if (this.state === "snapshot") this.remove("out");

    const isConsistent = exitCode !== 2 && new Set(signs).size === 1;
    const verdict = exitCode === 1 ? "blocked" : "accepted";
    return {
      findings: findingsIn(command === "check" ? results : messages),
      result: isConsistent ? verdict : `exit code ${exitCode}, which contradicts its output`,
      output: messages + results,
    };
  }

  /** The manifest has a digest of each file in the output directory. */
  #records(): string {
    const names = [`out/${MANIFEST}`, "out.deployed", "cluster.snap"];
    return names.map((name) => (existsSync(join(this.folder, name)) ? this.read(name) : "")).join("\0");
  }

  async #openIn(editor: Editor): Promise<Pick<Observation, "findings" | "result" | "output">> {
    const main = relative(editor.folder, join(this.folder, "cluster.mesos"));
    await editor.open(main, this.read("cluster.mesos"));
    await editor.diagnostics(main);
    const latest = new Map(editor.published.map(({ uri, diagnostics }) => [fileURLToPath(uri), diagnostics]));
    await editor.close(main);
    const findings = [...latest]
      .filter(([path]) => path.startsWith(`${this.folder}/`))
      .flatMap(([path, diagnostics]) =>
        diagnostics.map(({ code, severity = 0, message, range }) => ({
          code: String(code),
          severity: ["error", "warning", "information", "hint"][severity - 1] ?? "",
          text: plainText(message),
          file: relative(this.folder, path),
          line: range.start.line + 1,
        })),
      );
    return {
      findings,
      result: findings.some(({ severity }) => severity === "error") ? "blocked" : "accepted",
      output: findings.map(({ severity, code, text }) => `${severity}[${code}]: ${text}\n`).join(""),
    };
  }
}

/** Reads the diagnostics that a command prints for a terminal. */
export function findingsIn(output: string): readonly Finding[] {
  return output.split(/^(?=\w+\[[\w-]+\]: )/m).flatMap((text) => {
    const [, word, code] = /^(error|warning|notice)\[([\w-]+)\]: /.exec(text) ?? [];
    const severity = word === "notice" ? "information" : word;
    const [, file = "", line] = /(?:┌─ |\()(\S+):(\d+):\d+\)?$/m.exec(text) ?? [];
    return severity === undefined || code === undefined ? [] : [{ code, severity, text, file, line: Number(line) }];
  });
}
