// Chooses the `mesosc apply` command that can deploy to a role, given the health of its members.
import { isQuorum, quorumOf } from "../../../compiler/model/quorum.ts";
import { isHealthy, type ServiceStatus } from "../status.ts";

/** `members` are the checked services of the role of `status`. A rolling restart is refused if none of the role's voters is healthy. */
export function chooseApplyCommand({ service }: ServiceStatus, members: readonly ServiceStatus[]): string {
  const { role } = service.member;
  const isAllDown =
    members.length === role.members.length &&
    members.every((each) => isHealthy(each) === false && each.collectionFailure === undefined);
  if (!isAllDown || (role.kind !== "ensemble" && role.kind !== "masters")) return "mesosc apply";
  // A service in a crash loop has moments in which its health is unknown. If that applies to a majority, `apply` can't
  // be sure that the downtime has already begun, and requires the consent.
  const exited = members.filter(({ probe }) => probe.state === "down").map((each) => each.service.node.name);
  const consent = isQuorum(quorumOf(role.members), exited) ? " --allow downtime" : "";
  return `mesosc apply --set full_restart=${service.desired.name}${consent}`;
}
