// The built-in Prometheus endpoints of services.
import type { Member } from "./cluster.ts";
import { applies } from "./conditions.ts";
import { portsOf } from "./ports.ts";

/** The port that Prometheus scrapes; undefined if the daemon has no endpoint, or if the endpoint is disabled. */
export function metricsPortOf(member: Member): ReturnType<typeof portsOf>[number] | undefined {
  const { metrics } = member.role.target.status;
  if (metrics === undefined || !applies(metrics, member)) return undefined;
  const ports = portsOf(member);
  return ports.find(({ key }) => key === metrics.port) ?? ports.find(({ key }) => key === metrics.tlsPort);
}
