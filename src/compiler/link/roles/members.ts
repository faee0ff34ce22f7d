// Creates the members of a role. A member is one service on one node, with all of its settings.
import type { Version } from "../../catalog/version.ts";
import type { Deployment, Member, Role } from "../../model/cluster.ts";
import type { NodeDraft } from "../nodes/nodes.ts";
import { withAuthentication } from "./authentication.ts";
import type { EffectiveSettings } from "./cascade.ts";
import type { RoleContext } from "./context.ts";
import { createDeploymentReader } from "./deployment.ts";
import { createFeaturesReader, withFeatureOptions } from "./features.ts";
import type { RoleDraft } from "./roles.ts";
import { createSectionsReader, type Sections } from "./sections.ts";
import { createSettingsReader, type OptionSettings } from "./read-options.ts";
import { withLoopbackBindings } from "./loopback-bindings.ts";

/** Appends the members to `members`, which is the role's own list. */
export function addMembers(
  role: Role,
  members: Member[],
  { nodes, cascade }: RoleDraft,
  context: RoleContext,
  membershipOf: (node: NodeDraft) => Pick<Member, "id" | "observer"> = () => ({ id: undefined, observer: false }),
): void {
  const readers = new Map<EffectiveSettings, MemberReader>();
  const deployed = nodes.map(({ draft, span, wildcard }) => {
    const effective = cascade.settingsOf(draft);
    const reader = readers.get(effective) ?? createMemberReader(role, effective, context);
    readers.set(effective, reader);
    return { draft, span, wildcard, effective, reader, deployment: reader.deploymentOf(draft) };
  });
  // A member's options can depend on the versions of the others: a leader's option protects followers with a defect.
  const versions = [...new Set(deployed.map(({ deployment }) => deployment.version))];
  for (const { draft, span, wildcard, effective, reader, deployment } of deployed) {
    const { features, settings, sections } = reader.read(draft, deployment, versions);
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
    members.push(
      withLoopbackBindings(withAuthentication(withFeatureOptions(member, context), effective, draft, context)),
    );
  }
}

interface MemberReader {
  readonly deploymentOf: (node: NodeDraft) => Deployment;
  read(node: NodeDraft, deployment: Deployment, roleVersions: readonly Version[]): MemberParts;
}

interface MemberParts {
  readonly features: Member["features"];
  readonly settings: OptionSettings;
  readonly sections: Sections;
}

/** Creates a reader for the nodes that share these effective settings. */
function createMemberReader(role: Role, effective: EffectiveSettings, context: RoleContext): MemberReader {
  const deploymentOf = createDeploymentReader(role, context.target, effective, context);
  const sectionsOf = createSectionsReader(effective, context);
  const featuresOf = createFeaturesReader(effective, context);
  const readers = new Map<string, (node: NodeDraft) => OptionSettings>();
  return {
    deploymentOf,
    read(node, deployment, roleVersions) {
      const features = featuresOf(node);
      const settingsOf =
        readers.get(deployment.release) ?? createSettingsReader(effective, deployment, roleVersions, context);
      readers.set(deployment.release, settingsOf);
      return { features, settings: settingsOf(node), sections: sectionsOf(node) };
    },
  };
}
