// Reports the fields in the data of nodes that were probably meant to have an effect, but have none. Most unused fields are
// meant for other tools, so far fewer are reported than in a node's block (labels.ts).
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, type Words } from "../../diagnostics/code.ts";
import { mistyped } from "../../diagnostics/nearest.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import { failureDomainFor, failureDomains } from "../../model/failure-domains.ts";
import { roleTitle } from "../../model/role-title.ts";
import { labelUnused } from "../codes.ts";
import type { Declared } from "../keys/destinations.ts";
import { contradictsId, listLabeledIds, possibleServerId } from "./labels.ts";
import { describeMembership, readIntent } from "./membership-labels.ts";
import type { NodeDraft, Nodes } from "./nodes.ts";

/** `uses` has `node.KEY` for each label that a value or a selector refers to. */
export function checkDataLabels(
  { drafts }: Nodes,
  declared: Declared,
  uses: ReadonlyMap<string, unknown>,
  report: Report,
): void {
  const usedKeys = [...uses.keys()].flatMap((path) => (path.startsWith("node.") ? path.slice("node.".length) : []));
  const isUsed = new Set([...usedKeys, ...failureDomains]);
  const fromData = [...drafts.values()].filter(({ entry }) => entry !== undefined);
  const fields = new Set(
    [...new Set(fromData.map(({ entry }) => entry?.allFields))].flatMap((all) => [...(all ?? [])]),
  );
  for (const key of [...fields].filter((field) => !isUsed.has(field)).slice(0, maxFields)) {
    const owners = fromData.filter(({ node, block }) => node.settings.has(key) && !block.settings.has(key));
    const finding =
      findMisnamed(key, usedKeys, owners) ?? findServerId(key, owners, declared) ?? findObserver(key, owners, declared);
    const span = finding?.draft.node.settings.get(key)?.span;
    if (finding !== undefined && span !== undefined) report(diagnose(labelUnused, span, finding.words));
  }
}

/** Each field is looked up in all nodes, and every entry could have fields of its own. */
const maxFields = 200;

interface Finding {
  /** The node at whose label it is reported. */
  readonly draft: NodeDraft;
  readonly words: Words;
}

/** `az` for the failure domain `zone`, or `canry` beside `on canary = true`. */
function findMisnamed(key: string, usedKeys: readonly string[], owners: readonly NodeDraft[]): Finding | undefined {
  const domain = failureDomainFor(key);
  const meant = domain ?? mistyped(key, usedKeys);
  const draft = meant === undefined ? undefined : owners.find(({ node }) => !node.settings.has(meant));
  if (draft === undefined) return undefined;
  const message =
    domain === undefined
      ? `nothing refers to the label \`${key}\`, and ${draft.node.name} lacks the label \`${meant}\``
      : `\`${key}\` isn't a failure domain, so mesosc doesn't check that quorums survive the loss of a ${domain}`;
  const help = `rename the field, or add \`{ ${meant} = "\${node.${key}}" }\` to the \`node\` declaration`;
  return { draft, words: { message, label: didYouMean(meant, undefined), help } };
}

function findServerId(key: string, owners: readonly NodeDraft[], { roles }: Declared): Finding | undefined {
  if (!possibleServerId.test(key)) return undefined;
  for (const role of roles.filter((each) => each.kind === "ensemble")) {
    const servers = new Set(role.members.map(({ node }) => node));
    const draft = owners.find(
      ({ node }) => servers.has(node) && contradictsId(key, { nodes: new Set([node.name]) }, role),
    );
    if (draft === undefined) continue;
    const help = `write \`ids = { ${listLabeledIds(key, role)} }\` in the block of ${roleTitle(role)}`;
    return {
      draft,
      words: { message: `\`${key}\` doesn't set the server ID of ${draft.node.name}`, label: "only a label", help },
    };
  }
  return undefined;
}

/** `"observer": true` on a server that votes. */
function findObserver(key: string, owners: readonly NodeDraft[], declared: Declared): Finding | undefined {
  const values = ["true", "false", "observer"].filter((text) => readIntent(key, text) === "observer");
  for (const text of values) {
    const own = owners.filter(({ node }) => node.settings.get(key)?.text === text);
    const [draft] = own;
    if (draft === undefined) continue;
    const nodes = new Set(own.map(({ node }) => node.name));
    if (describeMembership("observer", key, { syntax: draft.syntax, nodes }, declared) === undefined) continue;
    const help = `write \`observers = ${key} = ${text}\` in the block of the ensemble`;
    return {
      draft,
      words: {
        message: `nothing refers to the label \`${key}\`, so a server with it still votes`,
        label: "only a label",
        help,
      },
    };
  }
  return undefined;
}
