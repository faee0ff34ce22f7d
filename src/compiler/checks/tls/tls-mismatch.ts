// tls-mismatch: masters that require TLS and agents or frameworks without it, or vice versa.
import { advise, assignment, either, removal, type Help } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { libraryOf } from "../../model/libraries.ts";
import { type Cluster, type Member, type Role, featureOf, settingOf } from "../../model/cluster.ts";
import { findKnownEnabled, tlsVariablesOf } from "../../model/tls/libprocess-tls.ts";
import { nodeNames, roleTitle } from "../../model/role-title.ts";
import type { Span } from "../../text/source.ts";
import { declareCheck } from "../check.ts";
import { suggestVersion } from "../member-advice.ts";
import { featureLimit } from "../../model/conditions.ts";
import { hasValue } from "../../model/option-values.ts";
import { memoize } from "../../../support/memoize.ts";

export default declareCheck({
  code: "tls-mismatch",
  severity: "error",
  appliesDuringRollout: true,
  existingFiles: {},
  title: "TLS on one side only",
  why: `A master with TLS enabled accepts and opens only encrypted connections. Agents and frameworks without TLS find the leader in ZooKeeper, but never register, and the master logs "Failed to accept socket: Failed accept: connection error". The same happens if TLS is enabled only for the agents or a framework.

With LIBPROCESS_SSL_SUPPORT_DOWNGRADE, the side with TLS also accepts and opens unencrypted connections. Use it while you roll out TLS to a running cluster.

Executors need TLS too, but since Mesos 1.0 they don't inherit the agent's environment. If agents accept only TLS connections, mesosc forwards their TLS variables in \`executor_environment_variables\`. The users that tasks run as must be able to read the key.

Mesos-DNS, mesos-compose and M3s have their own TLS options. Enabling these when the masters don't use TLS is a warning, because there may be a proxy in front of the masters.`,
  bad: `
cluster c { versions { mesos = 1.4.1 } }
masters on m[1..3] {
  environment {
    LIBPROCESS_SSL_ENABLED           = true
    ^^^^^^^^^^^^^^^^^^^^^^ not set for agents
    LIBPROCESS_SSL_KEY_FILE          = "/etc/mesos/key.pem"
    LIBPROCESS_SSL_CERT_FILE         = "/etc/mesos/cert.pem"
  }
}
agents on a[1..2]`,
  good: ["= true", "= true\n    LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true"],
  *run(cluster) {
    const { masters, agents, frameworks } = cluster;
    if (masters === undefined || masters.members.length === 0) return;
    const tlsRequiredBy = memoize(({ members }: Role) =>
      members.map((member) => tlsOf(member, cluster)).filter((tls) => tls.at && !tls.isOptional),
    );
    for (const role of [...agents, ...frameworks]) {
      for (const [strict, other] of [
        [masters, role],
        [role, masters],
      ] as const) {
        const [required] = tlsRequiredBy(strict);
        if (required?.at === undefined) continue;
        const without = other.members.filter((member) => lacksTls(member, cluster));
        const [lacking] = without;
        if (lacking === undefined) continue;
        const nodes = without.length === other.members.length ? [] : nodeNames(without);
        const otherwise =
          required.optional === undefined
            ? removal(strict, required.name)
            : advise`set ${assignment(strict, ["environment", required.optional], "true")} to also allow unencrypted connections`;
        const hasFeature = strict.members.some((member) => featureOf(member, "tls")) && "tls" in other.target.features;
        const enable = hasFeature
          ? featureAdvice(lacking, cluster)
          : advise`set ${ownTls(lacking, cluster)} for ${roleTitle(other)} too`;
        yield {
          // A framework with its own TLS option may connect to a proxy in front of the masters.
          severity: required.optional === undefined ? "warning" : "error",
          span: required.at,
          nodes,
          message: `${roleTitle(strict)} ${strict.kind === "framework" ? "opens only" : "only accept"} TLS connections, but TLS is not enabled for ${roleTitle(other)}${nodes.length === 0 ? "" : ` on ${formatList(nodes)}`}`,
          label: `not set for ${roleTitle(other)}`,
          help: either([enable, otherwise]),
        };
      }
    }
  },
});

interface Tls {
  /** The option or variable that enables TLS. */
  readonly name: string;
  /** Where TLS is enabled. */
  readonly at: Span | undefined;
  /** The variable with which a member also accepts and opens unencrypted connections. */
  readonly optional: string | undefined;
  readonly isOptional: boolean;
}

/** Marathon 0.8.2 has no `tls = true`, so it needs an upgrade first, or only an upgrade if the setting is already there. */
function featureAdvice(member: Member, cluster: Cluster): Help | undefined {
  const { role } = member;
  const set = advise`set ${assignment(role, "tls", "true")} for ${roleTitle(role)} too`;
  const isAvailable = (each: Member): boolean => featureLimit(each, "tls") === undefined;
  if (isAvailable(member)) return set;
  const version = suggestVersion(cluster, member, isAvailable);
  if (version === undefined) return undefined;
  const upgrade = advise`upgrade ${roleTitle(role)} to ${version}`;
  return featureOf(member, "tls") === undefined ? advise`${upgrade} and ${set}` : upgrade;
}

/** The variable is only named, because it requires a certificate and a key. */
function ownTls(member: Member, cluster: Cluster): Help {
  const own = member.role.target.contracts.tls;
  return own === undefined ? tlsOf(member, cluster).name : assignment(member.role, own, "true");
}

function lacksTls(member: Member, cluster: Cluster): boolean {
  const { name, at } = tlsOf(member, cluster);
  return at === undefined && !member.invalidOptions.has(name);
}

/** A member's TLS settings for connections to or from masters. Most frameworks use libmesos. */
function tlsOf(member: Member, cluster: Cluster): Tls {
  const own = member.role.target.contracts.tls;
  if (own !== undefined) {
    const at = hasValue(member, own, "true") === false ? undefined : settingOf(member, own)?.keySpan;
    return { name: own, at, optional: undefined, isOptional: false };
  }
  const known = tlsVariablesOf(libraryOf(cluster, member) ?? member);
  const enabled = findKnownEnabled(member.environment, known);
  return {
    name: enabled?.name ?? known[0]?.if ?? "TLS",
    at: enabled?.keySpan,
    optional: known[0]?.unless,
    isOptional: findKnownEnabled(member.environment, known, "unless") !== undefined,
  };
}
