// Flags that several commands share, and how to read their values.
import { Option, type Command } from "commander";
import { UsageError } from "../../operations/shell.ts";

/** The flags of a call, keyed by the long name in camel case. */
export type Flags = Readonly<Record<string, unknown>>;

/** `-D name=value` and `--targets DIR`, for every command that reads a cluster file. */
export function withClusterFlags(command: Command): void {
  command
    .addOption(repeatable("-D, --define <name=value>", "override a `let` variable (repeatable)"))
    .addOption(targetsFlag());
}

export function targetsFlag(): Option {
  return repeatable("--targets <dir>", "load custom targets from a directory (repeatable)");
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
      if (equals < 1)
        throw new UsageError(
          `-D ${definition}: missing value`,
          `use -D ${definition.replace(/=.*/s, "") || "name"}=value`,
        );
      return [definition.slice(0, equals), definition.slice(equals + 1)];
    }),
  );
}
