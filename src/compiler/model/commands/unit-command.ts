// Finds the interpreters that parse the secrets in a command line of a systemd unit, such as `ExecStartPre=`.
//
// Those interpreters are a secret's route. For `/bin/sh -c "login '${MESOSC_SECRET_1}'"`, the route of `MESOSC_SECRET_1` is
// `{ places: [{ within: "single-quotes", … }] }`. In `/bin/login ${MESOSC_SECRET_1}`, the secret is only an argument, and has
// none.
import { secretVariablePrefix } from "../unit-directives.ts";
import { routesIn, type Route } from "./nested-code.ts";
import { holeAt } from "./outline.ts";
import { expanded, type Command } from "./shell-script.ts";

const word = /(?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|\\.|[^\s"'\\])+/gu;
const quoted = /"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|\\./gu;
const escapes: Readonly<Record<string, string>> = { n: "\n", t: "\t", s: " ", '"': '"', "'": "'", "\\": "\\" };

/** The routes of the secrets in a line, by the names of their variables. */
export function unitRoutes(line: string): ReadonlyMap<string, Route> {
  const names: string[] = [];
  const reference = new RegExp(String.raw`\$\$|\$\{(${secretVariablePrefix}\w+)\}`, "g");
  // The outline has one character, a hole, in place of each secret, and `routesIn` uses the holes as keys. `$$` is a literal `$`.
  const outline = line.replaceAll(reference, (whole, name?: string) => (name ? holeAt(names.push(name) - 1) : whole));
  const routes = routesIn(parseUnitCommands(outline));
  return new Map(
    names.flatMap((name, index) => {
      const route = routes.get(holeAt(index));
      return route === undefined ? [] : [[name, route]];
    }),
  );
}

/** A line has several commands if a `;` separates them. */
function parseUnitCommands(outline: string): readonly Command[] {
  const commands: string[][] = [[]];
  for (const [text] of outline.matchAll(word)) {
    if (text === ";") commands.push([]);
    else commands.at(-1)?.push(decodeArgument(text));
  }
  return commands.map(([first = "", ...rest]) => {
    const program = first.replace(/^[-@:+!]+/, "");
    // With the prefix `@`, the second word is the name of the process.
    return { words: [program, ...rest.slice(/^[-:+!]*@/.test(first) ? 1 : 0)] };
  });
}

/**
 * The argument as the program receives it. systemd removes the quotes, and decodes the escape sequences that it recognizes. Then
 * `$$` and `%%` become one character. The values of `${NAME}` and of specifiers such as `%i` are unknown, so `expanded` stands
 * for them.
 */
function decodeArgument(text: string): string {
  return text
    .replaceAll(quoted, (escape, double?: string, single?: string) => double ?? single ?? escape)
    .replaceAll(/\\(?:x([\da-f]{2})|([0-7]{3})|(.))/giu, (whole, hex?: string, octal?: string, letter?: string) => {
      if (hex !== undefined) return String.fromCharCode(Number.parseInt(hex, 16));
      return octal === undefined ? (escapes[letter ?? ""] ?? whole) : String.fromCharCode(Number.parseInt(octal, 8));
    })
    .replaceAll(/([$%])\1|\$\{\w+\}|%\w/g, (_, doubled?: string) => doubled ?? expanded);
}
