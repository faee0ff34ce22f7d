// Reads the certificate files that mesosc copies to a role's nodes, and groups the problems found in them.
import type { CertificateFacts } from "../../catalog/option.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import type { EnvironmentVariable, Member, Origin, Role, Setting } from "../../model/cluster.ts";
import { findKnownEnabled, tlsVariablesOf } from "../../model/tls/libprocess-tls.ts";
import { passedText } from "../../model/secret-settings.ts";
import type { Pem, PemReader } from "../../../support/pem.ts";
import { ifKnown, isKnown, whileKnown, type Text } from "../../../support/secret.ts";
import type { Span } from "../../text/source.ts";
import type { Finding } from "../check.ts";
import { optionsWith } from "../../model/option-relations.ts";
import { isNameSet } from "../../model/option-values.ts";
import { settingSpan, spanKey } from "../../model/spans.ts";

export interface CertificateFile {
  readonly facts: CertificateFacts;
  readonly member: Member;
  readonly setting: Setting;
  readonly pem: Pem;
  /** Reads the file of any member and option. Undefined if mesosc doesn't have the file. */
  readonly pemOf: (member: Member, option: string) => Pem | undefined;
}

/** A problem with one node's file. Nodes of a role that have the same problem are reported together. */
export interface Problem extends Omit<Finding, "span" | "message" | "nodes"> {
  /** Precedes the node names: `the certificate for`. If omitted, the file names are the subject. */
  readonly of?: string;
  /** For an issued certificate, `certificate-outdated` reports the problem instead. */
  readonly isOutdated?: true;
  /** The option that is at fault. Issuing the certificate again doesn't help. */
  readonly option?: string | undefined;
  /** Starts with `has` or `is`, unless it follows `of`. */
  readonly message: string;
}

export const reissueAdvice = "run `mesosc certs`";

/** A file that `tls = true` selects is corrected by issuing it again. */
function asIssued(
  problem: LocatedProblem,
  origin: Origin | undefined,
  { settings }: Member,
): readonly LocatedProblem[] {
  if (origin?.kind !== "derived") return [problem];
  if (problem.isOutdated) return [];
  const span = origin.from[0] ?? problem.span;
  if (problem.option === undefined) return [{ ...problem, span, help: reissueAdvice }];
  return [{ ...problem, span: settings.get(problem.option)?.valueSpan ?? span }];
}

export function* inspectCertificates(
  role: Role,
  reader: PemReader,
  inspect: (file: CertificateFile) => Iterable<Problem>,
): Generator<Finding> {
  const read = memoize((setting: Setting) => reader.read(passedText(setting)));
  const pemOf = ({ settings }: Member, option: string): Pem | undefined => {
    const setting = settings.get(option);
    return setting?.value.kind === "content" ? ifKnown(() => read(setting)) : undefined;
  };
  const problems: LocatedProblem[] = [];
  for (const { name, certificates: facts = {} } of optionsWith(role.target, "certificates")) {
    for (const member of role.members) {
      const [setting, pem] = [member.settings.get(name), pemOf(member, name)];
      if (setting === undefined || pem === undefined) continue;
      // Several options can have the same file from a `let`.
      const span = setting.origin.kind === "written" ? setting.origin.span : settingSpan(setting, role);
      const path = setting.value.kind === "content" ? setting.value.file : undefined;
      for (const problem of whileKnown(() => inspect({ facts, member, setting, pem, pemOf })))
        problems.push(...asIssued({ ...problem, span, path, node: member.node.name }, setting.origin, member));
    }
  }
  yield* byNodes(problems);
}

/** A problem with one of the `VariableFiles`. */
export interface VariableProblem extends Problem {
  readonly file: "certificate" | "key";
}

/** A member's TLS files, if environment variables refer to them and mesosc copies them. */
export interface VariableFiles {
  readonly member: Member;
  readonly certificate: Pem | undefined;
  readonly key: Pem | undefined;
}

/** Runs `inspect` on the TLS files that a role's environment variables refer to. */
export function inspectVariableFiles(
  role: Role,
  reader: PemReader,
  inspect: (files: VariableFiles) => Iterable<VariableProblem>,
): Iterable<Finding> {
  const read = (variable: EnvironmentVariable | undefined): Pem | undefined => {
    const content = variable?.content;
    return content !== undefined && isKnown(content) ? reader.read(content) : undefined;
  };
  const problems: LocatedProblem[] = [];
  for (const member of role.members) {
    const { environment, node } = member;
    const facts = tlsVariablesOf(member).find((each) => findKnownEnabled(environment, [each]) !== undefined);
    if (facts === undefined) continue;
    const variables = {
      certificate: environment.find(({ name }) => name === facts.certificate),
      key: environment.find(({ name }) => name === facts.key),
    };
    const files = { member, certificate: read(variables.certificate), key: read(variables.key) };
    for (const { file, ...problem } of inspect(files)) {
      const origin = variables[file]?.origin;
      const span = origin?.kind === "written" ? origin.span : role.span;
      problems.push(...asIssued({ ...problem, span, path: variables[file]?.file, node: node.name }, origin, member));
    }
  }
  return byNodes(problems);
}

interface LocatedProblem extends Problem {
  readonly span: Span;
  readonly node: string;
  /** Undefined if the content doesn't come from a single file. */
  readonly path: string | undefined;
}

function* byNodes(problems: readonly LocatedProblem[]): Generator<Finding> {
  for (const group of groupBy(
    problems,
    ({ span, of, message }) => `${spanKey(span)} ${of ?? ""} ${message}`,
  ).values()) {
    const [{ of, message, path, ...problem }] = group;
    const nodes = [...new Set(group.map(({ node }) => node))];
    if (of === undefined && path !== undefined) yield { ...problem, nodes, message: messageForFiles(group, message) };
    else yield { ...problem, nodes, message: `${of ?? "the file for"} ${formatList(nodes)} ${message}` };
  }
}

/** The message with the files as its subject. */
function messageForFiles(problems: readonly LocatedProblem[], message: string): string {
  const paths = [...new Set(problems.flatMap(({ path }) => path ?? []))];
  const predicate = paths.length === 1 ? message : message.replace(/^has /, "have ").replace(/^is /, "are ");
  return `${formatList(paths.map((path) => `\`${path}\``))} ${predicate}`;
}

/** The password of a member's key: empty if there is none, undefined if it is unknown. */
export function keyPassword(member: Member, { passwords = [] }: CertificateFacts): Text | undefined {
  const name = passwords.findLast((each) => isNameSet(member, each) !== false);
  const setting = name === undefined ? undefined : member.settings.get(name);
  if (setting === undefined) return name === undefined ? "" : undefined;
  if (!isKnown(passedText(setting))) return undefined;
  return setting.option.type === "path" && setting.value.kind !== "content" ? undefined : passedText(setting);
}
