// Applies allow comments and the severities in mesosc.json to the failures of requirements, and finds the unused comments.
import type { Analysis } from "../../compiler/analysis.ts";
import { allowUnused } from "../../compiler/checks/codes.ts";
import { knownCodes } from "../../compiler/codes.generated.ts";
import { diagnose, type Diagnostic } from "../../compiler/diagnostics/code.ts";
import { hostUnreachable } from "./codes.ts";
import type { Cluster, Node } from "../../compiler/model/cluster.ts";
import { allowsNode, findAllows, type Allow } from "../../compiler/syntax/allows.ts";
import type { FileSyntax } from "../../compiler/syntax/syntax.ts";
import { position } from "../../compiler/text/line-column.ts";
import type { Span } from "../../compiler/text/source.ts";
import { groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import type { Failure, Requirement } from "./requirement.ts";
import type { HostResult } from "./results.ts";

export type Policy = Pick<Analysis, "files" | "settings">;

export function withAllows(
  requirements: readonly Requirement[],
  cluster: Cluster,
  node: Node,
  { files, settings }: Policy,
): readonly Requirement[] {
  if (allowsByLine(files).size === 0 && settings.severities.size === 0) return requirements;

  function judged(failure: Failure, span: Span): Failure {
    const severity = settings.severities.get(failure.code) ?? failure.severity;
    if (severity === "off") return { ...failure, allowed: "turned off in mesosc.json" };
    const comment = commentsAt(span, files).find(
      ({ code, reason }) => code === failure.code && reason !== "" && allowsNode(reason, node.name, namesIn(cluster)),
    );
    return { ...failure, severity, ...(comment && { allowed: comment.reason }) };
  }

  return requirements.map((requirement) => {
    const { failures, span } = requirement;
    const entries = Object.entries(failures).map(([outcome, failure]) => [outcome, judged(failure, span)] as const);
    return { ...requirement, failures: Object.fromEntries(entries) };
  });
}

/** `results` must cover all hosts. A requirement that is unknown may still need the comments on its line. */
export function unusedAllows(results: readonly HostResult[], { files }: Policy): readonly Diagnostic[] {
  const findings = results.flatMap((each) => each.findings);
  if (findings.some(({ code }) => code === hostUnreachable.code)) return [];
  const used = new Set(
    findings.flatMap(({ code, span, unknown }) =>
      commentsAt(span, files).filter((allow) => allow.code === code || unknown !== undefined),
    ),
  );
  return allowsIn(files)
    .filter((allow) => knownCodes.get(allow.code)?.layer === "preflight" && !used.has(allow))
    .map(({ code, span }) => diagnose(allowUnused, span, { code, why: "no-finding" }));
}

function commentsAt({ source, start }: Span, files: readonly FileSyntax[]): readonly Allow[] {
  const entries = allowsByLine(files).get(`${position(source, start).line} ${source.uri}`) ?? [];
  return entries.map(({ allow }) => allow);
}

const allowsIn = memoize((files: readonly FileSyntax[]): readonly Allow[] => files.flatMap(findAllows));

const allowsByLine = memoize((files: readonly FileSyntax[]) => {
  const lines = allowsIn(files).flatMap((allow) => allow.targetLines.map((line) => ({ allow, line })));
  return groupBy(lines, ({ line, allow }) => `${line} ${allow.span.source.uri}`);
});

const namesIn = memoize(({ nodes }: Cluster): ReadonlySet<string> => new Set(nodes.map(({ name }) => name)));
