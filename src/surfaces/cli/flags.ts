// Flags that several commands share, and how to read their values.
import { Option, type Command } from "commander";
import { UsageError } from "../../compiler/cli-context.ts";

/** The flags of a call, keyed by the long name in camel case. */
export type Flags = Readonly<Record<string, unknown>>;

/** Every help page lists these after the command's own flags, in this order. */
export const sharedFlags = {
  "--ssh": "read the running hosts through your ssh",
  "--from <dir>": "compare with an output directory, or with files collected from the hosts",
  "--check": "change nothing; exit with 1 if changes are due",
  "--dry-run": "show the plan, but change nothing",
  "--yes": "don't ask; required without a terminal",
  "--allow <consent>": "accept `downtime` or `revert` (repeatable)",
  "--confirm <ensemble>": "if the change discards its data, don't ask for its name (repeatable)",
  "--set <name=value>": "set a variable from the list below (repeatable)",
  "--node <selector>": "only these nodes, such as 'zk1,a*' (repeatable)",
  "-o, --output <dir>": "output directory (default: out/ next to the cluster file)",
  "-o, --output <file>": "write this file instead of standard output",
  "--format <format>": "output format",
  "-D, --define <name=value>": "override a `let` variable (repeatable)",
  "--targets <dir>": "load custom targets from a directory (repeatable)",
  "-h, --help": "print help",
} as const;

export type SharedFlag = keyof typeof sharedFlags;

export function sharedFlag(syntax: SharedFlag): Option {
  const text = sharedFlags[syntax];
  return text.endsWith("(repeatable)") ? repeatable(syntax, text) : new Option(syntax, text);
}

/** The first format is the default. */
export function formatFlag(...formats: readonly string[]): Option {
  return sharedFlag("--format <format>").choices(formats).default(formats[0]);
}

/** For every command that reads a cluster file: `-D`, `--targets`, and any `others`. */
export function withClusterFlags(command: Command, ...others: readonly SharedFlag[]): void {
  for (const flag of [...others, "-D, --define <name=value>", "--targets <dir>"] as const)
    command.addOption(sharedFlag(flag));
}

/** A flag that collects the values of all its occurrences. */
export function repeatable(syntax: string, description: string): Option {
  return new Option(syntax, description).argParser((value: string, previous: readonly string[] | undefined) => [
    ...(previous ?? []),
    value,
  ]);
}

/** The values of a repeatable flag. */
export function repeated(flags: Flags, name: string): readonly string[] {
  const value = flags[name];
  return Array.isArray(value) ? value.map(String) : [];
}

/** The value of a flag; undefined if the flag was not given. */
export function single(flags: Flags, name: string): string | undefined {
  const value = flags[name];
  return typeof value === "string" ? value : undefined;
}

/** `-D name=value` as a map; the last definition of a name wins. */
export function definitionsOf(flags: Flags): Map<string, string> {
  return new Map(
    repeated(flags, "define").map((definition) => {
      const equals = definition.indexOf("=");
      if (equals < 1) {
        // In `-D password:hunter2`, the text after the name is the value.
        const name = /^[\w.-]*/.exec(definition)?.[0] ?? "";
        const shown = name === definition ? name : `${name}…`;
        throw new UsageError(`-D ${shown}: missing value`, `use -D ${name || "name"}=value`);
      }
      return [definition.slice(0, equals), definition.slice(equals + 1)];
    }),
  );
}
