// feature-unavailable: a feature such as `metrics = true` that the daemon's version or packaging lacks.
import { featureLimit } from "../../model/conditions.ts";
import { advise, type Help } from "../../diagnostics/advice.ts";
import { suggestVersion, targetAdvice, versionAdvice } from "../member-advice.ts";
import type { Cluster, Member } from "../../model/cluster.ts";
import { withRelease } from "../../model/member-settings.ts";
import { currentVersion } from "../versions/lifecycle.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { spanKey } from "../../model/spans.ts";
import { declareRoleCheck, mergeNodes } from "../check.ts";

export default declareRoleCheck({
  code: "feature-unavailable",
  severity: "error",
  // The problem is in how mesosc installs the daemon or writes its files.
  existingFiles: false,
  title: "feature missing from this version or packaging",
  why: `A setting such as \`metrics = true\` stands for options that only some installations support. ZooKeeper's Prometheus endpoint requires version 3.6, and a library that the packages of Debian, Kafka and Confluent omit. Without the library, the server exits at startup. \`tls = true\` requires ZooKeeper 3.5.5, Mesos 1.0 or Marathon 0.9.

\`mesosc status --format prometheus\` provides metrics for every version and packaging. See \`mesosc explain prometheus\`.`,
  bad: `
cluster c { os = debian12 }
ensemble main on m[1..3] { metrics = true }
                           ^^^^^^^`,
  good: ["metrics = true", "metrics = true  packaging = tarball  user = zookeeper"],
  *checkRole({ members }, cluster) {
    const unavailable = members.flatMap((member) =>
      member.features.flatMap(({ name, span }) => {
        const limit = featureLimit(member, name);
        if (limit === undefined) return [];
        const message = `\`${name} = true\` is not available for ${daemonTitle(member)}: ${limit.why}`;
        return { member, span, message, name, limit };
      }),
    );
    const merged = mergeNodes(unavailable, ({ span, message }) => `${spanKey(span)} ${message}`);
    for (const { member, span, message, name, limit, nodes } of merged) {
      const upgrade = limit.until === undefined ? undefined : upgradeAdvice(cluster, member, name);
      yield { span, message, help: upgrade ?? targetAdvice(cluster, member, limit.help), nodes };
    }
  },
});

/** Undefined if no maintained version has the feature. */
function upgradeAdvice(cluster: Cluster, member: Member, feature: string): Help | undefined {
  if (member.role.kind === "framework") {
    const nearest = suggestVersion(cluster, member, (each) => featureLimit(each, feature) === undefined);
    return nearest && advise`upgrade to ${nearest}`;
  }
  const version = member.role.kind === "ensemble" ? currentVersion(member.role.target) : undefined;
  if (version === undefined) return undefined;
  const advice = versionAdvice(cluster, [member], version);
  const packaging = advice.remedies.flat().find(({ key }) => key === "packaging")?.value ?? member.packaging;
  const upgraded = { ...withRelease(member, version), packaging };
  return featureLimit(upgraded, feature) === undefined ? advise`upgrade to ${advice}` : undefined;
}
