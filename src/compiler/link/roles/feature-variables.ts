// Expands features to environment variables. These depend on the version of libmesos, which another role can provide.
//
// A feature is a setting that stands for several others. `tls = true` gives a master LIBPROCESS_SSL_ENABLED=true, and the
// paths of its certificates, such as LIBPROCESS_SSL_KEY_FILE=/etc/mesos/mesos-master-LIBPROCESS_SSL_KEY_FILE, among others.
import { firstOfEach } from "../../../support/group-by.ts";
import type { Cluster, EnvironmentVariable, Feature, Member } from "../../model/cluster.ts";
import { applies, featureLimit } from "../../model/conditions.ts";
import { variableFile } from "../../model/layout-of.ts";
import { libraryOf } from "../../model/libraries.ts";
import { featureVariables } from "../../targets/facts/feature-variables.ts";
import type { LinkContext } from "../context.ts";
import { derivationsIn, tlsVariablesSetting } from "./derive.ts";
import { featureOrigin, isExplicit, issuedFile } from "./features.ts";

/** Adds the variables to each member's `environment`, unless the cluster file sets them. Replaces members in the roles' lists. */
export function deriveFeatureVariables(cluster: Cluster, context: LinkContext): void {
  for (const role of cluster.roles) {
    const members = role.members as Member[];
    for (const [index, member] of members.entries()) {
      const added = member.features.flatMap((feature) => variablesOf(feature, member, cluster, context));
      if (added.length > 0) members[index] = withEnvironment(member, [...added, ...member.environment]);
    }
  }
}

function variablesOf(
  feature: Feature,
  member: Member,
  cluster: Cluster,
  { targets, certificates }: LinkContext,
): readonly EnvironmentVariable[] {
  const { role, environment, unsetVariables } = member;
  // A limit is a reason why the member can't have the feature, such as its version.
  if (featureLimit(member, feature.name) !== undefined) return [];
  // If the library's version is unknown, use the oldest names, which newer versions still read.
  const asLibrary = { ...member, version: libraryOf(cluster, member)?.version ?? "0" };
  const matching = featureVariables(role.target, feature.name, targets).filter((entry) => applies(entry, asLibrary));
  const isWritten = (name: string): boolean =>
    unsetVariables.has(name) || environment.some((each) => each.name === name);
  return firstOfEach(matching, ({ name }) => name)
    .filter(({ name, formerName = name }) => !isWritten(name) && !isWritten(formerName))
    .map((entry) => {
      const { name, value = "", certificate } = entry;
      // An entry has either a `value` or a `certificate`. For a certificate, `text` is the path on the host, `content` is
      // what mesosc writes there, and `file` is where it was read from.
      const file = certificate && certificates.read(issuedFile(certificate, member), feature.span);
      const text = (file && variableFile(name, role)) ?? String(value);
      const origin = featureOrigin(feature, entry);
      return { name, text, content: file?.text, file: file?.file, origin, keySpan: feature.span };
    });
}

/** Also updates the option that passes an agent's TLS variables to its executors. */
function withEnvironment(member: Member, environment: readonly EnvironmentVariable[]): Member {
  const { role, version } = member;
  const option = derivationsIn(version, role).find(({ from }) => from === "tls-variables")?.option;
  if (option === undefined || isExplicit(member, option.name)) return { ...member, environment };
  const settings = new Map(member.settings);
  const setting = tlsVariablesSetting(option, environment, role.target, version);
  if (setting === undefined) settings.delete(option.name);
  else settings.set(option.name, setting);
  return { ...member, environment, settings };
}
