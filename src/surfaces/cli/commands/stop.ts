// `mesosc stop`: takes services out of service until `mesosc start`.
import { withExamples, type CliCommand } from "../command.ts";
import { maintain, withMaintenanceFlags } from "../deploy/maintain.ts";
import { sharedFlag } from "../flags.ts";

export const stop: CliCommand = {
  name: "stop",
  summary: "Take nodes or the whole cluster out of service.",
  configure(command) {
    command.option("--reason <text>", "shown by `status --ssh` and by rollouts");
    command.addOption(sharedFlag("--confirm <ensemble>"));
    withMaintenanceFlags(command);
    withExamples(command, {
      "mesosc stop zk2 --reason 'new disk'": "one node",
      "mesosc stop --allow downtime": "the whole cluster",
    });
  },
  run: (cli, call) => maintain("stop", cli, call),
};
