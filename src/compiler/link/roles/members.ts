// Creates the members of a role. A member is one service on one node, with all of its settings.
import type { Member, Role } from "../../model/cluster.ts";
import type { NodeDraft } from "../nodes/nodes.ts";
import { withAuthentication } from "./authentication.ts";
import type { EffectiveSettings } from "./cascade.ts";
import type { RoleContext } from "./context.ts";
import { createDeploymentReader } from "./deployment.ts";
import { createFeaturesReader, withFeatureOptions } from "./features.ts";
import type { RoleDraft } from "./roles.ts";
import { createSectionsReader } from "./sections.ts";
import { createSettingsReader, type OptionSettings } from "./read-options.ts";

/** Appends the members to `members`, which is the role's own list. */
export function addMembers(
  role: Role,
  members: Member[],
  { nodes, cascade }: RoleDraft,
  context: RoleContext,
  membershipOf: (node: NodeDraft) => Pick<Member, "id" | "observer"> = () => ({ id: undefined, observer: false }),
): void {
  const readers = new Map<EffectiveSettings, ReturnType<typeof createMemberReader>>();
  for (const { draft, span, wildcard } of nodes) {
    const effective = cascade.settingsOf(draft);
    const read = readers.get(effective) ?? createMemberReader(role, effective, context);
    readers.set(effective, read);
    const { deployment, features, settings, sections } = read(draft);
    // Spreads at the end of a literal are about 20 times as fast as nested spreads.
    const member: Member = {
      role,
      node: draft.node,
      span,
      wildcard,
      features,
      ...deployment,
      ...settings,
      ...sections,
      ...membershipOf(draft),
    };
    members.push(withAuthentication(withFeatureOptions(member, context), effective, draft, context));
  }
}

/** Creates a reader for the nodes that share these effective settings. */
function createMemberReader(role: Role, effective: EffectiveSettings, context: RoleContext) {
  const deploymentOf = createDeploymentReader(role, context.target, effective, context);
  const sectionsOf = createSectionsReader(effective, context);
  const featuresOf = createFeaturesReader(effective, context);
  const readers = new Map<string, (node: NodeDraft) => OptionSettings>();
  return (node: NodeDraft) => {
    const deployment = deploymentOf(node);
    const features = featuresOf(node);
    const settingsOf = readers.get(deployment.release) ?? createSettingsReader(effective, deployment, context);
    readers.set(deployment.release, settingsOf);
    return { deployment, features, settings: settingsOf(node), sections: sectionsOf(node) };
  };
}
