// Decides what a template and a placeholder are, and replaces placeholders with unknown values. No other file has such patterns.
import { isServerKey, literalEnding, parseServerId, serverKey } from "../../../compiler/record/server-line.ts";
import { unknownMarker } from "./shell-words.ts";
import { expanded, replaceAll, type Traced } from "./traced.ts";

/** Jinja, Go and ERB. */
const expression = /\{\{.{0,500}?\}\}|<%=.{0,500}?%>/g;
const statement = /\{%.{0,500}?%\}|<%[^=].{0,500}?%>|\{\{-?\s*(?:[#/]|(?:if|else|range|with|end)\b).{0,500}?\}\}/g;
/** Unlike `${#LIST[@]}` in a script. */
const comment = /(?<!\$)\{#(?:(?!\{#)[^]){0,5000}?#\}/g;

/** What scripts substitute: `${HOST}`, `$HOST`, `%{host}`, `%HOST%`, `@host@`, `__HOST__`, `<host>` and `{host}`. */
const substitution =
  /\$\{[^}]{0,200}\}|\$\([^)]{0,200}\)|\$[A-Za-z_]\w*|%[{(][\w:.]+[})]s?|%[\w.]+%|%[sd]\b|@[\w.]+@|\b__\w+__\b|<[\w .-]+>|\{[\w.]*\}/g;

const tagStart = /\{[{%#]|<%/;

export function hasTags(text: string): boolean {
  return withoutTemplateTags(text) !== text;
}

/** Whether a tag starts a line or an unquoted value, as in `port: {{ port }}`. Only for YAML that can't be parsed. */
export function hasTagAsNode(text: string): boolean {
  return /(?:^[ \t]*|[:-] +)(?:\{[{%#]|<%)/m.test(text);
}

/** For a parsed value. Only `a{{ b }}` keeps its literal part, because `{% if a %}1{% else %}2{% endif %}` is neither 1 nor 12. */
export function valueWithoutTags(value: Traced): Traced {
  return value.text.search(statement) < 0 ? traceWithoutTags(value) : expanded(value, unknownMarker);
}

/** For files in which `$` has its own meaning, such as scripts and Compose files. Keeps the lines of all branches. */
export function withoutTemplateTags(text: string): string {
  return traceWithoutTags({ text }).text;
}

/** Keeps the number of each line, and records the position of everything else. */
export function traceWithoutTags(template: Traced): Traced {
  if (!tagStart.test(template.text)) return template;
  const withoutComments = replaceAll(template, comment, ([text]) => text.replaceAll(/[^\r\n]/g, ""));
  return replaceAll(
    replaceAll(withoutComments, statement, () => ""),
    expression,
    () => unknownMarker,
  );
}

/** For files that hold a single value. */
export function withoutPlaceholders(text: string): string {
  return withoutTemplateTags(text).replaceAll(substitution, unknownMarker);
}

/** Kubernetes doesn't expand `${NAME}`, so a tool such as `envsubst` is expected to replace it first. */
export function withoutSubstitutions(value: Traced): Traced {
  return replaceAll(valueWithoutTags(value), /\$\{[^${}]*\}|\$[A-Za-z_]\w*/g, () => unknownMarker);
}

/** `myid` for `myid.j2`. */
export function withoutTemplateSuffix(name: string): string {
  return name.replace(/\.(?:j2|jinja2?|erb|tmpl|tpl|template)$/, "");
}

/** The line that stands for servers that a template generates. */
export const unknownServers = `${serverKey(0)}=${unknownMarker}`;

/** A line of a template for `zoo.cfg`. */
export interface TemplateLine {
  readonly start: number;
  /** As written, with `tagFiller` for each character of a statement or of a template's comment. */
  readonly text: string;
  /** Whether a loop or a condition decides if the line is rendered. */
  readonly isConditional: boolean;
}

export const tagFiller = "\uFDD1";

/** Unlike the tags in other files, these can span several lines. */
const longStatement = /\{%(?:(?!\{%)[^]){0,2000}?%\}|<%(?!=|-=)(?:(?!<%)[^]){0,2000}?%>/;
const tagWithoutOutput = new RegExp([comment, longStatement, statement].map(({ source }) => source).join("|"), "g");

export function splitTemplate(template: string): readonly TemplateLine[] {
  const statements = [...template.matchAll(tagWithoutOutput)].filter(
    ([tag]) => !/^(?:\{#|<%#|\{\{-?\s*\/\*)/.test(tag),
  );
  const masked = template.replaceAll(tagWithoutOutput, (tag) => tag.replaceAll(/[^\r\n]/g, tagFiller));
  const lines: TemplateLine[] = [];
  let depth = 0;
  let next = 0;
  for (const { 1: text = "", index: start } of masked.matchAll(/([^\r\n]*)(?:\r\n?|\n|$)/g)) {
    let isConditional = depth > 0;
    for (let tag = statements[next]; tag !== undefined && tag.index < start + text.length; tag = statements[++next]) {
      depth = Math.max(0, depth + nestingOf(tag[0]));
      isConditional = true;
    }
    lines.push({ start, text, isConditional });
  }
  return lines;
}

function nestingOf(tag: string): number {
  // These blocks are always rendered.
  if (/^\W*end(?:raw|block|filter|autoescape|set)\b/.test(tag)) return 0;
  const closes = /^\W*(?:end|\/\w)|^<%-?\s*\}/.test(tag);
  const opensBlock = /^\W*(?:if|unless|case|while|for|range|with|each|macro|call)\b/.test(tag);
  const opensRubyBlock = /(?:\bdo|\{)\s*(?:\|[^|]*\|\s*)?-?%>$/.test(tag);
  return Number(opensBlock || opensRubyBlock) - Number(closes);
}

/** For `zoo.cfg`. A setting in a condition or a loop has an unknown value. Every line keeps its number. */
export function propertiesWithoutPlaceholders(template: string): string {
  const lines = splitTemplate(template).map(({ text, isConditional }) => {
    const line = text.replaceAll(tagFiller, "");
    return /^\s*[#!]/.test(line) ? line : propertyOf(withoutPlaceholders(line), isConditional);
  });
  // The end of the text matches once more after a last line without a line break.
  return (/[\r\n]$|^$/.test(template) ? lines : lines.slice(0, -1)).join("\n");
}

function propertyOf(line: string, isConditional: boolean): string {
  const [, key = "", value = ""] = /^\s*([^\s=:]*)\s*[=:]?\s*(.*)/.exec(line) ?? [];
  if (key === "") return line;
  // Any setting can be behind such a key.
  if (key.includes(unknownMarker)) return isServerKey(key) ? unknownServers : unknownMarker;
  if (!isServerKey(key)) return isConditional || isVariableName(value, key) ? `${key}=${unknownMarker}` : line;
  if (isConditional || value === unknownMarker) return unknownServers;
  // The number of servers is known, even if their hosts and ports aren't.
  if (!value.includes(unknownMarker)) return line;
  return `${key}=${placeholderPrefix}${String(parseServerId(key))}${literalEnding(value)}`;
}

/** What a word for `sed` ends with, if it doesn't repeat its setting. */
const variableEnding =
  /(?:PORT|DIR|DIRECTORY|PATH|FILE|HOST|NAME|ADDR|ADDRESS|IP|VALUE|CHANGEME|REPLACEME|PLACEHOLDER)$/;

/**
 * Whether the value of a setting is a word for `sed` to replace. Such a word names a thing, like `CLIENT_PORT`, `ZKPORT` or
 * `tickTime=TICKTIME`. `DISABLED` and `UNLIMITED` are attempts at a value.
 */
export function isVariableName(value: string, key: string): boolean {
  const word = value.trim();
  if (/^(?!TLS_|SSL_)[A-Z][A-Z\d]*(?:_[A-Z\d]+)+$/.test(word)) return true;
  if (!/^[A-Z]{6,}$/.test(word)) return false;
  const setting = key.toUpperCase().replaceAll(".", "");
  return (
    variableEnding.test(word) || setting.includes(word.replace(/^(?:ZOOKEEPER|ZOO|ZK)/, "")) || word.includes(setting)
  );
}

/** No word in capitals is an attempt at a number, so a script is expected to replace `MYID` or `*ID*` too. */
export function isIdPlaceholder(text: string): boolean {
  return /^[A-Z_]+\s*$|^\*/.test(text) || withoutPlaceholders(text).includes(unknownMarker);
}

/** The last word of a name that asks the reader for a host. With a number, as in `host1`, it can be a real name. */
const hostWord = "(?:ip|ip[_-]?addr(?:ess)?|addr(?:ess)?|host(?:[_-]?name)?|fqdn)";
const hostPlaceholder = new RegExp(
  String.raw`^(?:(?:\w+_|(?:your|server|public|private)[\w-]*?)?${hostWord}|changeme|x{3,}|(?:(?:\d+|x+)\.){3}x+)$`,
  "i",
);

/** Whether the reader or a script is expected to replace this host: `IP`, `ZK_HOST`, `your-server-ip` or `10.0.x.x`. */
export function standsForHost(host: string): boolean {
  return hostPlaceholder.test(host);
}

const placeholderPrefix = "unknown-host-";

export function isPlaceholderHost(host: string): boolean {
  return host.startsWith(placeholderPrefix);
}

/** Names a server whose host is unknown after its ID, like one that has only an address. */
export function withoutPlaceholderHost(text: string): string {
  return isPlaceholderHost(text) ? `zk${text.slice(placeholderPrefix.length)}` : text;
}
