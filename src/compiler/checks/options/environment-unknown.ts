// environment-unknown: an environment variable that the daemon does not read, or cannot parse.
import { wrongType } from "../../catalog/codes.ts";
import { describeRange } from "../../catalog/number-range.ts";
import { type OptionFacts, optionIn } from "../../catalog/option.ts";
import { inVersions, versionIntervals } from "../../catalog/availability.ts";
import { type Version, inVersionRange } from "../../catalog/version.ts";
import { expectedOf, readText } from "../../catalog/types.ts";
import { replaceText, type Diagnostic, diagnose } from "../../diagnostics/code.ts";
import { mistyped, nearest } from "../../diagnostics/nearest.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import { settingMisplaced } from "../../link/codes.ts";
import { explainFreeFormKey } from "../../link/keys/free-form-keys.ts";
import { keysOf } from "../../link/keys/written-keys.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { jvmVariables } from "../../model/option-values.ts";
import { daemonTitle, withVersion } from "../../model/role-title.ts";
import { libraryOf } from "../../model/libraries.ts";
import { isKnown, matches } from "../../../support/secret.ts";
import type { Cluster, EnvironmentVariable, Member, Role } from "../../model/cluster.ts";
import { reservedDirectives } from "../../targets/directives.ts";
import type { LayoutFacts } from "../../targets/target.ts";
import { type Finding, declareCheck } from "../check.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import type { ExistingFiles } from "../../text/existing-files.ts";
import type { Span } from "../../text/source.ts";
import { spanKey } from "../../model/spans.ts";
import { existingFilesAt, spell } from "../../diagnostics/spell.ts";
import { forClusterFiles, removeUnderlined } from "../../diagnostics/advice.ts";

export default declareCheck({
  code: "environment-unknown",
  severity: "warning",
  // The check also runs on a daemon's own files, such as a zoo.cfg. `existingFilesAt` describes those files, and is undefined
  // for a cluster file that the user wrote.
  existingFiles: {},
  title: "unknown environment variable",
  why: `Masters, agents and frameworks communicate through libprocess, a library that reads its address and TLS settings from environment variables. It silently ignores a variable that is misspelled or that its version doesn't support. As a result, an address isn't advertised, or connections that should be encrypted are not.

  Before Mesos 1.0, the names of the TLS variables started with SSL_. Versions 1.0.0 and 1.0.1 ignore those names.

  A misspelled variable of Java or of a start script, such as \`JMX_PORT\` for \`JMXPORT\`, is ignored too.

  systemd's \`Environment="NAME=value"\` is reported for every role, because it sets a variable named \`Environment\`.`,
  bad: `
masters on m[1..3] {
  environment { LIBPROCESS_ADVERTIZE_IP = 203.0.113.9 }
                ^^^^^^^^^^^^^^^^^^^^^^^ did you mean \`LIBPROCESS_ADVERTISE_IP\`?
}`,
  good: ["LIBPROCESS_ADVERTIZE_IP", "LIBPROCESS_ADVERTISE_IP"],
  *run(cluster) {
    for (const role of cluster.roles) {
      yield* misplacedSettings(role, cluster);
      for (const { variable, member, library } of variablesOf(role, cluster))
        yield* checkVariable(variable, member, library);
    }
  },
});

/** The variables that are named like settings, which have lowercase letters. */
function* misplacedSettings(role: Role, { roles }: Cluster): Generator<Finding | Diagnostic> {
  for (const written of keysOf({ syntax: role.syntax, role })) {
    if (written.section !== "environment" || !/[a-z]/.test(written.key)) continue;
    const files = existingFilesAt(written.keySpan);
    if (files !== undefined) {
      yield* optionAsVariable(written.key, written.keySpan, role, files);
      continue;
    }
    // If the key is probably a setting, the help suggests moving it to a role's block, but never to the cluster block.
    const misplaced = explainFreeFormKey(written, { cluster: undefined, roles });
    if (misplaced === undefined) continue;
    const [span, fix] = [written.keySpan, misplaced.fix];
    // `maxClientCnxns` is certainly a mistake, and gets this warning. `heap` may be intended, and gets only a notice.
    yield misplaced.isCertain ? { span, ...misplaced } : diagnose(settingMisplaced, span, misplaced, { fix });
  }
}

