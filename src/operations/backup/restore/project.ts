// Adds the playbook of a restore to the Ansible project of a cluster, whose inventory, scripts and state file it shares.
import type { AnsibleParts } from "../../../compiler/emit/ansible.ts";
import { outputFile } from "../../deploy/executor-project.ts";
import type { RestorePlan } from "./plan.ts";

/** The playbook's name in the output directory. The next compile removes it. */
export const restorePlaybook = "restore.yml";

/** An archive on the controller that has been verified. The playbook reads it from there. */
export interface RestoreArchive {
  /** Absolute. */
  readonly path: string;
  /** Of the whole file, in hexadecimal. It identifies the archive when a restore is resumed. */
  readonly sha256: string;
  readonly bytes: number;
}

/** restore.json. `npm run generate` derives the executor's types from this one. */
export interface RestoreFile extends RestorePlan {
  readonly archive: RestoreArchive;
}

/** The playbook changes nothing without this variable. Its value is tied to one archive, so it can't be set permanently. */
export function confirmation({ sha256 }: RestoreArchive): string {
  return `mesosc_confirm_restore=${sha256.slice(0, 12)}`;
}

/** `project` is the result of `executorProject`. Write both to the cluster's usual output directory with `ansibleOutput`. */
export function withRestore(project: AnsibleParts, plan: RestorePlan, archive: RestoreArchive): AnsibleParts {
  const facts = `${JSON.stringify({ ...plan, archive } satisfies RestoreFile, undefined, 1)}\n`;
  const files = [outputFile(restorePlaybook, playbookText(plan)), outputFile("restore.json", facts)];
  return { ...project, playbook: [...project.playbook, ...files] };
}

/** As in targets/runtime/executor/mesosc_rollout/restore/undo.py. */
const undoSteps = [
  "check for writes",
  "stop the restored servers",
  "put the previous data back",
  "put the former servers back",
  "start the servers",
  "check their health",
];

/** The plays of a rollout, with the restore's steps in place of its own. */
function playbookText({ ensemble, steps }: RestorePlan): string {
  const nodes = "lookup('mesosc', 'nodes')";
  const stepPlays = steps.map(({ text }, index) =>
    stepPlay(`Step ${index + 1} of ${steps.length}: ${text}`, "restore", "restore_hosts", index),
  );
  const undoPlays = undoSteps.map((text, index) =>
    stepPlay(`If no server has started: ${text}`, "undo", "undo_hosts", index),
  );
  return [
    `# Restores ensemble ${ensemble} from the archive in restore.json. \`mesosc restore\` writes and runs this playbook.\n`,
    play("Gather facts, and take the lock", nodes, imported("gather")),
    play(
      "Fetch the tarballs",
      "query('mesosc', 'fetching_hosts')",
      task("Verify them on the controller", "do: fetch_tarballs"),
    ),
    play(
      "Compare the files, and record the hosts",
      "query('mesosc', 'prepare_hosts')",
      task("Compare the new files with those on the host", "do: prepare"),
    ),
    play(
      "Install missing software",
      "query('mesosc', 'installing_hosts')",
      task("Install the software, without a restart", "do: add_software"),
    ),
    play(
      "Open firewall ports",
      "query('mesosc', 'opening_hosts')",
      task("Admit both the deployed and the new connections", "do: open_ports"),
    ),
    ...stepPlays,
    ...undoPlays,
    play(
      "Update node-level files",
      "query('mesosc', 'bundle_hosts')",
      task("Deliver or remove the files, without a restart", "do: update_bundles"),
    ),
    play("Release the lock", nodes, imported("finish")),
  ].join("\n");
}

function stepPlay(name: string, action: string, hosts: string, index: number): string {
  const tasks = task("Take the step", `do: ${action}, step: "{{ mesosc_step }}"`);
  return play(name, `query('mesosc', '${hosts}', ${index})`, tasks, `, mesosc_step: ${index}`);
}

function play(name: string, hosts: string, tasks: string, variables = ""): string {
  return `- name: ${JSON.stringify(name)}
  hosts: "{{ ${hosts} }}"
  strategy: ansible.builtin.linear
  gather_facts: false
  tasks:
    - ${tasks}
      vars: { mesosc_playbook: restore${variables} }
`;
}

function task(name: string, args: string): string {
  return `name: ${name}\n      mesosc: { ${args} }`;
}

function imported(file: string): string {
  return `ansible.builtin.import_tasks: tasks/${file}.yml # noqa: name[missing]`;
}
