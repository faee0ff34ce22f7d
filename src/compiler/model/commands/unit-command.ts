// Splits a command line of a unit, such as `ExecStartPre=`, into the words that systemd passes to the program.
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

/** systemd keeps an escape sequence that it doesn't recognize. */
function decodeArgument(text: string): string {
  return text
    .replaceAll(quoted, (escape, double?: string, single?: string) => double ?? single ?? escape)
    .replaceAll(/\\(?:x([\da-f]{2})|([0-7]{3})|(.))/giu, (whole, hex?: string, octal?: string, letter?: string) => {
      if (hex !== undefined) return String.fromCharCode(Number.parseInt(hex, 16));
      return octal === undefined ? (escapes[letter ?? ""] ?? whole) : String.fromCharCode(Number.parseInt(octal, 8));
    })
    .replaceAll(/([$%])\1|\$\{\w+\}|%\w/g, (_, doubled?: string) => doubled ?? expanded);
}
