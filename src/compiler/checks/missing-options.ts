// Names a version in the linker's errors about an option that is too new. Which version works depends on the whole cluster, and
// the linker reports these errors before it has one.
import { advise } from "../diagnostics/advice.ts";
import { reword, type Diagnostic, type Words } from "../diagnostics/code.ts";
import { existingFilesAt } from "../diagnostics/spell.ts";
import { declarationAround, subjectOf } from "../link/amend/heads.ts";
import { findOption } from "../link/roles/option-lookup.ts";
import type { Cluster, Member } from "../model/cluster.ts";
import type { FileSyntax } from "../syntax/syntax.ts";
import { suggestVersion } from "./member-advice.ts";

export function withVersionForOption(
  diagnostic: Diagnostic,
  cluster: Cluster | undefined,
  files: readonly FileSyntax[],
): Diagnostic {
  const { missingOption } = (diagnostic.data ?? {}) as Partial<Words>;
  if (missingOption === undefined || cluster === undefined || existingFilesAt(diagnostic.span)) return diagnostic;
  const declaration = declarationAround(diagnostic.span, files);
  const name = declaration && (subjectOf(declaration)?.text ?? declaration.kind);
  const role = cluster.roles.find((each) => each.kind === declaration?.kind && each.name === name);
  const hasOption = (each: Member): boolean => findOption(each.role.target, each.version, missingOption) !== undefined;
  const member = role?.members.find((each) => !hasOption(each));
  const version = member && suggestVersion(cluster, member, hasOption);
  if (version === undefined) return diagnostic;
  const help = advise`remove it, or use version ${version}`;
  return reword(diagnostic, { help: { ...help, removes: "setting" } }, diagnostic.fix);
}
