// Recognizes the programs that parse an argument or their input as code, such as `sh -c`, `ssh` and `python3 -c`.
import type { Command } from "./shell-script.ts";

/**
 * Determines which characters are special. `piped` is code that `echo` or `printf` prints, `variables` only has `$NAME`, and
 * `perl` is any language that expands variables in double quotes. In standard `sql`, a backslash is an ordinary character.
 */
export type Language = "shell" | "piped" | "variables" | "format" | "sed" | "perl" | "sql" | "other";

export interface Code {
  readonly program: string;
  readonly language: Language;
  readonly text: string;
}

/** Stands for the program's standard input. */
const input = Symbol("input");

interface Interpreter {
  readonly names: RegExp;
  readonly language: Language;
  /** The code among the program's arguments. */
  readonly codeIn: (words: readonly string[]) => readonly (string | typeof input)[];
}

/** The words after the leading options. `valued` matches the options whose value is the next word. */
function operands(words: readonly string[], valued?: RegExp): readonly string[] {
  let at = 0;
  while (words[at]?.startsWith("-") === true) at += valued?.test(words[at] ?? "") === true ? 2 : 1;
  return words.slice(at);
}

function leadingOptions(words: readonly string[], valued?: RegExp): readonly string[] {
  return words.slice(0, words.length - operands(words, valued).length);
}

/** The values of an option, in any of the forms `-c CODE`, `-xc CODE`, `-cCODE` and `--command=CODE`. */
function valuesOf(words: readonly string[], letters: string, long = "command"): readonly string[] {
  // In `-ujoe`, the letters are a value.
  const separate = new RegExp(`^(?:-(?![uUhdD])[a-zA-Z]*[${letters}]|--(?:${long}))$`);
  const attached = new RegExp(`^(?:-[${letters}]|--(?:${long})=)([^]+)`);
  return words.flatMap((word, at) => (separate.test(word) ? words[at + 1] : attached.exec(word)?.[1]) ?? []);
}

/** For a program that takes its code from an option, or else from a file or its input. */
function scriptOption(letters: string, long?: string): Interpreter["codeIn"] {
  const valued = new RegExp(`^(?:-[a-zA-Z]*[${letters}]|--(?:${long ?? "command"}))$`);
  return (words) => {
    const code = valuesOf(leadingOptions(words, valued), letters, long);
    return code.length === 0 && (words.includes("-") || operands(words).length === 0) ? [input] : code;
  };
}

/** For a program that takes its code from an option in any position, or else from its input. */
function commandOption(letters: string, long?: string): Interpreter["codeIn"] {
  return (words) => {
    const code = valuesOf(words, letters, long);
    return code.length > 0 ? code : [input];
  };
}

function shellCode(given: readonly string[]): ReturnType<Interpreter["codeIn"]> {
  // `+x` and `+o NAME` are options too.
  const words = given.map((word) => (/^\+[a-zA-Z]+$/.test(word) ? word.replace("+", "-") : word));
  const valued = /^(?:-[a-zA-Z]*[oO]|--rcfile|--init-file)$/;
  const [options, [first]] = [leadingOptions(words, valued), operands(words, valued)];
  if (first === undefined || options.includes("-s")) return [input];
  return options.some((option) => /^-[a-zA-Z]*c/.test(option)) ? [first] : [];
}

/** ssh joins its arguments, and passes them to the remote user's shell. */
function remoteCode(words: readonly string[]): ReturnType<Interpreter["codeIn"]> {
  const valued = /^-[46AaCfGgKkMNnqsTtVvXxYy]*[BbcDEeFIiJLlmOoPpQRSWw]$/;
  const command = operands(operands(words, valued).slice(1), valued);
  if (command.length === 0) return [input];
  const text = command.join(" ");
  return /^(?:sudo )?(?:\S*\/)?(?:ba|da)?sh(?: -\w*)*$/.test(text) ? [input] : [text];
}

/** watch joins its arguments, and passes them to `sh -c`, unless it has `--exec`. */
function watchedCode(words: readonly string[]): ReturnType<Interpreter["codeIn"]> {
  const valued = /^(?:-[a-z]*[nq]|--interval|--equexit)$/;
  const isDirect = leadingOptions(words, valued).some((option) => /^(?:-[a-z]*x|--exec$)/.test(option));
  return isDirect ? [] : [operands(words, valued).join(" ")];
}

