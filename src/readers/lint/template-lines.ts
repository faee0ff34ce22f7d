// Checks the literal parts of the lines in a template for zoo.cfg whose values the other checks treat as unknown.
//
// For example, `{% if x %}tickTime=2s{% endif %}` gets a warning for `2s`, and `server.{{ id }}={{ host }}:2888` gets one for its
// missing port. `splitTemplate` replaces each character of a tag without output, such as `{% if x %}`, with `tagFiller`.
import { wrongType } from "../../compiler/catalog/codes.ts";
import type { Option } from "../../compiler/catalog/option.ts";
import { expectedOf, readText } from "../../compiler/catalog/types.ts";
import serverLineInvalid from "../../compiler/checks/zookeeper/server-line-invalid.ts";
import { replaceText, type Diagnostic } from "../../compiler/diagnostics/code.ts";
import { mistyped } from "../../compiler/diagnostics/nearest.ts";
import { optionUnknown } from "../../compiler/link/codes.ts";
import {
  fillServerValue,
  isServerKey,
  literalEnding,
  parseServerValue,
  serverKey,
} from "../../compiler/record/server-line.ts";
import { spanText, type Source, type Span } from "../../compiler/text/source.ts";
import { unknownMarker } from "../hosts/syntax/shell-words.ts";
import {
  isVariableName,
  splitTemplate,
  tagFiller,
  withoutPlaceholders,
  type TemplateLine,
} from "../hosts/syntax/placeholders.ts";
import { faultFacts } from "./ensemble/server-faults.ts";
import { finding } from "./finding.ts";
import type { Place, CheckedDaemon } from "./locate.ts";
import { optionNamed } from "./options.ts";
import { isKnownOption, reportUnknownOption } from "./unread-options.ts";
import { readOptionValue } from "./values.ts";

/** The key and the value have `unknownMarker` for each placeholder. */
interface TemplateSetting {
  readonly key: string;
  readonly value: string;
  readonly place: Place;
  readonly isConditional: boolean;
}

/**
 * Each line is judged alone, because two lines can be in branches that exclude each other. No finding is an error, because the
 * line may never be rendered.
 */
export function* checkTemplateLines(
  checkedDaemon: CheckedDaemon,
  propertiesFiles: ReadonlySet<string>,
): Iterable<Diagnostic> {
  const { host, daemon, sourceOf } = checkedDaemon;
  if (daemon.target.role !== "ensemble") return;
  for (const source of host.paths.filter((path) => propertiesFiles.has(path)).map(sourceOf)) {
    for (const line of splitTemplate(source.text)) {
      const setting = readSetting(line, source);
      const diagnostic = setting && checkSetting(setting, checkedDaemon);
      if (diagnostic !== undefined) yield diagnostic;
    }
  }
}

/**
 * From a tag that text follows, up to the line's last tag. In `initLimit={% if big %}20{% else %}10{% endif %}`, that is the
 * whole value, which becomes unknown. Tags at the start or the end of a line are only removed.
 */
const innerBlock = new RegExp(`${tagFiller}(?=.*[^${tagFiller}\\s])(?:.*${tagFiller})?`);

