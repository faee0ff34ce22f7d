// `mesosc start`: starts the services that are down, with the files that they have.
import { withExamples, type CliCommand } from "../command.ts";
import { maintain, withMaintenanceFlags } from "../deploy/maintain.ts";
import { sharedFlag } from "../flags.ts";

export const start: CliCommand = {
  name: "start",
  summary: "Bring stopped nodes back into service.",
  configure(command) {
    command.addOption(sharedFlag("--confirm <ensemble>"));
    withMaintenanceFlags(command);
    withExamples(command, {
      "mesosc start zk2": "one node",
      "mesosc start": "all services that aren't running",
    });
  },
  run: (cli, call) => maintain("start", cli, call),
};
