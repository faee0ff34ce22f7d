// Loads the built-in targets and those of `--targets`, and looks up the client that `--for` names.
import type { Command } from "commander";
import { printText } from "../../compiler/diagnostics/formats/text.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { realDisk } from "../../compiler/workspace/real-disk.ts";
import type { ClientFacts, Targets } from "../../compiler/targets/target.ts";
import { linkedBuiltinTargets, targetsOf } from "../../compiler/workspace/workspace.ts";
import { unknownName, UsageError, type CliContext } from "../../compiler/cli-context.ts";
import { repeated, type Flags } from "./flags.ts";

/** Throws `UsageError` if a `--targets` directory has errors. */
export async function loadTargets(flags: Flags, cli: CliContext): Promise<Targets> {
  const { targets, diagnostics } = await targetsOf({
    disk: realDisk,
    targetFolders: repeated(flags, "targets"),
    folder: cli.folder,
  });
  if (diagnostics.length === 0) return targets;
  cli.stderr.write(printText(diagnostics, cli.stderr.palette));
  throw new UsageError("--targets: invalid target directory");
}

/** `declared` are the other names to suggest for an unknown one, and `advice` follows the list of names. */
export async function clientNamed(
  name: string,
  flags: Flags,
  cli: CliContext,
  declared: readonly string[] = [],
  advice?: string,
): Promise<ClientFacts> {
  const { clients } = await loadTargets(flags, cli);
  const client = clients.get(name) ?? clients.values().find(({ aliases }) => aliases?.includes(name));
  if (client !== undefined) return client;
  const names = [...new Set([...declared, ...clients.keys()])];
  const list = `use one of ${names.join(", ")}`;
  const help = advice === undefined ? list : `${list}\n${advice}`;
  throw unknownName(`--for: unknown client ${escapeControls(name)}`, name, names, help);
}

/** Lists the clients at the end of a command's help. */
export function withClients(command: Command): void {
  command.addHelpText("after", () => `\nClients: ${[...linkedBuiltinTargets().clients.keys()].join(", ")}`);
}
