// `mesosc restart`: restarts services, or patches and reboots their hosts, without losing a quorum.
import { withExamples, type CliCommand } from "../command.ts";
import { maintain, withMaintenanceFlags } from "../deploy/maintain.ts";
import { repeatable, sharedFlag } from "../flags.ts";

export const restart: CliCommand = {
  name: "restart",
  summary: "Restart services, or patch and reboot hosts, one at a time.",
  configure(command) {
    command
      .addOption(repeatable("--run <command>", "first run this on each host, as root"))
      .option("--reboot", "reboot each host")
      .addOption(sharedFlag("--confirm <ensemble>"))
      .option("--fresh", "start over instead of resuming");
    withMaintenanceFlags(command);
    withExamples(command, {
      "mesosc restart zookeeper": "one service",
      "mesosc restart --run 'dnf -y upgrade' --reboot": "patch all hosts",
    });
  },
  run: (cli, call) => maintain("restart", cli, call),
};
