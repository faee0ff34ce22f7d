// The file with which the executor runs preflight on a node. mesosc_rollout/facts/findings.py reads its first line.
import { membersOn, type Cluster, type Node } from "../../compiler/model/cluster.ts";
import { joinTexts, Secret, type Text } from "../../support/secret.ts";
import { requirementJson } from "../preflight/requirement-json.ts";
import { requirementsOf, type PreflightContext } from "../preflight/requirements.ts";
import { preflightScript } from "../preflight/script.ts";

/** The script lacks the code that all nodes share, which the executor prepends. */
export function nodePreflight(cluster: Cluster, node: Node, context: PreflightContext): Text {
  const requirements = requirementsOf(cluster, node, context);
  const line = `# ${JSON.stringify(requirements.map(requirementJson))}`;
  const hasSecret = membersOn(cluster, node).some(({ software }) => software?.command instanceof Secret);
  return joinTexts([hasSecret ? new Secret(line) : line, preflightScript(requirements, "")], "");
}
