// Compares what a mistyped file means, before and after its fixes, with what the original means.
import type { Analysis } from "../../../../src/compiler/analysis.ts";
import { applyFix } from "../../../../src/compiler/diagnostics/fixes.ts";
import { printSnapshot } from "../../../../src/compiler/emit/snapshot.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { failureDomains } from "../../../../src/compiler/model/failure-domains.ts";
import { memoizeText } from "../../../../src/support/memoize.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import type { Mutant } from "./mutants.ts";
import { context } from "./originals.ts";

/** The generated files, and the settings that aren't in any file. Undefined if `check --strict` fails. */
function meaningOf({ checked, diagnostics }: Analysis): string | undefined {
  if (checked === undefined || diagnostics.some(({ code }) => code.severity !== "information")) return undefined;
  const { ssh, install, certificates, nodes, clients } = checked;
  const facts = [
    [ssh, install, certificates.validitySeconds, certificates.renewBeforeSeconds],
    nodes.map(({ settings }) => failureDomains.map((key) => settings.get(key)?.text)),
    clients.map(({ name, product, version, zk }) => [
      name,
      product?.name,
      version?.value,
      zk?.path,
      zk?.timeout?.value,
    ]),
  ];
  return printSnapshot(generate(checked)) + JSON.stringify(facts);
}

export const intendedMeaning = memoizeText((original) => meaningOf(analysisOf(original, context)));

export interface Verdict {
  /** Whether the file passes `check --strict`, but means something else. */
  readonly isSilent: boolean;
  /** The titles of the fixes that lead to such a file. */
  readonly wrongFixes: readonly string[];
}

export function verdictOn({ text, intended }: Mutant): Verdict {
  const isMisread = (analysis: Analysis): boolean =>
    ![undefined, intendedMeaning(intended)].includes(meaningOf(analysis));
  const analysis = analysisOf(text, context);
  const fixes = analysis.diagnostics.flatMap(({ code, fix, otherFix }) =>
    code.severity === "information" ? [] : [fix ?? [], otherFix ?? []].flat(),
  );
  const wrong = fixes.filter((fix) => isMisread(analysisOf([...applyFix(fix).values()].join(""), context)));
  return { isSilent: isMisread(analysis), wrongFixes: wrong.map(({ title }) => title) };
}