function* optionAsVariable(
  name: string,
  span: Span,
  { target, members }: Role,
  files: ExistingFiles,
): Generator<Finding> {
  if (!target.options.has(name)) return;
  const variable = members
    .flatMap(({ environment }) => environment)
    .find(({ keySpan }) => keySpan.start === span.start);
  yield {
    span,
    message: `\`${name}\` is only an environment variable here, not a setting`,
    label: "has no effect",
    help: files.instruction(name, typeof variable?.text === "string" ? variable.text : "…"),
  };
}

/**
 * Each variable of a role, with one member for each combination of a value, an installation and a version of libprocess.
 * `library` is the master or agent whose package provides the member's libprocess. It can only be undefined without masters.
 */
function variablesOf({ members }: Role, cluster: Cluster) {
  return firstOfEach(
    members.flatMap((member) =>
      member.environment.map((variable) => ({ variable, member, library: libraryOf(cluster, member) })),
    ),
    ({ variable, member, library }) =>
      [
        spanKey(variable.keySpan),
        comparedValue(variable, member),
        member.packaging,
        member.version,
        library?.version,
      ].join(" "),
  );
}

/** Omits the value of the user's own variables, which isn't checked, and can differ on thousands of nodes. */
function comparedValue({ name, text }: EnvironmentVariable, { role: { target } }: Member): string {
  // `target.java` lists the supported Java versions. In a daemon that runs on Java, the start script may read any variable.
  const isChecked = target.java.length > 0 || target.variables.some(({ known }) => known.has(name));
  return isChecked ? String(text) : "";
}

function* checkVariable(
  variable: EnvironmentVariable,
  member: Member,
  library: Member | undefined,
): Generator<Finding | Diagnostic> {
  const { name, keySpan, text } = variable;
  const assigned = name === "Environment" && typeof text === "string" ? /^(\w+)=/.exec(text)?.[1] : undefined;
  if (assigned !== undefined) {
    const message = `this sets a variable named \`Environment\`, not \`${assigned}\``;
    yield { span: keySpan, message, label: "systemd's notation", help: `write ${spell(keySpan, assigned, "…")}` };
  }
  const ignored = misspelling(variable, member) ?? placeOf(name, member);
  if (ignored !== undefined)
    yield { span: keySpan, message: `${daemonTitle(member)} ignores the variable \`${name}\``, ...ignored };
  yield* checkSwitch(variable, member);
  for (const { known, prefix } of member.role.target.variables) {
    if (!name.startsWith(prefix) && !known.has(name)) continue;
    const version = library?.version;
    const problem = problemWith(name, known, version, library?.role.target.releases ?? []);
    if (problem === undefined) {
      yield* checkValue(variable, known.get(name), version);
      return;
    }
    const { meant, label, isRenamed } = problem;
    const reader = version === undefined ? member.role.target.title : withVersion(keySpan, "Mesos", version);
    yield {
      span: keySpan,
      message: isRenamed ? `\`${name}\` was renamed and is deprecated in ${reader}` : `${reader} ignores \`${name}\``,
      label,
      fix: meant === undefined ? undefined : replaceText(keySpan, meant),
    };
  }
}

/** Recognizes a directive that mesosc manages, or a variable of a different packaging. */
function placeOf(name: string, member: Member): Pick<Finding, "label" | "help"> | undefined {
  const { packagings } = member.role.target;
  // A single word, such as `Environment`, is a plausible name for the user's own variable.
  const help = /[a-z][A-Z]/.test(name) ? reservedDirectives.get(name) : undefined;
  // The help is about the cluster file's settings, so existing files don't get it.
  if (help !== undefined) return { label: "a systemd directive", help: forClusterFiles(member.role, help) };
  const reads = (layout: LayoutFacts | undefined): boolean => variablesReadBy(layout).includes(name);
  const other = Object.keys(packagings).find((packaging) => packagings[packaging]?.some(reads));
  // Without `scriptJvmOptions`, as with `packaging = custom`, the start script is unknown, and may read any variable.
  if (other === undefined || reads(layoutOf(member)) || layoutOf(member)?.scriptJvmOptions === undefined)
    return undefined;
  // Existing files may not show their packaging, in which case it is unknown which start script runs.
  const files = existingFilesAt(member.role);
  if (files !== undefined)
    return files.shows("packaging")
      ? { label: "read by another start script", help: removeUnderlined("setting") }
      : undefined;
  return {
    label: `only read with \`packaging = ${other}\``,
    help: removeUnderlined("setting", "remove it; Java's settings belong in `jvm { heap = …  options = […] }`"),
  };
}

