// Runs the playbook in ansible/, which templates the same files as mesosc does for the benchmark cluster.
import { spawnSync } from "node:child_process";
import { lstatSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { inventoryOf } from "./cluster.ts";
import { time } from "./measure.ts";

/** Undefined if Ansible is not installed. */
export function ansibleVersion(): string | undefined {
  const { stdout } = spawnSync("ansible-playbook", ["--version"], { encoding: "utf8" });
  return /core (\S+)\]/.exec(stdout ?? "")?.[1];
}

/**
 * Writes the files of all nodes to `output`, and returns the elapsed milliseconds. `scratch` holds Ansible's temporary files.
 * The playbook copies mesosc's shell libraries from `compiled`, as it would copy a role's static files.
 */
export function timePlaybook(nodes: number, output: string, scratch: string, compiled: string): number {
  const inventory = join(scratch, "inventory.json");
  writeFileSync(inventory, JSON.stringify(inventoryOf(nodes)));
  const directory = join(import.meta.dirname, "ansible");
  const env: NodeJS.ProcessEnv = {
    ...process.env,
    ANSIBLE_CONFIG: join(directory, "ansible.cfg"),
    ANSIBLE_LOCAL_TEMP: join(scratch, "ansible-local"),
    ANSIBLE_REMOTE_TMP: join(scratch, "ansible-remote"),
    TMPDIR: scratch,
  };
  // It would make Python recompile any module whose bytecode isn't cached yet, in every task.
  delete env["PYTHONDONTWRITEBYTECODE"];
  const variables = JSON.stringify({ output, libraries: join(compiled, "master1/etc/mesosc/lib") });
  return time(["ansible-playbook", "-i", inventory, "-e", variables, join(directory, "site.yml")], { env });
}

/** Throws unless both outputs have the same paths, contents, modes and link targets. Only mesosc writes a manifest. */
export function requireSameFiles(fromMesosc: string, fromAnsible: string): void {
  const [expected, actual] = [describeTree(fromMesosc), describeTree(fromAnsible)];
  expected.delete("mesosc.json");
  const paths = new Set([...expected.keys(), ...actual.keys()]);
  const different = [...paths].filter((path) => expected.get(path) !== actual.get(path));
  if (different.length > 0)
    throw new Error(`bench/ansible doesn't write the same files as mesosc:\n${different.slice(0, 20).join("\n")}`);
}

function describeTree(root: string): Map<string, string> {
  const describe = (path: string): string => {
    const status = lstatSync(path);
    if (status.isSymbolicLink()) return `link ${readlinkSync(path)}`;
    return `${status.mode} ${status.isFile() ? readFileSync(path, "latin1") : ""}`;
  };
  return new Map(
    readdirSync(root, { recursive: true, encoding: "utf8" }).map((path) => [path, describe(join(root, path))]),
  );
}
