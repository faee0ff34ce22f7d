// Follows the help of a cluster's diagnostics, and reports the help that doesn't work or can't be followed.
import { remediesOf, type Remedy } from "../../src/compiler/diagnostics/advice.ts";
import type { Diagnostic } from "../../src/compiler/diagnostics/code.ts";
import { describe, messageOf, helpOf } from "../../src/compiler/diagnostics/describe.ts";
import { applyFix } from "../../src/compiler/diagnostics/fixes.ts";
import { analysisOf, type Given } from "./analyze.ts";
import { statementCodes } from "./statements.ts";
import { applyRemedy, type Texts } from "./apply-remedy.ts";
import { proseHelp } from "./prose-help.ts";

export interface Outcome {
  readonly code: string;
  readonly help: string;
  /** The number of alternatives that were applied. */
  readonly applications: number;
  readonly faults: readonly string[];
}

/** The settings in the steps of a rollout are those of the hosts, and not of the cluster file. */
const plannedSteps = /or in this order:.*/s;

/** A setting with its value, a setting to remove, or a version. `…` is a value that only the user has. */
const namesChange =
  /`(?:[\w-]+ \{ )?[\w.-]+ = [^`…]+`|\b(?:remove|set|add) `[\w.-]+`|\b(?:use|upgrade to) (?:\w+ ){0,2}\d+\.\d+/g;

/** A request for a different version that doesn't say which. */
const unnamedVersion =
  /\b(?:use|keep|set|or|to) (?:an?|one of the) (?:(?:older|newer|later|earlier) (?:version|`os`|`version`)|versions? (?:that|with))|\bupgrade (?:first|[A-Z]\w+$)/;

/** Examples with a second mistake, in a setting that only the recommended version reads. No version would avoid it. */
const secondMistakes: Readonly<Record<string, RegExp>> = {
  "option-too-new": /^advertise_ip is \S+ on m1, m2 and m3$/,
  "authentication-invalid": /both Kerberos and passwords from its peers/,
};

const placeholder = / = .*\b(?:ENSEMBLE|HOST|ID|NAME|NODES?|PATH|VALUE|VERSION|DURATION|SIZE)\b/;

/** `hidden` are the codes of errors that the files are known to have, but that aren't reported until they link. */
export function followHelp(
  files: Texts,
  context: Given,
  isWanted: (code: string, help: string) => boolean,
  hidden: ReadonlySet<string> = new Set(),
): readonly Outcome[] {
  // Most test clusters omit `os`, `firewall` or a version. Those errors would hide all notices, so their help is followed separately.
  const isWantedStatement = (code: string, help: string): boolean =>
    statementCodes.includes(code) && isWanted(code, help);
  return [
    ...followWith(files, { ...context, unstated: [] }, isWanted, hidden),
    ...followWith(files, { ...context, unstated: true }, isWantedStatement, hidden),
  ];
}

function followWith(
  files: Texts,
  context: Given,
  isWanted: (code: string, help: string) => boolean,
  hidden: ReadonlySet<string>,
): readonly Outcome[] {
  // Help uses these names for the secrets that the user has to provide.
  const environment = {
    NAME: "Xk7Qm2pLw9",
    DS_MYSQL_PASSWORD: "Xk7Qm2pLw9",
    K3S_TOKEN: "Xk7Qm2pLw9",
    MESOS_SECRET: "Xk7Qm2pLw9",
    PASSWORD: "Xk7Qm2pLw9",
    QUORUM_PASSWORD: "Xk7Qm2pLw9",
    USER_AND_PASSWORD: "admin:Xk7Qm2pLw9",
    ...context.environment,
  };
  const given = { ...context, environment };
  const before = analysisOf(files, given).diagnostics;
  return before.flatMap((diagnostic) => {
    const { code, help } = describe(diagnostic);
    if (help === undefined || !isWanted(code, help)) return [];
    const remedies = remediesOf(helpOf(diagnostic));
    const unexplained = [...help.replace(plannedSteps, "").matchAll(namesChange)].filter(
      ([phrase]) => !placeholder.test(phrase) && !isBackedBy(phrase, remedies),
    );
    const results = remedies.map((remedy) => applyRemedy(files, withOwnCredentials(remedy, files)));
    // Help that corrects the notation of a setting is carried out by the quick fix.
    const { fix } = diagnostic;
    const isFixed = remedies.length === 0 && unexplained.length > 0 && fix !== undefined;
    if (isFixed)
      results.push({ ...files, ...Object.fromEntries([...applyFix(fix)].map(([{ uri }, text]) => [uri, text])) });

    const faults = results.flatMap((edited) => {
      const left = problemsAfter(diagnostic, before, analysisOf(edited, given).diagnostics)
        .filter((each) => each.code.code === code || !hidden.has(each.code.code))
        .filter((each) => secondMistakes[code]?.test(messageOf(each)) !== true || !help.includes("use version"));
      return left.length === 0
        ? []
        : `leads to ${left.map(summary).join("\n  and ")}\n${Object.values(edited).join("\n")}`;
    });
    const prose = isFixed ? [] : unexplained.map(([phrase]) => phrase);
    if (prose.length > 0 && proseHelp[code]?.help.test(help) !== true)
      faults.push(`has no data for: ${prose.join(", ")}\n${Object.values(files).join("\n")}`);
    if (unnamedVersion.test(help)) faults.push(`names no version\n${Object.values(files).join("\n")}`);
    return {
      code,
      help,
      applications: results.length,
      faults,
    };
  });
}

/** Replaces the placeholders for a principal and its secret with those that the cluster already has. */
function withOwnCredentials(remedy: Remedy, files: Texts): Remedy {
  const credential = /\bcredentials\s*=\s*\[\s*\{\s*principal: ([^,]+), secret: ([^}]+)\}/;
  const [, principal, secret] = credential.exec(Object.values(files).join("\n")) ?? [];
  const [, own] = /_principal\s*=\s*(\S+)/.exec(Object.values(files).join("\n")) ?? [];
  return remedy.map((change) => ({
    ...change,
    value: change.value
      ?.replace('secret("env:MESOS_SECRET")', (same) => secret ?? same)
      .replace("…", () => principal ?? own ?? "someone"),
  }));
}

function isBackedBy(phrase: string, remedies: readonly Remedy[]): boolean {
  return remedies.flat().some(({ section, key, value }) => {
    if (!phrase.includes("`")) return value?.startsWith(phrase.split(" ").at(-1) ?? "") === true;
    return phrase.includes(" = ")
      ? phrase.includes(`${key} = ${value}`)
      : phrase.includes(`\`${section === "versions" ? "version" : key}\``);
  });
}

/** The diagnostic, if it remains in the same or in other words, and the new errors. */
function problemsAfter(
  followed: Diagnostic,
  before: readonly Diagnostic[],
  after: readonly Diagnostic[],
): readonly Diagnostic[] {
  const count = (all: readonly Diagnostic[], one: Diagnostic): number =>
    all.filter((each) => kindOf(each) === kindOf(one)).length;
  // `mesosc check` accepts that the secrets and certificates of a new setting don't exist yet.
  return after
    .filter(({ code }) => code.code !== "secret-missing")
    .filter((each) =>
      kindOf(each) === kindOf(followed)
        ? count(after, each) >= count(before, each)
        : each.code.severity === "error" && count(after, each) > count(before, each),
    );
}

/** A finding that drops to a lower severity or rank counts as resolved. */
function kindOf({ code }: Diagnostic): string {
  return `${code.code} ${code.severity} ${code.rank ?? ""}`;
}

function summary(diagnostic: Diagnostic): string {
  return `${diagnostic.code.code}: ${messageOf(diagnostic)}`;
}
