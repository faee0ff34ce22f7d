// `mesosc completion`: prints a script that completes commands, flags, files, nodes, codes and options in a shell.
import { Argument } from "commander";
import { commandText } from "../../../compiler/workspace/builtin-targets.ts";
import { withExamples, type CliCommand } from "../command.ts";

export const completion: CliCommand = {
  name: "completion",
  summary: "Print a completion script for bash, zsh or fish.",
  configure(command) {
    command.addArgument(new Argument("<shell>", "shell to print the script for").choices(["bash", "zsh", "fish"]));
    withExamples(command, {
      'eval "$(mesosc completion bash)"': "add to ~/.bashrc",
      "source <(mesosc completion zsh)": "add to ~/.zshrc, after compinit",
      "mesosc completion fish | source": "add to ~/.config/fish/config.fish",
    });
  },
  run(cli, { operands: [name = ""] }) {
    cli.stdout.write(commandText(`completion.${name}`));
    return 0;
  },
};
