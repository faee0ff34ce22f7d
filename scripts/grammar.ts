// Generates the grammar reference from grammar/rules.ts: an EBNF, a table of tokens, and one railroad diagram per rule.
import railroad, { type Track } from "railroad-diagrams";
import type { Expression } from "../grammar/notation.ts";
import { rules } from "../grammar/rules.ts";

const tokens: Readonly<Record<string, readonly [meaning: string, examples: readonly string[]]>> = {
  WORD: [
    "Letters, digits and `_ . - * ? % + /`, with ranges or lists in brackets. Also a URL or an IPv6 address.",
    ["tickTime", "30s", "m[1..3]", "zk://zk1:2181/mesos", "2001:db8::1"],
  ],
  NAME: ["Any `WORD` except `on`, `at`, `as` and `except`.", ["main", "m*", "10.0.0.[1..3]"]],
  STRING: [
    'Text in `"` on one line, or in `"""` on several lines. It can contain escape sequences and interpolations.',
    ['"/var/lib/mesos"', '"${node.name}"'],
  ],
  VARIABLE: ["`$`, a letter or `_`, and then any number of letters, digits and `_ . -`.", ["$port"]],
};

/** Rules that consist of a single reference need no diagram. */
const drawnRules = Object.entries(rules).filter(([, rule]) => rule.kind !== "rule");

function ebnf(expression: Expression): string {
  const operand = (inner: Expression): string => (inner.kind === "choice" ? `( ${ebnf(inner)} )` : ebnf(inner));
  const separated = (item: Expression): string => `${operand(item)} ( "," ${operand(item)} )*`;
  switch (expression.kind) {
    case "literal":
      return `"${expression.name}"`;
    case "token":
    case "rule":
      return expression.name;
    case "seq":
      return expression.members.map(operand).join(" ");
    case "choice":
      return expression.members.map(ebnf).join(" | ");
    case "optional":
      return `${operand(expression.item)}?`;
    case "repeat":
      return `${operand(expression.item)}*`;
    case "commaSep1":
      return separated(expression.item);
    case "commaSep":
      return `( ${separated(expression.item)} ","? )?`;
  }
}

function track(expression: Expression): Track {
  const { Choice, NonTerminal, OneOrMore, Optional, Sequence, Terminal, ZeroOrMore } = railroad;
  const styled = (box: Track, style: string): Track => Object.assign(box, { attrs: { class: style } });
  const literal = (text: string): Track => styled(Terminal(text), "literal");
  switch (expression.kind) {
    case "literal":
      return literal(expression.name);
    case "token":
      return styled(Terminal(expression.name), "token");
    case "rule":
      return NonTerminal(expression.name);
    case "seq":
      return Sequence(...expression.members.map(track));
    case "choice":
      return Choice(0, ...expression.members.map(track));
    case "optional":
      return Optional(track(expression.item));
    case "repeat":
      return ZeroOrMore(track(expression.item));
    case "commaSep1":
      return OneOrMore(track(expression.item), literal(","));
    case "commaSep":
      return Optional(Sequence(OneOrMore(track(expression.item), literal(",")), Optional(literal(","), "skip")));
  }
}

// The background is transparent, and the colors work on light and dark pages. An image can't rely on
// `prefers-color-scheme`, because GitHub and the website have their own theme settings.
const style = `<style>
path { fill: none; stroke: #7d8590; stroke-width: 2 }
rect { fill: #f6f8fa; stroke: #7d8590; stroke-width: 1.5 }
text { fill: #1f2328; font: 13px ui-monospace, Menlo, Consolas, monospace; text-anchor: middle }
.literal rect { fill: #0f766e; stroke: #0f766e }
.literal text { fill: #fff; font-weight: bold }
.token rect { fill: #ccfbf1; stroke: #0f766e }
</style>`;

function diagram(rule: Expression): string {
  const svg = railroad.Diagram(track(rule)).format(8, 4).toString();
  return svg.replace(/^<svg(.*)>/, `<svg xmlns="http://www.w3.org/2000/svg"$1>\n${style}`);
}

function page(): string {
  const width = Math.max(...Object.keys(rules).map((name) => name.length));
  const productions = Object.entries(rules).map(([name, rule]) => `${name.padEnd(width)} ::= ${ebnf(rule)}`);
  const tokenRows = Object.entries(tokens).map(
    ([name, [meaning, examples]]) =>
      `| \`${name}\` | ${meaning} | ${examples.map((each) => `\`${each}\``).join(" ")} |`,
  );
  const diagrams = drawnRules.map(
    ([name]) => `### ${name}\n\n![Syntax diagram: ${name}](../pictures/grammar/${name}.svg)`,
  );
  return `# Grammar

The formal syntax of cluster files. The [language reference](../../grammar/language.md) explains what each construct means.
\`npm run generate\` creates this page from \`grammar/rules.ts\`, the rules that the parser runs.

## EBNF

\`?\` marks an optional part, \`*\` a part that can occur any number of times, and \`|\` separates alternatives. A cluster file
matches \`file\`, and the value in \`-D name=value\` matches \`flagValue\`.

\`\`\`text
${productions.join("\n")}
\`\`\`

## Tokens

| Token | Definition | Examples |
| --- | --- | --- |
${tokenRows.join("\n")}

- Whitespace and comments can appear between any two tokens. A comment runs from \`#\` or \`//\` to the end of the line, or
  from \`/*\` to \`*/\`.
- Keywords are lowercase. Declaration keywords are reserved only at the start of a declaration, so \`cluster\` is a valid key.
- After \`amend\` or \`drop\`, a role needs no \`placement\`. After \`drop\`, a declaration ends with its name. Both words are also
  valid names and keys.
- A setting whose value is a list of nodes (\`observers\`) can omit the brackets around the list.
- \`from\` is a keyword only after the pattern of a \`node\` declaration. Elsewhere, it is an ordinary \`NAME\`.
- An \`equality\`, such as \`rack = a\`, selects nodes by label. In an \`address\`, it is valid only for a client. In a \`value\`,
  it is valid only for an ensemble's \`observers\`. It can't follow an \`argument\`.

## Syntax diagrams

Read each diagram from left to right. Dark rounded boxes are literal text, light rounded boxes are tokens, and rectangles
are other rules.

${diagrams.join("\n\n")}
`;
}

/** Maps the path of each generated file to a function that returns its content. */
export const grammarFiles = {
  "docs/reference/grammar.md": page,
  ...Object.fromEntries(
    drawnRules.map(([name, rule]) => [`docs/pictures/grammar/${name}.svg`, (): string => diagram(rule)]),
  ),
};
