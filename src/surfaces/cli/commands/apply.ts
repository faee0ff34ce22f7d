// `mesosc apply`: reads the hosts, shows the plan, and rolls it out after confirmation.
import { withExamples, type CliCommand } from "../command.ts";
import { runOperation, withExecutorFlags } from "../deploy/executor-command.ts";
import { repeated } from "../flags.ts";
import { clusterFileHelp } from "../input-files.ts";
import { selectedNodes } from "../node-selection.ts";

/** Omits the variables that only `restore` and the maintenance commands read. */
const shownVariables = /^(?!restore_again$|reboot_timeout$|run_timeout$)/;

export const apply: CliCommand = {
  name: "apply",
  summary: "Read the hosts, show the plan, and roll it out over SSH.",
  configure(command) {
    command.argument("[file]", clusterFileHelp);
    withExecutorFlags(
      command,
      ["--yes", "--allow <consent>", "--confirm <ensemble>", "--node <selector>"],
      shownVariables,
    );
    withExamples(command, {
      "mesosc apply cluster.mesos": "show the plan, and ask before rolling it out",
    });
  },
  run: (cli, { operands: [given], flags, words }) =>
    runOperation(cli, given, flags, {
      command: "apply",
      words,
      action: "Apply to",
      start(_, analysis, variables) {
        const nodes = selectedNodes(repeated(flags, "node"), analysis);
        return { operation: "rollout", variables, ...(nodes && { nodes: [...nodes] }) };
      },
    }),
};
