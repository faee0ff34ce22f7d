// Decides whether a help includes its advice for deployed clusters, such as "`os = debian12` keeps its files".
// The author of a new cluster has no use for that advice, so it requires an earlier state, existing files or `mesosc explain`.
import { advise, type Help } from "./advice.ts";
import { reword, type Diagnostic, type Words } from "./code.ts";

export function withApplicableHelp(diagnostic: Diagnostic, mayBeDeployed: boolean): Diagnostic {
  const help = (diagnostic.data as Partial<Words> | undefined)?.helpIfDeployed;
  if (help === undefined) return diagnostic;
  return mayBeDeployed ? reword(diagnostic, { help }, diagnostic.fix) : { ...diagnostic, omitsAdvice: true };
}

/** For every help that proposes server IDs. Servers often run before mesosc has any state of them, so this advice always shows. */
export function adviseOnIds(help: Help | undefined, separator = "; "): Help {
  return advise`if the servers are running, use the IDs in their myid files${separator}${help}`;
}
