// peer-authentication: a ZooKeeper server that can't authenticate to the other servers.
import { firstOfEach } from "../../../support/group-by.ts";
import type { Cluster, Member } from "../../model/cluster.ts";
import { authenticatesPeers, jaasOption, kerberosLogin } from "../../model/java/jaas.ts";
import { effectiveText } from "../../model/member-settings.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { settingSpan, spanKey } from "../../model/spans.ts";
import { rejectedLearner } from "../../record/peer-credentials.ts";
import { declareRoleCheck, type Finding } from "../check.ts";
import { hasTrait } from "../../model/abilities.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { advise, either } from "../../diagnostics/advice.ts";
import { suggestVersion } from "../member-advice.ts";

export default declareRoleCheck({
  code: "peer-authentication",
  severity: "error",
  existingFiles: { about: "daemon" },
  title: "server that can't authenticate to its peers",
  why: `Each server authenticates as the first of its \`peer_users\`, or with its Kerberos principal. It can't join the ensemble unless the other servers use the same mechanism and accept its credentials.

Before 3.8.5 and 3.9.4, an observer also can't join if its ID is lower than a voter's (ZOOKEEPER-4886). For a JAAS file of your own, the diagnostic is a warning.`,
  bad: `
ensemble main on m[1..3] {
  peer_users { quorum = secret("file:\${node.name}.password") }
  ^^^^^^^^^^ differs between servers
}`,
  good: ["${node.name}", "m1"],
  context: { otherFiles: { "m1.password": "first", "m2.password": "second", "m3.password": "third" } },
  checkRole({ kind, members }, cluster) {
    if (kind !== "ensemble" || !members.some(authenticatesPeers)) return [];
    if (members.some(({ invalidOptions }) => invalidOptions.size > 0)) return [];
    return firstOfEach([...mismatches(members), ...lowObservers(members, cluster)], ({ span }) => spanKey(span));
  },
});

function locate({ settings, role }: Member): Pick<Finding, "span" | "severity"> {
  const file = settings.get(jaasOption);
  if (file?.origin.kind !== "derived") return { span: settingSpan(file, role), severity: "warning" };
  const enabled = settings.get("quorum.auth.enableSasl");
  const section = enabled?.origin.kind === "derived" ? enabled.origin.from[0] : undefined;
  return { span: section ?? settingSpan(enabled, role), severity: "error" };
}

function* mismatches(members: readonly Member[]): Iterable<Finding> {
  const finding = (member: Member, message: string): Finding => ({
    ...locate(member),
    message,
    label: "differs between servers",
    help: "use the same authentication settings on all servers",
  });
  const sends = (member: Member): boolean => effectiveText(member, "quorum.auth.learnerRequireSasl") === "true";
  const sender = members.find(sends);
  const strict = members.find((member) => effectiveText(member, "quorum.auth.serverRequireSasl") === "true");
  const without = members.find((member) => (strict === undefined ? !authenticatesPeers(member) : !sends(member)));
  if (sender === undefined) return;
  if (without !== undefined) {
    const server = strict ?? sender;
    yield finding(
      server,
      `${server.node.name} requires authentication between servers, but ${without.node.name} doesn't authenticate`,
    );
  }
  const generated = members.filter(({ settings }) => settings.get(jaasOption)?.origin.kind === "derived").filter(sends);
  const kerberos = generated.find((member) => kerberosLogin(member, "peers") !== undefined);
  const password = generated.find((member) => kerberosLogin(member, "peers") === undefined);
  if (kerberos !== undefined && password !== undefined)
    yield finding(
      password,
      `${password.node.name} authenticates with a password, but ${kerberos.node.name} uses Kerberos`,
    );
  const rejected = rejectedLearner(members.filter(sends));
  if (rejected !== undefined)
    yield finding(
      rejected.learner,
      `${rejected.server.node.name} doesn't accept the user and password of ${rejected.learner.node.name}`,
    );
}

function* lowObservers(members: readonly Member[], cluster: Cluster): Iterable<Finding> {
  const highest = members.reduce((most, { observer, id = 0 }) => (observer ? most : Math.max(most, id)), 0);
  for (const member of members) {
    if (!member.observer || (member.id ?? highest) >= highest) continue;
    if (effectiveText(member, "quorum.auth.serverRequireSasl") !== "true") continue;
    const isAffected = (each: Member): boolean => hasTrait(each, "authenticates-only-observers-with-higher-ids");
    if (!isAffected(member)) continue;
    const version = suggestVersion(cluster, member, (each) => !isAffected(each));
    yield {
      ...locate(member),
      message: `in ${daemonTitle(member)}, the observer ${member.node.name} can't authenticate to voters that have higher IDs`,
      help: either([
        `give ${member.node.name} an ID above ${highest}${existingFilesAt(member.role) ? "" : " in `ids`"}`,
        version && advise`use ZooKeeper ${version}`,
      ]),
    };
  }
}