/** Undefined for a line that the other checks read in full. */
function readSetting({ start, text, isConditional }: TemplateLine, source: Source): TemplateSetting | undefined {
  const spaced = text.replaceAll(tagFiller, " ");
  const from = spaced.search(/\S/);
  if (from < 0 || /[#!]/.test(text.charAt(from))) return undefined;
  const rest = text.slice(from).replace(innerBlock, unknownMarker);
  const line = withoutPlaceholders(rest.includes(tagFiller) ? rest.replaceAll(tagFiller, "").trimEnd() : rest);
  const [head = "", key = ""] = /^([^\s=:]*)\s*[=:]?\s*/.exec(line) ?? [];
  const value = line.slice(head.length);
  if (!isConditional && !line.includes(unknownMarker)) return undefined;

  const span = (first: number, end: number): Span => ({ source, start: start + first, end: start + end });
  const [literalKey = ""] = key.split(unknownMarker);
  // A placeholder in the key has a different length in `line` than in the file, so the `=` is searched for instead.
  const separator = key === literalKey ? from + head.length : spaced.indexOf("=", from) + 1;
  const end = spaced.trimEnd().length;
  const place = {
    name: span(from, from + literalKey.length),
    // The line may have no `=` or no value.
    value: span(Math.min(Math.max(from, separator), end), end),
  };
  return { key, value, place, isConditional };
}

function checkSetting(setting: TemplateSetting, checkedDaemon: CheckedDaemon): Diagnostic | undefined {
  const { key, place } = setting;
  if (isServerKey(key)) return checkServerValue(setting);
  // The literal start of `Server.{{ id }}`, or of `sever.1`.
  const prefix = /^[A-Za-z]+[._-]?(?=\d+$)/.exec(key.replaceAll(unknownMarker, "0"))?.[0] ?? "";
  if (mistyped(prefix, [serverKey("")]) !== undefined)
    return reportServerPrefix({ ...place.name, end: place.name.start + prefix.length });
  if (key.includes(unknownMarker)) return undefined;
  if (isKnownOption(checkedDaemon.daemon.target, key)) return checkValue(setting, checkedDaemon);
  // A line without a value can be the rest of a tag or of a continued line.
  return setting.value === "" ? undefined : reportUnknownOption(checkedDaemon, key, place.name);
}

function reportServerPrefix(span: Span): Diagnostic {
  const prefix = serverKey("");
  return finding(optionUnknown, span, {
    message: `this line declares no server, because its key starts with \`${spanText(span)}\` instead of \`${prefix}\``,
    label: `did you mean \`${prefix}\`?`,
    help: `write \`${prefix}\`; without a server list, each server runs standalone and has its own data`,
    fix: replaceText(span, prefix),
    severity: "warning",
  });
}

function checkValue({ key, value, place }: TemplateSetting, { daemon }: CheckedDaemon): Diagnostic | undefined {
  const text = value.trim();
  const option = optionNamed(daemon, key);
  if (option === undefined || text === "" || text.includes(unknownMarker) || isVariableName(text, key))
    return undefined;
  const reading = readOptionValue(
    { ...daemon, options: new Map([[key, { text, content: undefined, file: "" }]]) },
    key,
  );
  // There is no reading if ZooKeeper's notation raises no objection. The option's type then decides.
  if (reading === undefined ? isAccepted(text, option) : reading.kind !== "invalid") return undefined;
  return finding(wrongType, place.value, {
    message: `\`${key}\` has a value that ${daemon.target.title} can't use, if the template renders this line`,
    label: `expected ${reading?.kind === "invalid" ? reading.expected : expectedOf(option)}`,
    severity: "warning",
  });
}

/** `readText` expects the notation of cluster files, such as `2s`, and would reject zoo.cfg's `2000`. So amounts always pass. */
function isAccepted(text: string, option: Option): boolean {
  return option.unit !== undefined || readText(text, option) !== undefined;
}

function checkServerValue({ key, value, place, isConditional }: TemplateSetting): Diagnostic | undefined {
  // The other checks already see a line that is always rendered, and that has a literal key and literal ports, such as
  // `server.1={{ host }}:2888:3888`.
  const isListed = !isConditional && !key.includes(unknownMarker) && value.endsWith(literalEnding(value));
  if (isListed || value === "") return undefined;
  const parsed = parseServerValue(fillServerValue(value, unknownMarker));
  // Newer versions of ZooKeeper accept a `;` or a `|` at the end.
  const [fault] = parsed.faults.filter(({ kind }) => kind !== "final-semicolon" && kind !== "final-bar");
  if (fault === undefined) return undefined;
  const { cause, label, help } = faultFacts[fault.kind].describe(fault, parsed);
  return finding(serverLineInvalid, place.value, {
    message: `the server line ${cause}, so ZooKeeper may not start with the rendered file`,
    label,
    help,
    severity: "warning",
  });
}
