// The order in which stopped servers may return while the data of an ensemble differs. `mesosc explain data-diverged` has the steps.
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import type { Role } from "../../../compiler/model/cluster.ts";
import { divergedServices, type ClusterStatus, type ServiceStatus } from "../status.ts";

/** Replaces the usual advice to start the role's services. Undefined if a start can't spread wrong data. */
export function divergenceAdvice(role: Role, status: ClusterStatus): readonly string[] | undefined {
  const members = status.services.filter(({ service }) => service.member.role === role);
  const divergences = divergedServices(status);
  const diverged = members.filter((each) => divergences.has(each));
  const down = members.filter(({ probe }) => probe.state === "down");
  if (diverged.length === 0 || down.length === 0) return undefined;

  // `mesosc stop` has stopped the leader, or the culprits, and the running servers don't disagree.
  if (diverged.every(({ divergedAs }) => divergedAs === "culprit" || divergedAs === "leader"))
    return [describeReturn(diverged, down)];
  // A majority confirms the leader, so a server that starts gets the right data.
  if (diverged.every((each) => divergences.get(each) === true && !each.probe.leads)) return undefined;
  return [
    `Don't start ${joinNames(namesOf(down))} yet, because that can spread the wrong data. First follow \`mesosc explain data-diverged\`.`,
  ];
}

/** The other servers start first, so that one of them is elected. */
function describeReturn(suspects: readonly ServiceStatus[], down: readonly ServiceStatus[]): string {
  const service = suspects[0]?.service.desired.name ?? "";
  const others = namesOf(down.filter((each) => !suspects.includes(each)));
  const resync = namesOf(suspects).map((name) => `${name}:${service}`);
  const commands = [
    ...(others.length > 0 ? [`\`mesosc start ${service} ${others.join(" ")}\``] : []),
    `\`mesosc apply --set resync=${resync.join(",")}\``,
  ];
  const isConfirmed = suspects.every(({ divergedAs }) => divergedAs === "culprit");
  const run = isConfirmed ? "Run" : "If you have found that its data is wrong, run";
  return `Don't start ${joinNames(namesOf(suspects))}, because that can spread the wrong data. ${run} ${commands.join(", and then ")}.`;
}

function namesOf(services: readonly ServiceStatus[]): readonly string[] {
  return services.map(({ service }) => service.node.name);
}