const interpreters: readonly Interpreter[] = [
  { names: /^(?:a|ba|da|k|mk|z)?sh$/, language: "shell", codeIn: shellCode },
  { names: /^ssh$/, language: "shell", codeIn: remoteCode },
  { names: /^watch$/, language: "shell", codeIn: watchedCode },
  { names: /^eval$/, language: "shell", codeIn: (words) => [words.join(" ")] },
  { names: /^trap$/, language: "shell", codeIn: (words) => operands(words).slice(0, 1) },
  {
    names: /^(?:su|runuser)$/,
    language: "shell",
    // `runuser -u` runs a program without a shell.
    codeIn: (words) =>
      leadingOptions(words).some((word) => /^(?:-u|--user)/.test(word))
        ? []
        : commandOption("c", "command|session-command")(words),
  },
  {
    names: /^flock$/,
    language: "shell",
    codeIn: (words) => valuesOf(operands(words, /^(?:-[a-z]*[wE]|--timeout|--wait)$/).slice(1, 3), "c"),
  },
  { names: /^script$/, language: "shell", codeIn: (words) => valuesOf(leadingOptions(words, /^-[a-z]*c$/), "c") },
  { names: /^sg$/, language: "shell", codeIn: (words) => operands(operands(words).slice(1)).slice(0, 1) },
  { names: /^(?:python[\d.]*|t?csh|fish|expect)$/, language: "other", codeIn: scriptOption("c") },
  { names: /^(?:node|nodejs)$/, language: "other", codeIn: scriptOption("ep", "eval|print") },
  { names: /^(?:perl|ruby)$/, language: "perl", codeIn: scriptOption("eE") },
  { names: /^php[\d.]*$/, language: "perl", codeIn: scriptOption("r") },
  { names: /^psql$/, language: "sql", codeIn: commandOption("c") },
  { names: /^(?:mysql|mariadb)$/, language: "other", codeIn: commandOption("e", "execute") },
  { names: /^[gm]?awk$/, language: "other", codeIn: (words) => operands(words, /^-[vF]$/).slice(0, 1) },
  {
    names: /^sed$/,
    language: "sed",
    codeIn: (words) => [...operands(words).slice(0, 1), ...valuesOf(words, "e", "expression")],
  },
  { names: /^printf$/, language: "format", codeIn: (words) => operands(words, /^-v$/).slice(0, 1) },
  {
    names: /^env$/,
    language: "perl",
    codeIn: (words) => valuesOf(leadingOptions(words, /^-[a-z]*[SuC]$/), "S", "split-string"),
  },
  {
    names: /^sudo$/,
    language: "variables",
    // With a shell, sudo escapes every special character but `$`.
    codeIn: (words) => {
      const valued = /^-[a-zA-Z]*[ug]$/;
      const hasShell = leadingOptions(words, valued).some((word) => /^(?:-[HEn]*[is]u?|--login|--shell)$/.test(word));
      return hasShell ? operands(words, valued) : [];
    },
  },
];

/** Programs and keywords that run the rest of their arguments as a command. */
const wrapper =
  /^(?:[!{]|if|then|elif|else|while|until|do|time|exec|command|env|sudo|doas|runuser|setpriv|chroot|nsenter|unshare|ip|timeout|nice|ionice|nohup|setsid|stdbuf|taskset|flock|watch|xargs|find|busybox|sshpass|gosu|su-exec|setuidgid|chpst|chrt|prlimit|chronic|cronic|run-one|systemd-run|systemd-cat|docker|podman|kubectl)$/;

function nameOf(word: string): string {
  return word.slice(word.lastIndexOf("/") + 1);
}

/** The code that a command passes to an interpreter, directly or through wrappers such as `timeout`. */
export function codeOf(command: Command): readonly Code[] {
  const start = command.words.findIndex((word) => !/^\w+=/.test(word));
  const isWrapped = wrapper.test(nameOf(command.words[start] ?? ""));
  for (const [at, word] of command.words.entries()) {
    const program = nameOf(word);
    const interpreter = interpreters.find(({ names }) => names.test(program));
    if (interpreter === undefined) continue;
    const { language, codeIn } = interpreter;
    const rest = command.words.slice(at + 1);
    // After any other program, such a word is more likely an argument, as in `notify --service ssh`.
    const hasScript = codeIn === shellCode && shellCode(rest).some((text) => text !== input);
    const isProgram = at === start || (isWrapped ? !isName(command.words, at) : hasScript);
    const found = (isProgram ? codeIn(rest) : []).flatMap((text) =>
      text === input ? inputOf(command, program, language) : { program, language, text },
    );
    if (found.length > 0) return found;
  }
  return [];
}

/** Whether a wrapper's argument is the value of an option that takes a name, as in `sudo -u mysql`. */
function isName(words: readonly string[], at: number): boolean {
  return /^(?:-[ugt]|--(?:user|group|name|service|unit))$/.test(words[at - 1] ?? "");
}

function inputOf({ input: text, pipedFrom }: Command, program: string, language: Language): readonly Code[] {
  if (text !== undefined) return [{ program, language, text }];
  const [source = "", ...words] = pipedFrom?.words ?? [];
  if (nameOf(source) === "cat" && pipedFrom !== undefined) return inputOf(pipedFrom, program, language);
  if (!/^(?:echo|printf)$/.test(nameOf(source))) return [];
  const printed = words.filter((word) => !/^(?:-\w+|%s(?:\\n)?)$/.test(word));
  return [{ program, language: "piped", text: printed.join(" ") }];
}
