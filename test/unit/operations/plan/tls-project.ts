// A deployed project with TLS, for the tests of renewals and CA rotations.
import { cpSync, lstatSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { certificatesIn } from "../../../../src/support/pem-text.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";

export const hosts = "cluster c { os = debian12 }\nnode z[1..3] at 10.0.0.[1..3]\n";
export const ensemble = (settings = "tls = true"): string =>
  `${hosts}ensemble main on z* { ${settings} }\nclient app { zk = main/app }\n`;

export type Progress = "former" | "round1/records" | "round2/records" | "records";

export class Project {
  /** It stays until the run ends, because test files share the project that has the certificates. */
  readonly folder = temporaryFolder({}, () => {});

  path(name: string): string {
    return join(this.folder, name);
  }

  read(name: string): string {
    return readFileSync(this.path(name), "utf8");
  }

  edit(source: string): void {
    writeCluster(this.path("cluster.mesos"), source);
  }

  async run(command: string): Promise<string> {
    const { exitCode, results, messages } = await mesosc(command.split(" "), { folder: this.folder });
    expect(exitCode, messages + results).toBe(0);
    return results;
  }

  compile(): Promise<string> {
    return this.run("compile cluster.mesos --format ansible");
  }

  /** Writes the state file for the last compile, with the progress of z1 and of the other nodes. */
  deploy(first: Progress = "records", others = first): void {
    const lines = [first, others, others].map((file, index) => this.read(`out/z${index + 1}/.services/${file}`));
    writeFileSync(this.path("out.deployed"), lines.join(""));
  }

  async plan(): Promise<string> {
    const { results, messages } = await mesosc(["plan"], { folder: this.folder });
    const problems = messages.split("\n").filter((line) => /^error|way-unsafe\]/.test(line));
    return [...problems, results.trim()].join("\n").replaceAll("`", "");
  }

  async stages(flags = ""): Promise<string> {
    const { steps } = JSON.parse(await this.run(`plan --format json ${flags}`.trim())) as {
      steps: { service: string; rotation?: string; wait: string; text: string }[];
    };
    return steps
      .map(({ rotation, wait, text }) => (rotation ?? wait) + (text.includes("pauses here") ? ", stop" : ""))
      .join(", ");
  }

  /** The files among `names` whose first certificate is in the archive that z1 gets. */
  delivered(script: string, names: readonly string[]): readonly string[] {
    const all = certificatesIn(this.read(`out/z1/.services/${script}.sh`).split("\n# The archive\n")[1] ?? "");
    return names.filter((name) => all.includes(certificatesIn(this.read(name))[0] ?? ""));
  }

  /** Like `mesosc certs --new-ca`, whose result all tests share. */
  replaceCa(): void {
    cpSync(this.path("new"), this.path("certs/c"), { recursive: true });
  }
}

let issued: Project | undefined;

/** A project whose `old` and `new` directories have the certificates before and after `--new-ca`. */
export async function deployed(source = ensemble()): Promise<Project> {
  if (issued === undefined) {
    issued = new Project();
    issued.edit(ensemble());
    for (const [name, command] of Object.entries({ old: "certs", new: "certs --new-ca" })) {
      await issued.run(command);
      // The layout of mesosc 0.5, with the keys in the certificate directory.
      const filter = (path: string): boolean => !lstatSync(path).isSymbolicLink();
      for (const from of ["certs/c", "secrets/certs/c"])
        cpSync(issued.path(from), issued.path(name), { recursive: true, filter });
    }
  }
  const project = new Project();
  for (const name of ["old", "new"]) cpSync(issued.path(name), project.path(name), { recursive: true });
  cpSync(project.path("old"), project.path("certs/c"), { recursive: true });
  project.edit(source);
  await project.compile();
  project.deploy();
  return project;
}

export async function rotating(source?: string): Promise<Project> {
  const project = await deployed(source);
  project.replaceCa();
  return project;
}

export const files = ["old/ca.pem", "new/ca.pem", "old/nodes/z1.pem", "new/nodes/z1.pem"] as const;
export const [oldCa, newCa, oldKey, newKey] = files;
