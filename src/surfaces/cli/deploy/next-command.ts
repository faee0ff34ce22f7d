// Repeats the operator's command line with the flags that a refused run needs.
import { quoteShell } from "../../../compiler/generate/quote/shell.ts";
import type { NextCommand } from "../../../operations/rollout/deployment.ts";
import type { Variables } from "../../../operations/rollout/variables.ts";

/** `words` follow `mesosc`. The `variables` replace their earlier values. */
export function nextCommand(words: readonly string[], variables: Variables, flags: readonly string[]): NextCommand {
  const added = [...Object.entries(variables).flatMap(([name, value]) => ["--set", `${name}=${value}`]), ...flags];
  // An install command or the value of -D can contain a secret, and a control character isn't printed as it is.
  if (words.some((word) => /^(--set=)?install\.|^-D|^--define|\p{Cc}/u.test(word)))
    return { lead: "add these flags to the same command", line: joined(added) };
  const isReplaced = (index: number): boolean =>
    words[index] === "--set" && Object.keys(variables).some((name) => words[index + 1]?.startsWith(`${name}=`));
  const kept = words.filter((_, index) => !isReplaced(index) && !isReplaced(index - 1));
  const end = kept.includes("--") ? kept.indexOf("--") : kept.length;
  return { lead: "run", line: joined(["mesosc", ...kept.toSpliced(end, 0, ...added)]) };
}

/** As an argument, `NAME=VALUE` needs no quotes. */
function joined(words: readonly string[]): string {
  return words.map((word) => (/^\w+=[\w.,:-]*$/.test(word) ? word : quoteShell(word))).join(" ");
}
