// module-missing: a name that is neither built into the daemon nor provided by a module.
import { describeAvailability } from "../../catalog/shape.ts";
import type { Value } from "../../catalog/value.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { didYouMean, formatList } from "../../diagnostics/wording.ts";
import { type Member, type Setting, settingOf } from "../../model/cluster.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { declareRoleCheck } from "../check.ts";
import { wordsOf } from "../../model/member-settings.ts";
import { isIneffective, settingsWith } from "../../model/option-relations.ts";
import { spellWritten, wordSpan } from "../../model/spans.ts";
import { spell } from "../../diagnostics/spell.ts";

export default declareRoleCheck({
  code: "module-missing",
  severity: "error",
  allowable: false,
  existingFiles: {},
  title: "module not found",
  why: `Isolators, authenticators, the allocator and other parts of Mesos are selected by name. They are either built into Mesos or provided by a module in \`modules\` or \`modules_dir\`. With any other name, the daemon exits with an error such as "Unknown or unsupported isolator", "Authenticator … not found. Check the spelling" or "Failed to create allocator". Built-in names change between versions: \`cgroups/pids\` is available since 1.2.0, and \`posix/disk\` was renamed to \`disk/du\` in 1.0.0.`,
  bad: `
cluster c { versions { mesos = 1.11.0-0.9.0 } }
agents on a* { isolation = [cgroups/cpu, cgroups/memory] }
                                         ^^^^^^^^^^^^^^ did you mean \`cgroups/mem\`?`,
  good: ["cgroups/memory", "cgroups/mem"],
  *checkRole(role) {
    for (const { setting, members } of settingsWith(role, "modules")) {
      for (const name of wordsOf(setting.value)) {
        const elsewhere = describeAvailability(setting.option.facts.words ?? [], name);
        const lacking = members
          .filter((each) => !builtIn(each, setting).includes(name) && !isIneffective(setting, each))
          .filter((each) => elsewhere !== undefined || !mayProvide(each, name));
        const [member] = lacking;
        if (member === undefined) continue;
        const known = builtIn(member, setting);
        const near = elsewhere === undefined ? nearest(name, known) : undefined;
        const isUnlike = elsewhere === undefined && near === undefined && known.length > 0;
        yield {
          span: wordSpan(setting, role, name),
          // A version that is newer than the data may have added the name.
          severity: elsewhere === undefined && lacking.every(isNewerThanData) ? "warning" : "error",
          message: `unknown name \`${name}\` in ${spellWritten(setting)}: ${daemonTitle(member)} does not include it, and no module provides it`,
          label: elsewhere ?? didYouMean(near, "not found"),
          help: isUnlike ? `built in: ${formatList(known)}; load others with ${spell(role, "modules")}` : undefined,
          nearest: near,
        };
      }
    }
  },
});

/** The names that the member's own version includes. */
function builtIn(member: Member, { option }: Setting): readonly string[] {
  return (settingOf(member, option.name)?.option ?? option).values ?? [];
}

function isNewerThanData({ release, version }: Member): boolean {
  return release !== version;
}

/** Whether one of the member's modules may provide the name. Files on the node are not checked. */
function mayProvide(member: Member, name: string): boolean {
  if (settingOf(member, "modules_dir") !== undefined) return true;
  if (["modules", "modules_dir"].some((key) => member.invalidOptions.has(key))) return true;
  const modules = settingOf(member, "modules")?.value;
  return modules !== undefined && (modules.kind !== "json" || namesIn(modules).includes(name));
}

function namesIn({ json }: Extract<Value, { kind: "json" }>): string[] {
  const { libraries = [] } = json as { libraries?: { modules?: { name?: string }[] }[] };
  return libraries.flatMap(({ modules = [] }) => modules.map(({ name = "" }) => name));
}
