// Explains unknown keys that come from other configuration files: nested dotted options, and the properties of clients.
import { parseDuration } from "../../catalog/types/amount.ts";
import { advise, assignment, assignments, removal } from "../../diagnostics/advice.ts";
import { reword, type Diagnostic } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { excerpt } from "../../syntax/problem.ts";
import type { BlockItemSyntax, ClientSyntax, ValueSyntax } from "../../syntax/syntax.ts";
import { plainText } from "../../syntax/literal-value.ts";
import type { ClientFacts, Targets } from "../../targets/target.ts";
import { spanText } from "../../text/source.ts";
import type { WrittenKey } from "./written-keys.ts";

type FlatSetting = readonly [key: string, value: string];

/** `autopurge { purgeInterval = 1 }`, as YAML and HOCON would nest `autopurge.purgeInterval`. */
export function nestedOptions(diagnostic: Diagnostic, written: WrittenKey): Diagnostic | undefined {
  const { key, item, section, owner } = written;
  const { role } = owner;
  if (role === undefined || item === undefined || section !== undefined) return undefined;
  if (!role.target.optionNames.some((name) => name.startsWith(`${key}.`))) return undefined;
  const settings = flattenItem("", item);
  if (settings.length === 0 || settings[0]?.[0] === key) return undefined;

  // The text omits the values, which can be passwords.
  const text = `write ${formatList(settings.map(([name]) => `\`${excerpt(name)} = …\``))} directly in the block`;
  const words = {
    message: `there is no section \`${key}\`: the dot is part of the names of ${role.target.title}'s options`,
    label: "not a section",
    help: { ...advise`${removal(role, key)}${assignments(role, settings)}`, text },
  };
  const { source, start } = item.span;
  const [indentation] = /(?<=^|\n)[ \t]*$/.exec(source.text.slice(Math.max(0, start - 80), start)) ?? [];
  const separator = indentation === undefined ? "  " : `\n${indentation}`;
  const edit = { span: item.span, text: settings.map(([name, value]) => `${name} = ${value}`).join(separator) };
  return reword(diagnostic, words, { title: "Write the options with dots", edits: [edit] });
}

function flattenItem(prefix: string, item: BlockItemSyntax): readonly FlatSetting[] {
  if (item.kind === "section")
    return (item.block?.items ?? []).flatMap((inner) => flattenItem(`${prefix}${item.key.text}.`, inner));
  return item.kind === "setting" ? flattenValue(prefix + item.key.text, item.value) : [];
}

function flattenValue(key: string, value: ValueSyntax | undefined): readonly FlatSetting[] {
  if (value?.kind !== "map") return value === undefined ? [] : [[key, spanText(value.span)]];
  return value.entries.flatMap((entry) => flattenValue(`${key}.${plainText(entry.key) ?? ""}`, entry.value));
}

/** Kafka's `zookeeper.session.timeout.ms` in an ensemble. */
export function clientProperty(
  diagnostic: Diagnostic,
  { key, value, section, owner: { role } }: WrittenKey,
  clients: readonly ClientSyntax[],
  targets: Targets,
): Diagnostic | undefined {
  if (value === undefined || section !== undefined || role?.kind !== "ensemble") return undefined;
  const products = [...targets.clients.values()].filter((each) => hasProperty(each, key));
  const client = clients.find(({ target }) => products.some(({ name }) => name === target?.text));
  const product = products.find(({ name }) => name === client?.target?.text) ?? products[0];
  if (product === undefined) return undefined;
  const isTimeout = templateFrom(product, key)?.startsWith("{{sessionTimeout}}") === true;
  const elsewhere = `set it in the configuration of ${product.title}`;
  // `zookeeper.ssl.keystore.location` may be meant as the server's option of a similar name.
  if (diagnostic.fix !== undefined && !isTimeout)
    return reword(diagnostic, { help: `if you mean the client's property, ${elsewhere}` }, diagnostic.fix);

  const name = (client?.name ?? client?.target)?.text;
  const timeout = isTimeout ? durationIn(value) : undefined;
  const instead =
    name === undefined || timeout === undefined
      ? elsewhere
      : advise`set ${assignment({ kind: "client", name }, "session_timeout", timeout)} in client ${name}`;
  return reword(diagnostic, {
    message: `\`${key}\` is a property of ${product.title}, not an option of ZooKeeper`,
    label: "a client's property",
    help: advise`${removal(role, key, "it")}, and ${instead}`,
  });
}

/** A template has only the properties that mesosc sets. Others have the product's prefix, or the same first and last word. */
function hasProperty({ name, template }: ClientFacts, key: string): boolean {
  const outline = (property: string): string => property.replace(/\..*\./, "..");
  const properties = template.join("\n").matchAll(/^(\w[\w.]*)=|<name>([\w.]+)<|<(\w+_\w+)>\{\{/gm);
  return key.startsWith(`${name}.`) || properties.some((match) => outline(match.slice(1).join("")) === outline(key));
}

/** The rest of the template, from the first value after the key. */
function templateFrom({ template }: ClientFacts, key: string): string | undefined {
  const [, rest] = template.join("\n").split(new RegExp(`(?<![\\w.])${RegExp.escape(key)}(?=[=<>])`));
  return rest?.replace(/^(?:[=>]|<\/name>\s*<value>)/, "");
}

/** The clients' timeouts are in milliseconds. */
function durationIn(value: ValueSyntax): string | undefined {
  const text = plainText(value) ?? "";
  if (/^\d+$/.test(text)) return `${text}ms`.replace(/(?<=\d)000ms$/, "s");
  return parseDuration(text) === undefined ? undefined : text;
}