function variablesReadBy({ scriptJvmOptions = [], startWords = [] }: Partial<LayoutFacts> = {}): readonly string[] {
  return scriptJvmOptions.flatMap(({ variable, options = [] }) => [
    ...(variable === undefined ? [] : [variable]),
    ...([...options, ...startWords].join(" ").match(/(?<=\$\{)\w+/g) ?? []),
  ]);
}

/** For a daemon that runs on Java: compares a variable with those that Java and the start script read. */
function misspelling(
  { name, keySpan }: EnvironmentVariable,
  member: Member,
): Pick<Finding, "label" | "fix"> | undefined {
  if (member.role.target.java.length === 0) return undefined;
  const meant = mistyped(name, ["JAVA_HOME", ...jvmVariables(member), ...variablesReadBy(layoutOf(member))]);
  return meant === undefined ? undefined : { label: didYouMean(meant, undefined), fix: replaceText(keySpan, meant) };
}

/** A variable that the start script passes to Java as a boolean. */
function* checkSwitch({ name, text, keySpan }: EnvironmentVariable, member: Member): Generator<Finding> {
  const words = layoutOf(member)?.scriptJvmOptions?.flatMap(({ options = [] }) => options) ?? [];
  const isSwitch = words.some((word) => word.endsWith(`{${name}:-true}`) || word.endsWith(`{${name}:-false}`));
  if (isSwitch && typeof text === "string" && !/^(?:true|false|)$/i.test(text))
    yield {
      span: keySpan,
      message: `Java reads ${spell(keySpan, name, text)} as false`,
      label: "expected true or false",
    };
}

/** The problem with the name, if any. `meant` is the suggested replacement. */
function problemWith(
  name: string,
  known: ReadonlyMap<string, OptionFacts>,
  version: Version | undefined,
  versions: readonly Version[],
) {
  const facts = known.get(name);
  if (facts === undefined) {
    const documented = known.values().find(({ documentedAs }) => documentedAs === name)?.name;
    const meant = documented ?? nearest(name, known.keys());
    return { meant, label: didYouMean(meant, "unknown variable") };
  }
  if (version === undefined) return undefined;
  if (optionIn(facts, version) === undefined) {
    const ranges = versionIntervals(versions, (each) => optionIn(facts, each) !== undefined);
    return { label: `available ${inVersions(ranges, versions)}` };
  }
  const { deprecated } = facts;
  if (deprecated?.use === undefined || !inVersionRange(deprecated, version)) return undefined;
  return { meant: deprecated.use, label: `use \`${deprecated.use}\``, isRenamed: true };
}

/** An invalid value makes the daemon exit or use a different value. */
function* checkValue(
  { name, text, origin, keySpan }: EnvironmentVariable,
  facts: OptionFacts | undefined,
  version: Version | undefined,
): Generator<Diagnostic> {
  const option = facts === undefined || version === undefined ? undefined : optionIn(facts, version);
  if (option === undefined || !isKnown(text)) return;
  const span = origin.kind === "written" ? origin.span : keySpan;
  const expected = { key: name, expected: expectedOf(option) };
  if (option.type === "path" && matches(text, /\n/)) {
    // mesosc copies only single files, not the contents of a directory.
    const hint = "copy the file to the nodes yourself, and specify its path on the node";
    yield diagnose(wrongType, span, { ...expected, found: "the contents of a file", hint });
    return;
  }
  if (typeof text !== "string" || (option.type === "boolean" && /^[01]$/.test(text))) return;
  if (readText(text, option) !== undefined) return;
  const range = describeRange(option);
  const hint = range === undefined ? {} : { hint: `it must be ${range}` };
  yield diagnose(wrongType, span, { ...expected, found: `\`${text}\``, ...hint });
}
