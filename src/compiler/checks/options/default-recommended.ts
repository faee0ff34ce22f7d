// default-recommended: a setting that keeps a daemon's own default where mesosc has a safer one.
import { inVersionRange } from "../../catalog/version.ts";
import { advise, assignment, describedAs, removal } from "../../diagnostics/advice.ts";
import type { Member, Role, Setting } from "../../model/cluster.ts";
import { optionOf } from "../../model/member-settings.ts";
import { isWritten } from "../../model/spans.ts";
import { defaultOf, printRecordValue } from "../../record/value.ts";
import type { DerivationConditions } from "../../targets/target.ts";
import type { ExistingFiles } from "../../text/existing-files.ts";
import { spanText } from "../../text/source.ts";
import { declareRoleCheck, type Finding } from "../check.ts";
import { removeSetting } from "../fixes.ts";
import { existingFilesAt, spell } from "../../diagnostics/spell.ts";

export default declareRoleCheck({
  code: "default-recommended",
  severity: "information",
  rank: "suggestion",
  existingFiles: {},
  title: "safer default available",
  why: `For a few options, mesosc's default is safer than the daemon's own. \`mesosc import\` keeps the daemon's default, so that the first rollout doesn't change how the cluster behaves.

To switch to mesosc's default, remove the setting and review the plan. To keep the setting, allow this diagnostic. Only \`mesosc check\` and editors show it, and it never fails \`--strict\`.`,
  bad: `
ensemble main on m[1..3] { autopurge.purgeInterval = 0 }
                                                     ^ the daemon's default`,
  good: "ensemble main on m[1..3]",
  *checkRole(role) {
    for (const [name, derivation] of Object.entries(role.target.derived))
      if (typeof derivation === "object" && derivation.otherwise !== undefined) yield* findings(role, name, derivation);
  },
});

function* findings(role: Role, name: string, derivation: DerivationConditions): Iterable<Finding> {
  const { otherwise = "", unless = [] } = derivation;
  const seen = new Set<unknown>();
  for (const member of role.members) {
    const entry = member.unsetOptions.get(name) ?? writtenDefault(member, name);
    if (entry?.valueSpan === undefined || seen.has(entry.valueSpan)) continue;
    if (!inVersionRange(derivation, member.version) || unless.some((other) => member.settings.has(other))) continue;
    seen.add(entry.valueSpan);
    const files = existingFilesAt(entry.valueSpan);
    if (files !== undefined) {
      yield* inExistingFiles(role, files, entry, derivation);
      continue;
    }
    yield {
      span: entry.valueSpan,
      message: `with \`${name} = ${spanText(entry.valueSpan)}\`, ${otherwise}`,
      label: "the daemon's default",
      help: advise`${removal(role, name, "it")} to use mesosc's default${ownDefault(member, name, derivation)}`,
      fix: removeSetting(entry),
    };
  }
}

/** Of the defaults that existing files keep without saying so, only the one that fills the disk is worth a message. */
const fillsDisk = "autopurge.purgeInterval";

function* inExistingFiles(
  role: Role,
  files: ExistingFiles,
  { option: { name }, valueSpan: span }: Pick<Setting, "option" | "valueSpan">,
  derivation: DerivationConditions,
): Iterable<Finding> {
  if (span === undefined || (!files.sets(name) && name !== fillsDisk)) return;
  const cause = files.sets(name) ? `with ${spell(span, name, spanText(span))}` : `without ${spell(span, name)}`;
  const value = literalOf(derivation);
  yield {
    span,
    message: `${cause}, ${derivation.otherwise ?? ""}`,
    help:
      value === undefined
        ? `set ${spell(span, name)}`
        : describedAs(files.instruction(name, value), [assignment(role, name, value)]),
  };
}

/** Undefined if mesosc computes the value. */
function literalOf(derivation: DerivationConditions): string | undefined {
  return "value" in derivation && !String(derivation.value).includes("{") ? String(derivation.value) : undefined;
}

/** The setting, if the cluster file sets the option to the daemon's default. */
function writtenDefault({ role, version, settings }: Member, name: string): Setting | undefined {
  const setting = settings.get(name);
  if (setting === undefined || !isWritten(setting)) return undefined;
  const value = defaultOf(role.target, version, name);
  return value !== undefined && printRecordValue(value) === setting.text ? setting : undefined;
}

function ownDefault(member: Member, name: string, derivation: DerivationConditions): string {
  const value = literalOf(derivation);
  if (value === undefined) return "";
  const { type, unit = "" } = optionOf(member, name) ?? {};
  return `, ${value}${type === "duration" ? unit : ""}`;
}
