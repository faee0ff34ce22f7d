// Chooses the `mesosc apply` command that can deploy to a role, given the health of its members.
import { majority } from "../../compiler/model/voters.ts";
import { isHealthy, type ServiceStatus } from "./status.ts";

/** `members` are the checked services of the role of `status`. A rolling restart is refused if none of the role's voters is healthy. */
export function chooseApplyCommand({ service }: ServiceStatus, members: readonly ServiceStatus[]): string {
  const { role } = service.member;
  const isAllDown =
    members.length === role.members.length &&
    members.every((each) => isHealthy(each) === false && each.collectionFailure === undefined);
  if (!isAllDown || (role.kind !== "ensemble" && role.kind !== "masters")) return "mesosc apply";
  // A service in a crash loop has moments in which its health is unknown. If that applies to a majority, `apply` can't
  // be sure that the downtime has already begun, and requires the consent.
  const voters = members.filter((each) => !each.service.member.observer);
  const exited = voters.filter(({ probe }) => probe.state === "down");
  const consent = exited.length >= majority(voters.length) ? " --allow downtime" : "";
  return `mesosc apply --set full_restart=${service.desired.name}${consent}`;
}
