// The built-in Prometheus endpoints of services.
import type { Member } from "../cluster.ts";
import { applies } from "../conditions.ts";
import { portsOf } from "./ports.ts";

type Port = ReturnType<typeof portsOf>[number];

/** The port that Prometheus scrapes; undefined if the daemon has no endpoint, or if the endpoint is disabled. */
export function metricsPortOf(member: Member): Port | undefined {
  return metricsPortsOf(member)[0];
}

/** The ports that monitoring clients may use. If the endpoint requires credentials, the TLS port is first. */
export function metricsPortsOf(member: Member): readonly Port[] {
  const { metrics } = member.role.target.status;
  if (metrics === undefined || !applies(metrics, member)) return [];
  const open = [metrics.port, metrics.tlsPort].flatMap((name) => portsOf(member).find(({ key }) => key === name) ?? []);
  return member.settings.has(metrics.login ?? "") ? open.toReversed() : open.slice(0, 1);
}
