// Requires that no foreign process holds a port of the service.
import { portTaken } from "../../compiler/host/codes.ts";
import { membersOn } from "../../compiler/model/cluster.ts";
import { listenAddress, withoutBrackets } from "../../compiler/model/network/listen-addresses.ts";
import { layoutOf } from "../../compiler/model/layout-of.ts";
import { portsOf } from "../../compiler/model/network/ports.ts";
import { failure, type ServiceContext, type ServiceRequirement } from "./requirement.ts";

export function portRequirements(context: ServiceContext): readonly ServiceRequirement[] {
  const { member } = context;
  const owners = ownersOf(context);
  return portsOf(member).map(({ port, address, purpose, key, optional, span }, index) => {
    const bound = address ?? (index === 0 ? listenAddress(member) : undefined);
    const message = `port ${port} (${purpose}) is held by {detail}`;
    const remedy = `stop that process, or change \`${key}\``;
    const uncertain = failure(portTaken, false, message, remedy);
    return {
      test: "port",
      arguments: [String(port), withoutBrackets(bound ?? member.node.address?.text ?? member.node.name), ...owners],
      claim: `port ${port} is free or held by ${context.service.name}`,
      failures: {
        held: failure(portTaken, !optional, message, remedy),
        managed: uncertain,
        ...(bound === undefined && { elsewhere: uncertain }),
      },
      span,
    };
  });
}

/** The services that the rollout restarts or stops on this host, starting with the service itself, and the process that it takes over. */
function ownersOf({ cluster, member, service, deployed, deployedNode }: ServiceContext): readonly string[] {
  const layouts = membersOn(cluster, member.node).flatMap((each) => layoutOf(each) ?? []);
  const services = [
    service.name,
    ...layouts.flatMap((layout) => [layout.service.name, ...(layout.switchedOff ?? [])]),
    ...(deployedNode?.services ?? []).map(({ name }) => name),
  ];
  const owners = [...new Set(services)].map((name) => `service:${name}`);
  if (deployed?.predecessor === undefined) return owners;
  // The predecessor is the process on the main port.
  const [main] = portsOf(member);
  const before = main && deployed.options[main.key];
  return [
    ...owners,
    ...new Set([before, main?.port].flatMap((port) => (Number(port) > 0 ? `port:${Number(port)}` : []))),
  ];
}
