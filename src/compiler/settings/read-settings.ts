// Reads and validates a mesosc.json.
import { exceededGlobLimit } from "../../support/glob-limits.ts";
import { diagnose, type Code, type Severity } from "../diagnostics/code.ts";
import { nearest } from "../diagnostics/nearest.ts";
import { didYouMean } from "../diagnostics/wording.ts";
import { parseJson, spanAt, type ParsedJson } from "../targets/parse-json.ts";
import { describeErrors } from "../targets/validate/schema-errors.ts";
import type { Source } from "../text/source.ts";
import { settingsInvalid } from "./codes.ts";
import type { Settings } from "./settings.ts";
import { validateSettings } from "./validator.generated.ts";
import { maxExcludePatterns } from "../../support/limits.ts";
import { expandExclude } from "./exclude.ts";

type Codes = ReadonlyMap<string, Pick<Code, "severity" | "isAssumption">>;

/** Never throws. Invalid entries are reported and ignored. */
export function readSettings(source: Source, codes: Codes): Settings {
  const json = parseJson(source);
  if ("problem" in json) {
    const { span, problem } = json;
    return { severities: new Map(), exclude: [], diagnostics: [diagnose(settingsInvalid, span, { problem })] };
  }
  validateSettings(json.value);
  const diagnostics = describeErrors(validateSettings.errors ?? [], json).map(
    ({ span, data: { problem, label, nearest: near } }) => {
      const help = near === undefined ? undefined : `did you mean ${JSON.stringify(near)}?`;
      return diagnose(settingsInvalid, span, { problem, label, help });
    },
  );
  const severities = new Map<string, Severity | "off">();
  for (const [code, severity] of entriesOf(json, "severities")) {
    const error = severityError(code, severity, codes);
    if (error !== undefined) {
      diagnostics.push(diagnose(settingsInvalid, spanAt(json, ["severities", code], error.part), error));
    } else if (isSeverity(severity)) severities.set(code, severity);
  }
  const exclude: string[] = [];
  let patterns = 0;
  for (const [index, glob] of entriesOf(json, "exclude")) {
    if (typeof glob !== "string" || glob === "") continue;
    if (/(?<![?*+@!\\])\([^()|]*\|/.test(glob)) {
      const words = {
        problem: "`(a|b)` matches only a name with these characters",
        label: "not a group",
        help: "write `{a,b}`",
      };
      diagnostics.push(diagnose(settingsInvalid, spanAt(json, ["exclude", Number(index)]), words));
      continue;
    }
    const limit = exceededGlobLimit(glob);
    patterns += limit === undefined ? expandExclude(glob).length : 0;
    if (patterns > maxExcludePatterns) {
      const problem = `\`exclude\` has more than ${maxExcludePatterns.toLocaleString("en-US")} patterns`;
      const words = { problem, label: "exceeds the limit", help: "exclude directories, or use wildcards" };
      diagnostics.push(diagnose(settingsInvalid, spanAt(json, ["exclude", Number(index)]), words));
      break;
    }
    if (limit === undefined) exclude.push(glob);
    else {
      const words = {
        problem: `the glob has more than ${limit}`,
        label: "exceeds the limit",
        help: "simplify the glob",
      };
      diagnostics.push(diagnose(settingsInvalid, spanAt(json, ["exclude", Number(index)]), words));
    }
  }
  return { severities, exclude, diagnostics };
}

function entriesOf({ value }: ParsedJson, key: string): readonly (readonly [string, unknown])[] {
  const member: unknown = typeof value === "object" && value !== null ? Reflect.get(value, key) : undefined;
  return typeof member === "object" && member !== null ? Object.entries(member) : [];
}

function isSeverity(value: unknown): value is Severity | "off" {
  return value === "off" || value === "information" || value === "warning" || value === "error";
}

function severityError(code: string, severity: unknown, codes: Codes) {
  const known = codes.get(code);
  if (known === undefined) {
    const near = nearest(code, codes.keys());
    const help = didYouMean(near, "`mesosc explain` lists all codes");
    return { part: "key" as const, problem: `unknown code ${JSON.stringify(code)}`, label: "unknown code", help };
  }
  if (known.severity !== "error" || known.isAssumption === true || severity === "error") return undefined;
  return {
    part: "value" as const,
    problem: `${code} is an error, and the severity of errors cannot be lowered`,
    label: "must stay an error",
    help: "remove this entry",
  };
}
