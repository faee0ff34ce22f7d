// Reads the sections `service`, `jvm`, `backup`, `kerberos`, `software` and `environment` of a role.
import { removeUnderlined } from "../../diagnostics/advice.ts";
import { wrongType } from "../../catalog/codes.ts";
import { isPrintable, printableText, rejectValue } from "../../catalog/types/text.ts";
import type { Datum } from "../../catalog/datum.ts";
import type { Option } from "../../catalog/option.ts";
import { printValue, readValue } from "../../catalog/types.ts";
import type { Report } from "../../catalog/value-type.ts";
import type { Value } from "../../catalog/value.ts";
import { revealOutline, type Secret } from "../../../support/secret.ts";
import { correctionOf, directives, readDirective, reservedDirectives } from "../../targets/directives.ts";
import { diagnose, replaceText, type Diagnostic } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import type { Entry, SectionArea } from "../values/blocks.ts";
import type { EnvironmentVariable, Member, Setting } from "../../model/cluster.ts";
import { isLaunchName } from "../../model/launch.ts";
import { variableFile } from "../../model/layout-of.ts";
import { directiveReserved, nameMalformed, unknownSetting } from "../codes.ts";
import { sectionOptions, type BuiltInSection } from "../values/language-settings.ts";
import { isVariableName } from "../names/legal-name.ts";
import { viewOf, type NodeDraft } from "../nodes/nodes.ts";
import { notedPasswords, protecting, withSecretEntry } from "../values/passwords.ts";
import { isCommand, reportPasswords, readSetting } from "../values/read-setting.ts";
import { unsetsVariable } from "../values/unset.ts";
import { shellCommand } from "./after-command.ts";
import { linkBackup } from "./backup.ts";
import type { EffectiveSection, EffectiveSettings } from "./cascade.ts";
import type { RoleContext } from "./context.ts";
import { withoutSecrets } from "./directive-secrets.ts";
import type { NodeView } from "../values/node-view.ts";

export type Sections = Pick<
  Member,
  "service" | "jvm" | "backup" | "kerberos" | "software" | "environment" | "unsetVariables"
>;

/** Reads the sections of a role's blocks: once, or for each node if a value depends on it. */
export function createSectionsReader(
  { sections }: EffectiveSettings,
  context: RoleContext,
): (node: NodeDraft) => Sections {
  const { resolver, target } = context;
  const entriesOf = (area: SectionArea): readonly Entry[] =>
    Array.from(sections.get(area)?.entries.values() ?? [], ({ entry }) => entry);
  const [service, jvm, environment] = [entriesOf("service"), entriesOf("jvm"), entriesOf("environment")];
  const [backupSection, backup] = [sections.get("backup"), entriesOf("backup")];
  const unsetVariables = new Set(
    environment.filter((entry) => unsetsVariable(entry, target, context.targets)).map(({ key }) => key),
  );
  const kerberos = entriesOf("kerberos");
  const [softwareSection, software] = [sections.get("software"), entriesOf("software")];
  const read = (view: NodeView | undefined, secrets: EnvironmentVariable[] = []): Sections => ({
    service: readOptions("service", service, view, context, secrets),
    jvm: readOptions("jvm", jvm, view, context),
    backup: backupSection && linkBackup(backupSection, readOptions("backup", backup, view, context), context.report),
    kerberos: sections.has("kerberos") ? readOptions("kerberos", kerberos, view, context) : undefined,
    software:
      softwareSection && linkSoftware(softwareSection, readOptions("software", software, view, context), context),
    environment: [...readEnvironment(environment, view, context), ...secrets],
    unsetVariables,
  });
  const entries = [...service, ...jvm, ...backup, ...kerberos, ...software, ...environment];
  if (entries.some(({ value }) => resolver.dependsOnNode(value))) {
    return (node) => read(viewOf(node, resolver));
  }
  const shared = read(undefined);
  return () => shared;
}

function linkSoftware(
  { keySpan: span }: EffectiveSection,
  written: ReadonlyMap<string, Setting>,
  { resolvePath, report }: RoleContext,
): Member["software"] {
  const [tarball, setting] = [written.get("tarball"), written.get("command")];
  const command = setting && shellCommand(setting);
  // `shellCommand` passes secrets in variables, which the shell doesn't expand in a here-document such as `<<'END'`.
  if (setting !== undefined && command === undefined) {
    const data = { key: "command", expected: "an unquoted here-document for a secret", found: "a quoted one" };
    report(diagnose(wrongType, setting.valueSpan ?? span, data));
  }
  return { span, written, command, tarball: tarball && resolvePath(tarball.text, (tarball.keySpan ?? span).source) };
}

/**
 * The settings of a section such as `jvm { heap = 2GB }`, by name.
 *
 * Every user can read a unit's commands, so a secret in `ExecStartPre` and the like is replaced with an environment variable.
 * Those variables are added to `secrets`.
 */
