// Decides the severity of a finding in existing files, from its consequence and its certainty.
//
//   error     the files show that a daemon won't start, form a quorum or keep its data
//   warning   the files show a real risk, or the mistake is certain except for an unknown image or an outdated version
//   notice    the finding rests on an assumption, or the setting does no harm
//   nothing   the value isn't known to be what the check is about (certainty.ts)
//
// A check states the severity that applies if the files mean what they seem to. A `SeverityCap` then limits that severity. For
// example, `server.1=z1:2888:3888;2181` stops ZooKeeper 3.4, so it is an error with `--as zookeeper=3.4.14`. In a lone zoo.cfg,
// it has the cap `assumed-version`, and is a notice. A blank at the end of that line stops every maintained version, so it has the
// cap `outdated-version`, and is a warning.
import type { Diagnostic, Severity } from "../../compiler/diagnostics/code.ts";
import type { UncertaintyCause } from "../hosts/containers/uncertainty.ts";

const maxSeverity = {
  /** The mistake is certain, but a file that wasn't read can correct it, such as a Kustomize overlay. */
  "unread-file": "warning",
  /** The mistake is certain, but the image is built, or only resembles a known one. */
  "unknown-image": "warning",
  /** The image that a tag such as `latest` yields today fails, but a host may have pulled an older one. */
  "moving-tag": "warning",
  /** Every maintained version fails, but the files may be meant for one that has reached its end of life. */
  "outdated-version": "warning",
  /** Some of the versions that the files leave possible have the problem, but a maintained one doesn't. */
  "assumed-version": "information",
  /** The finding assumes that an unknown image reads a value as a known image does. */
  "assumed-image": "information",
  /** The finding assumes that some files belong together, or belong to a certain daemon. */
  "assumed-grouping": "information",
  /** A script or an embedding program may complete the configuration. */
  "completed-file": "information",
  /** Nothing that matters fails, as with temporary data in a test. */
  harmless: "information",
} as const satisfies Record<string, Severity>;

export type SeverityCap = keyof typeof maxSeverity;

const order: readonly Severity[] = ["information", "warning", "error"];

export function isLessSevere(left: Severity, right: Severity): boolean {
  return order.indexOf(left) < order.indexOf(right);
}

export function decideSeverity(uncapped: Severity, severityCap: SeverityCap | undefined): Severity {
  return severityCap !== undefined && isLessSevere(maxSeverity[severityCap], uncapped)
    ? maxSeverity[severityCap]
    : uncapped;
}

/** Adds `note` if the cap lowers the severity. */
export function capSeverity(
  diagnostic: Diagnostic,
  severityCap: SeverityCap | undefined,
  note: Diagnostic["related"] = [],
): Diagnostic {
  const { code, related } = diagnostic;
  const severity = decideSeverity(code.severity, severityCap);
  if (severity === code.severity) return diagnostic;
  return { ...diagnostic, code: { ...code, severity }, related: [...related, ...note] };
}

/** The codes that compare an option with one version. */
const versionCodes: ReadonlySet<string> = new Set(["option-too-new", "option-removed", "option-deprecated"]);

/** The codes about which settings exist, and how they are written. An image or a script can have its own rules for both. */
const notationCodes: ReadonlySet<string> = new Set([
  ...versionCodes,
  "class-unknown",
  "empty-value",
  "environment-unknown",
  "not-in-enum",
  "option-required",
  "option-unknown",
  "server-line-invalid",
  "setting-ineffective",
  "wrong-type",
]);

/** For a finding that depends on a host with this uncertainty. `isInConfiguration` is set if it is in a file such as zoo.cfg. */
export function capForUncertainty(cause: UncertaintyCause, code: string, isInConfiguration: boolean): SeverityCap {
  if (cause === "base" || cause === "unread-options") return "unread-file";
  // The daemon itself reads its configuration file, whatever the image.
  if (cause === "assumed-image")
    return notationCodes.has(code) && !isInConfiguration ? "assumed-image" : "unknown-image";
  // A script replaces placeholders and adds lines, but a literal `dataDir=/tmp/zookeeper` is neither.
  const mayChange = notationCodes.has(code) || (isInConfiguration && code !== "setting-risky");
  return mayChange ? "completed-file" : "unread-file";
}

/** The options that protect access, data or a quorum, or that limit a task. */
const protection =
  /acl|auth|sasl|ssl|tls|https|kerberos|credential|password|capabilit|disallow|cgroups|enforce|purge|^group\.|^weight\./i;

/** For a finding of the compiler's checks. `option` is undefined if it is about something else, such as a JVM flag. */
export function capForOption(
  code: string,
  severity: Severity,
  option: string | undefined,
  isVersionKnown: boolean,
): SeverityCap | undefined {
  // Only a version from before the removal starts with such an option.
  if (code === "option-removed" && severity === "error" && !isVersionKnown) return "outdated-version";
  if (versionCodes.has(code) && !isVersionKnown) return "assumed-version";
  // A leftover such as `docker_stop_timeout` without the Docker containerizer changes nothing, unlike an ignored `acls`.
  return code === "setting-ineffective" && option !== undefined && !protection.test(option) ? "harmless" : undefined;
}

/** `src/test/zoo.cfg`, `kafka-examples/compose.yaml` or `zoo_sample.cfg`, but not `latest/zoo.cfg`. */
const sampleOrTest = /(?:^|[/._-])(?:tests?|e2e|fixtures?|samples?|examples?|demos?)[/._-]/i;

/** A demo may run for weeks, but a test starts empty. */
const testOnly = /(?:^|[/._-])(?:tests?|e2e|fixtures?)[/._-]/i;

/** `path` starts at the project's directory. Nobody has chosen the values in an unedited sample. */
export function capForFile(path: string, isUneditedSample: boolean, code: string): SeverityCap | undefined {
  const isExpected =
    (code === "setting-risky" && sampleOrTest.test(path)) || (code === "data-not-persisted" && testOnly.test(path));
  return isUneditedSample || isExpected ? "harmless" : undefined;
}
