// The file with which the playbook runs preflight on a node. mesosc_rollout/hosts/findings.py reads its first line.
import type { Cluster, Node } from "../../compiler/model/cluster.ts";
import { joinTexts, type Text } from "../../support/secret.ts";
import { requirementJson } from "../preflight/requirement-json.ts";
import { requirementsOf, type PreflightContext } from "../preflight/requirements.ts";
import { preflightScript } from "../preflight/script.ts";

/** The script lacks the code that all nodes share, which the executor prepends. */
export function playbookPreflight(cluster: Cluster, node: Node, context: PreflightContext): Text {
  const requirements = requirementsOf(cluster, node, context);
  return joinTexts([`# ${JSON.stringify(requirements.map(requirementJson))}`, preflightScript(requirements, "")], "");
}
