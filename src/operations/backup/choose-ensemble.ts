// Chooses the ensemble that a backup is restored into.
import type { Ensemble } from "../../compiler/model/cluster.ts";
import { otherEnsemble } from "./archive-codes.ts";
import { refusal, type VerifiedBackup } from "./verify.ts";

/**
 * `candidates` are the ensembles of the cluster that the operator's flags permit. Throws `OutputError` if the backup
 * belongs to none of them, unless `clone` is set and the choice is unambiguous.
 */
export function chooseEnsemble(
  { archive, metadata }: VerifiedBackup,
  cluster: string,
  candidates: readonly Ensemble[],
  { clone }: { readonly clone: boolean },
): Ensemble {
  const namesake = candidates.find(({ name }) => name === metadata.ensemble);
  if (namesake !== undefined && metadata.cluster === cluster) return namesake;
  const chosen = namesake ?? (candidates.length === 1 ? candidates[0] : undefined);
  if (chosen !== undefined && clone) return chosen;
  const names = chosen?.name ?? candidates.map(({ name }) => name).join(" or ");
  throw refusal(otherEnsemble, {
    archive,
    source: `ensemble ${metadata.ensemble} in cluster ${metadata.cluster}`,
    target: `ensemble ${names} in cluster ${cluster}`,
    flags: [...(clone ? [] : ["--clone"]), ...(chosen === undefined ? ["--ensemble NAME"] : [])].join(" and "),
  });
}
