// principal-changed: a framework that re-registers with a different principal, which the masters reject.
import { inVersionRange } from "../../catalog/version.ts";
import { advise, assignment, type Help, type Owner } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { settingOf } from "../../model/cluster.ts";
import { nodeNames, roleTitle } from "../../model/role-title.ts";
import { settingSpan } from "../../model/spans.ts";
import { optionValue, printRecordValue } from "../../record/value.ts";
import { isEquivalent } from "./additions.ts";
import { declareChangeCheck, type Finding } from "../check.ts";
import { continuedService } from "./framework-state.ts";
import { previousValue } from "./previous.ts";

export interface RefusedRegistration extends Finding {
  /** The name of the framework. */
  readonly role: string;
}

export default declareChangeCheck({
  code: "principal-changed",
  severity: "error",
  title: "changed framework principal",
  why: `After a restart, a framework re-registers with its previous ID. Since Mesos 1.9, the masters accept this only if the principal is unchanged, or is still absent. Otherwise they respond with "Changing framework's principal is not allowed", and Marathon or Chronos exits and enters a restart loop. Its tasks keep running until \`failover_timeout\` expires.

Changing the secret of a principal is safe. You can add a principal to an existing framework only while the masters are older than 1.9. With newer masters, start a new instance with the new principal and its own ZooKeeper path, and migrate the apps or jobs to it.`,
  bad: {
    before: `
masters on m[1..3] {
  credentials = [
    { principal: "marathon", secret: secret("env:MARATHON") },
    { principal: "apps", secret: secret("env:MARATHON") },
  ]
}
framework marathon on m[1..2] {
  mesos_authentication           = true
  mesos_authentication_principal = "marathon"
  mesos_authentication_secret    = secret("env:MARATHON")
}`,
    "cluster.mesos": `
masters on m[1..3] {
  credentials = [
    { principal: "marathon", secret: secret("env:MARATHON") },
    { principal: "apps", secret: secret("env:MARATHON") },
  ]
}
framework marathon on m[1..2] {
  mesos_authentication           = true
  mesos_authentication_principal = "apps"
                                   ^^^^^^ was marathon
  mesos_authentication_secret    = secret("env:MARATHON")
}`,
  },
  good: ['_principal = "apps"', '_principal = "marathon"'],
  context: { environment: { MARATHON: "s3cr3t" } },
  *compare(cluster, previous): Iterable<RefusedRegistration> {
    const { frameworks, masters } = cluster;
    for (const framework of frameworks) {
      const { principal, keptBy } = framework.target.contracts.registration ?? {};
      if (principal === undefined || keptBy === undefined) continue;
      if (masters?.members.some(({ version }) => inVersionRange(keptBy, version)) !== true) continue;
      const changes = framework.members.flatMap((member) => {
        const deployed = continuedService(member, cluster, previous);
        if (deployed === undefined) return [];
        const before = previousValue(deployed, member, principal);
        const isSame = member.invalidOptions.has(principal) || isEquivalent(before, optionValue(member, principal));
        return isSame ? [] : [{ member, before }];
      });
      const [first] = changes;
      if (first === undefined) continue;
      const before = first.before && printRecordValue(first.before);
      const nodes = nodeNames(changes.map(({ member }) => member));
      yield {
        span: settingSpan(settingOf(first.member, principal), framework),
        nodes,
        role: framework.name,
        message: `${roleTitle(framework)} on ${formatList(nodes)} changes its principal, so the masters will reject it`,
        label: `was ${before ?? "not set"}`,
        help: advise`${newInstance}; or ${keepAdvice(framework, principal, before)}`,
      };
    }
  },
});

const newInstance =
  "start a new instance with the new principal and its own ZooKeeper path, and migrate the apps or jobs to it";

function keepAdvice(framework: Owner, option: string, before: string | undefined): Help {
  if (before !== undefined) return advise`keep ${assignment(framework, option, JSON.stringify(before))}`;
  return "leave this framework without credentials, and let the masters accept unauthenticated frameworks";
}
