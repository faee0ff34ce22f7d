// Reports the fields in the data of nodes that were probably meant to have an effect, but have none. Most unused fields are
// meant for other tools, so far fewer are reported than in a node's block (labels.ts).
import { groupsOfSeveral } from "../../../support/group-by.ts";
import { memoizeText } from "../../../support/memoize.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, replaceText, type Words } from "../../diagnostics/code.ts";
import { mistyped, nearest } from "../../diagnostics/nearest.ts";
import { isPasswordKey } from "../../diagnostics/source-passwords.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import { failureDomainFor, failureDomains } from "../../model/failure-domains.ts";
import { excerpt } from "../../syntax/problem.ts";
import type { Targets } from "../../targets/target.ts";
import { spanText, type Span } from "../../text/source.ts";
import { labelInconsistent, labelUnused } from "../codes.ts";
import type { LinkContext } from "../context.ts";
import type { Declared } from "../keys/destinations.ts";
import { languageNames } from "../values/language-settings.ts";
import { asValue } from "./label-selectors.ts";
import { contradictsId, findMistypedSetting, possibleServerId, adviseOnIdLabel } from "./labels.ts";
import { describeMembership, readIntent } from "./membership-labels.ts";
import type { NodeDraft, Nodes } from "./nodes.ts";

/** `uses` has `node.KEY` for each label that a value or a selector refers to. */
export function checkDataLabels(
  { drafts }: Nodes,
  declared: Declared,
  uses: ReadonlyMap<string, unknown>,
  { targets, report }: Pick<LinkContext, "targets" | "report">,
): void {
  const usedKeys = [...uses.keys()].flatMap((path) => (path.startsWith("node.") ? path.slice("node.".length) : []));
  const isUsed = new Set([...usedKeys, ...failureDomains]);
  const fromData = [...drafts.values()].filter(({ entry }) => entry !== undefined);
  const fields = new Set(
    [...new Set(fromData.map(({ entry }) => entry?.allFields))].flatMap((all) => [...(all ?? [])]),
  );
  for (const key of isUsed) if (fields.has(key) && !isPasswordKey(key)) reportCaseVariants(key, fromData, report);
  // A used key that no node has is itself the misspelling, and has an error.
  const knownKeys = usedKeys.filter((key) => fromData.some(({ node }) => node.settings.has(key)));
  for (const key of [...fields.difference(isUsed)].slice(0, maxFields)) {
    const owners = fromData.filter(({ node, block }) => node.settings.has(key) && !block.settings.has(key));
    const finding =
      findMisnamed(key, knownKeys, owners) ??
      findSetting(key, owners, targets) ??
      findServerId(key, owners, declared) ??
      findObserver(key, owners, declared);
    const span = finding?.draft.node.settings.get(key)?.span;
    if (finding !== undefined && span !== undefined) report(diagnose(labelUnused, span, finding.words));
  }
}

/** `R1` beside `r1` is another rack, and `on gpu = true` doesn't match `True`. The less common spelling is reported. */
function reportCaseVariants(key: string, drafts: readonly NodeDraft[], report: Report): void {
  const firsts = new Map<string, { readonly text: string; readonly span: Span; count: number }>();
  for (const { node } of drafts) {
    const label = node.settings.get(key);
    if (label === undefined) continue;
    for (const text of label.items ?? [label.text]) {
      const first = firsts.get(text) ?? { text, span: label.span, count: 0 };
      firsts.set(text, first);
      first.count += 1;
    }
  }
  for (const variants of groupsOfSeveral([...firsts.values()], ({ text }) => text.toLowerCase()).values()) {
    const [usual, ...others] = variants.sort((left, right) => right.count - left.count);
    for (const { text, span } of others) {
      const words = {
        message: `the values \`${excerpt(text)}\` and \`${excerpt(usual.text)}\` of the label \`${key}\` differ only in case`,
        label: didYouMean(excerpt(usual.text), undefined),
        help: "use one spelling, because selectors and failure domains treat them as different values",
      };
      // An item of a list has no span of its own.
      const fix = spanText(span) === text ? replaceText(span, asValue(usual.text)) : undefined;
      report(diagnose(labelInconsistent, span, words, { fix }));
    }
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
  // A default in the declaration's block would hide the misspelling.
  const lacks = ({ node }: NodeDraft, label: string): boolean =>
    node.settings.get(label)?.span.source !== node.entry?.source;
  const draft = meant === undefined ? undefined : owners.find((owner) => lacks(owner, meant));
  if (draft === undefined) return undefined;
  const message =
    domain === undefined
      ? `nothing refers to the label \`${key}\`, and the entry of ${draft.node.name} lacks \`${meant}\``
      : `\`${key}\` isn't a failure domain, so mesosc doesn't check that quorums survive the loss of a ${domain}`;
  const help = `rename the field, or add \`{ ${meant} = "\${node.${key}}" }\` to the \`node\` declaration`;
  return { draft, words: { message, label: didYouMean(meant, undefined), help } };
}

/** `"inti": "sysv"`. `user` is left out, because data can't set it. */
function findSetting(key: string, owners: readonly NodeDraft[], targets: Targets): Finding | undefined {
  if (nearest(key.toLowerCase(), languageNames("node")) === undefined || languageNames("node").includes(key))
    return undefined;
  const meantWith = memoizeText((text) => findMistypedSetting(key, text, targets));
  for (const draft of owners) {
    const meant = meantWith(draft.node.settings.get(key)?.text ?? "");
    if (meant === undefined || meant === "user") continue;
    if (draft.block.settings.get(meant)?.keySpan.source === draft.node.entry?.source) continue;
    const words = {
      message: `the field \`${key}\` of ${draft.node.name} is only a label, and doesn't set \`${meant}\``,
      label: didYouMean(meant, undefined),
      help: `rename the field to \`${meant}\``,
    };
    return { draft, words };
  }
  return undefined;
}

function findServerId(key: string, owners: readonly NodeDraft[], { roles }: Declared): Finding | undefined {
  if (!possibleServerId.test(key)) return undefined;
  for (const role of roles.filter((each) => each.kind === "ensemble")) {
    const servers = new Set(role.members.map(({ node }) => node));
    const draft = owners.find(
      ({ node }) => servers.has(node) && contradictsId(key, { nodes: new Set([node.name]) }, role),
    );
    if (draft === undefined) continue;
    const help = adviseOnIdLabel(key, role);
    return {
      draft,
      words: {
        message: `\`${key}\` doesn't set the server ID of ${draft.node.name}`,
        label: "only a label",
        help,
      },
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
