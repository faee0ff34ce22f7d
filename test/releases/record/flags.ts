// The commands, operands and flags of a commander program, including hidden ones.
import type { Command } from "commander";

export interface Flag {
  readonly value?: "required" | "optional";
  readonly isVariadic?: true;
  readonly isMandatory?: true;
  readonly choices?: readonly string[];
  readonly conflicts?: readonly string[];
}

export interface Usage {
  /** `max` is null if there is no limit. */
  readonly operands: { readonly min: number; readonly max: number | null };
  /** By each spelling. */
  readonly flags: Readonly<Record<string, Flag>>;
}

export function usageByCommand(program: Command): Readonly<Record<string, Usage>> {
  return Object.fromEntries([program, ...program.commands].map((command) => [command.name(), usageOf(command)]));
}

function usageOf({ options, registeredArguments: operands }: Command): Usage {
  const flags = options.flatMap((option) => {
    const { conflictsWith } = option as unknown as { readonly conflictsWith: readonly string[] };
    const conflicts = options.filter((other) => conflictsWith.includes(other.attributeName()));
    const flag: Flag = {
      ...((option.required || option.optional) && { value: option.required ? "required" : "optional" }),
      ...(option.variadic && { isVariadic: true }),
      ...(option.mandatory && { isMandatory: true }),
      ...(option.argChoices !== undefined && { choices: option.argChoices }),
      ...(conflicts.length > 0 && { conflicts: conflicts.map(({ long = "" }) => long) }),
    };
    return [option.short, option.long].flatMap((name) => (name === undefined ? [] : [[name, flag] as const]));
  });
  const max = operands.some(({ variadic }) => variadic) ? null : operands.length;
  return {
    operands: { min: operands.filter(({ required }) => required).length, max },
    flags: Object.fromEntries(flags),
  };
}