export function readOptions(
  area: BuiltInSection,
  entries: readonly Entry[],
  view: NodeView | undefined,
  context: Pick<RoleContext, "resolver" | "report">,
  secrets: EnvironmentVariable[] = [],
): ReadonlyMap<string, Setting> {
  const settings = new Map<string, Setting>();
  const known = sectionOptions[area];
  for (const entry of entries) {
    const option = known.get(entry.key);
    if (option === undefined) {
      context.report(unknownKey(entry, area));
      continue;
    }
    const variables = new Map<string, Secret>();
    // `tick` is undefined, because no setting of a section is measured in ticks.
    const setting = readSetting(entry, option, view, context, undefined, (datum, report) =>
      readEntry(datum, option, area, variables, report),
    );
    if (setting === undefined) continue;
    settings.set(option.name, setting);
    for (const [name, text] of variables) secrets.push({ name, text, origin: setting.origin, keySpan: entry.keySpan });
  }
  return settings;
}

function readEntry(
  datum: Datum,
  option: Option,
  area: BuiltInSection,
  variables: Map<string, Secret>,
  report: Report,
): Value | undefined {
  const directive = area === "service" ? directives.get(option.name) : undefined;
  if (directive !== undefined) {
    const plain = isCommand(option.name) ? withoutSecrets(datum, option.name, variables, report) : datum;
    return plain && readDirective(directive, plain, report);
  }
  // These values appear in messages and records, so they can't be secrets. A launch name is a key such as `classpath` or `jar`.
  const isPublic = isLaunchName(option.name) || area === "kerberos" || (area === "software" && !isCommand(option.name));
  if (!isPublic) return protecting(option)(datum, report);
  const value = readValue(datum, option, report);
  // A value with a secret prints as a `Secret`, not as a string.
  if (value === undefined || typeof printValue(value, option) === "string") return value;
  return report(diagnose(wrongType, datum.span, { key: option.name, expected: "a plain string", found: "a secret" }));
}

function unknownKey({ key, keySpan }: Entry, area: BuiltInSection): Diagnostic {
  // A key that starts in lowercase is more likely a setting of mesosc.
  const isDirective = area === "service" && /^[A-Z]/.test(key);
  const [name, advice] = [...reservedDirectives].find(([each]) => each.toLowerCase() === key.toLowerCase()) ?? [];
  if (isDirective && name !== undefined) {
    const { remove, use } = correctionOf(name);
    const help = remove === true ? removeUnderlined("setting", advice) : advice;
    const words = { message: `mesosc manages \`${name}\` in the unit`, label: "reserved", help };
    return diagnose(directiveReserved, keySpan, words, {
      otherFix: use === undefined ? undefined : replaceText(keySpan, use),
    });
  }
  const known = [...sectionOptions[area].keys()];
  const own = known.filter((each) => !directives.has(each)).join(", ");
  const more = area === "service" ? ", and the systemd directives that `mesosc explain service` lists" : "";
  const accepted = `available settings in \`${area}\`: ${own}${more}`;
  return diagnose(unknownSetting, keySpan, { key, place: `\`${area}\``, nearest: nearest(key, known), accepted });
}

/** Resolves the variables of an `environment` section for a node. */
export function readEnvironment(
  entries: readonly Entry[],
  view: NodeView | undefined,
  context: RoleContext,
): readonly EnvironmentVariable[] {
  const variables: EnvironmentVariable[] = [];
  for (const entry of entries) {
    const { key: name, keySpan, value } = entry;
    // For Marathon, `LIBPROCESS_IP = unset` removes a variable that mesosc would set.
    if (unsetsVariable(entry, context.target, context.targets)) continue;
    if (!isVariableName(name)) {
      const message = `invalid environment variable name \`${name}\``;
      const label = "allowed: letters, digits and `_`, not starting with a digit";
      context.report(diagnose(nameMalformed, keySpan, { message, label }));
      continue;
    }
    const datum = context.resolver.datum(value, view);
    if (datum === undefined) continue;
    // Unlike `reveal`, `revealOutline` doesn't throw for a missing secret, but returns a placeholder.
    if (datum.kind === "list" || datum.kind === "map" || !isPrintable(revealOutline(datum.text))) {
      rejectValue(datum, { name }, printableText, context.report);
      continue;
    }
    reportPasswords(datum, name, context.report);
    // A secret can also be the path of an existing file on the node.
    const isContent = datum.kind === "file" || (datum.kind === "secret" && !/^\/\S*$/.test(revealOutline(datum.text)));
    // If the variable names a file, as LIBPROCESS_SSL_KEY_FILE does, mesosc writes the `content` to `path` on the host, and the
    // variable gets that path. Any other variable gets the content itself. `file` is where the content was read from.
    const path = isContent ? variableFile(name, context) : undefined;
    // The name of such a variable says nothing about the content of its file.
    const text = withSecretEntry(datum.text, path === undefined ? name : "", notedPasswords(datum));
    const content = path === undefined ? undefined : text;
    const file = isContent ? datum.file : undefined;
    variables.push({ name, text: path ?? text, content, file, origin: context.resolver.origin(value), keySpan });
  }
  return variables;
}
