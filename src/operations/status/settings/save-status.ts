// Adds the settings that the running services report to the state file.
import { serverKey } from "../../../compiler/record/server-line.ts";
import { groupBy } from "../../../support/group-by.ts";
import { isSameService } from "../../../readers/records/compare.ts";
import type { StateLine } from "../../../compiler/record/state-file.ts";
import type { DigestOf } from "../../../compiler/record/stored.ts";
import { driftedFiles, type ServiceRecord } from "../../../compiler/record/record.ts";
import { isAddress } from "../../../compiler/record/value.ts";
import type { ClusterStatus, ServiceStatus } from "../status.ts";
import { serviceLine } from "../../state/lines.ts";

/** The new contents of the state file. Lines of services that reported nothing are unchanged. */
export function withStatus(
  state: readonly StateLine[],
  { cluster, services }: ClusterStatus,
  digestOf: DigestOf,
): string {
  const remaining = new Set(state);
  // A renamed node keeps its address.
  const byHost = groupBy(state, ({ node }) => node.address ?? node.name);
  const texts: string[] = [];
  for (const status of services) {
    const { node, desired, member } = status.service;
    const host = { name: node.name, address: node.address?.text, os: member.node.platform.name };
    const candidates = [host.name, host.address ?? host.name].flatMap((key) => byHost.get(key) ?? []);
    const serviceLines = candidates.filter((line) => remaining.has(line) && isAbout(line, desired));
    const previous = serviceLines.find((line) => line.node.name === host.name) ?? serviceLines[0];
    if (previous !== undefined) remaining.delete(previous);
    const { state: health, options, hasOtherTls } = status.probe;
    // If the TLS mode or the endpoint differs, the settings that cause the difference may be unknown.
    const isAsDeclared = !hasOtherTls && status.service.declaredEndpoint === undefined;
    if (health === "working" && options.length > 0 && isAsDeclared)
      texts.push(serviceLine(cluster.name, host, merged(status, previous?.service), digestOf));
    else if (previous !== undefined) texts.push(previous.text);
  }
  // The services of the cluster file come first.
  return [...texts, ...[...remaining].map(({ text }) => text)].map((text) => `${text}\n`).join("");
}

function isAbout({ service, serviceName }: StateLine, desired: ServiceRecord): boolean {
  return service === undefined ? serviceName === desired.name : isSameService(service, desired);
}

/** Unreported settings come from the last rollout, or else from the cluster file. */
function merged({ record, notKnown }: ServiceStatus, previous: ServiceRecord | undefined): ServiceRecord {
  // Only a rollout uses up the cluster file's `allow` comments.
  if (previous === undefined) return { ...record, consents: undefined };
  const hidden = new Set(notKnown);
  const options = [
    ...Object.entries(record.options).filter(([name]) => !hidden.has(name)),
    ...Object.entries(previous.options).filter(([name]) => hidden.has(name)),
  ];
  return {
    ...previous,
    release: hidden.has("release") ? previous.release : record.release,
    options: Object.fromEntries(options),
    files: hasOtherPorts(record, previous, hidden) ? driftedFiles : previous.files,
  };
}

/** A server whose ports differ from the deployed ones may belong to another ensemble, which `plan` has to check. */
function hasOtherPorts(running: ServiceRecord, deployed: ServiceRecord, hidden: ReadonlySet<string>): boolean {
  const name = serverKey(deployed.id);
  const [now, before] = [running.options[name], deployed.options[name]];
  return (
    deployed.files !== undefined &&
    !hidden.has(name) &&
    isAddress(now) &&
    isAddress(before) &&
    now.ports !== before.ports
  );
}
