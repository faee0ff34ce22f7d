// Finds the addresses and ports that the clusters of several files both use.
import { groupBy } from "../../../support/group-by.ts";
import { diagnose, type Diagnostic } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { membersOf, type Member } from "../../model/cluster.ts";
import { isLoopback } from "../../model/network/loopback.ts";
import { normalHost } from "../../model/network/normal-host.ts";
import { portsOf, type Port } from "../../model/network/ports.ts";
import { nodeNames, roleTitle } from "../../model/role-title.ts";
import type { Span } from "../../text/source.ts";
import { portShared } from "../codes.ts";
import { areDifferentHosts, areSeparateNetworks, ownSpan, type ClusterFile, type Shared } from "./cluster-file.ts";

interface Claim {
  readonly file: ClusterFile;
  readonly host: string;
  readonly port: Port;
}

interface Conflict {
  readonly own: Claim;
  readonly other: Claim;
}

/** Each conflict is reported in the later file. */
export function findSharedPorts(files: readonly ClusterFile[]): readonly Shared[] {
  const byEndpoint = groupBy(files.flatMap(claimsOf), ({ host, port }) => `${host} ${port.port}`);
  const conflicts = [...byEndpoint.values()].flatMap((claims) =>
    claims.flatMap((own, index) => {
      const other = claims.find((each, before) => before < index && isConflict(own, each));
      return other === undefined ? [] : [{ own, other }];
    }),
  );
  return [...groupBy(conflicts, ({ own }) => own.file)].flatMap(([file, found]) => {
    const byRole = groupBy(found, ({ own, other }) => `${roleTitle(own.port.member.role)} ${other.file.checked.name}`);
    return [...byRole.values()].map((each) => ({ file, diagnostic: describe(each) }));
  });
}

/** A node without an address has a name that may resolve differently for each cluster. */
function claimsOf(file: ClusterFile): readonly Claim[] {
  // `cluster-overlap` covers the hosts that a cluster shares with its bases.
  const ofBases = new Set(file.bases.flatMap((base) => membersOf(base.cluster?.roles ?? []).map(hostOf)));
  return membersOf(file.checked.roles).flatMap((member) => {
    const host = hostOf(member);
    if (host === undefined || isLoopback(host) || ofBases.has(host)) return [];
    return portsOf(member).map((port) => ({ file, host, port }));
  });
}

function hostOf({ node: { address } }: Member): string | undefined {
  return address && normalHost(address.text);
}

function isConflict(own: Claim, other: Claim): boolean {
  return (
    own.file.checked.name !== other.file.checked.name &&
    !areSeparateNetworks(own.file, other.file) &&
    !areDifferentHosts(own.port.address, other.port.address)
  );
}

function describe(conflicts: readonly [Conflict, ...Conflict[]]): Diagnostic {
  const [{ own, other }] = conflicts;
  const nodes = [...new Set(nodeNames(conflicts.map((each) => each.own.port.member)))];
  const ports = [...new Set(conflicts.map((each) => String(each.own.port.port)))];
  const [role, otherRole] = [own, other].map(({ port }) => roleTitle(port.member.role));
  const what = `${ports.length === 1 ? "port" : "ports"} ${formatList(ports)} on ${formatList(nodes)}`;
  const words = {
    message: `${role} and ${otherRole} of cluster \`${other.file.checked.name}\` both use ${what}`,
    label: `also used by cluster ${other.file.checked.name}`,
    help: "use other addresses or ports; if the files are alternatives for one cluster, give them the same cluster name",
    nodes,
  };
  const related = [{ span: spanOf(other), message: `${other.host}, port ${other.port.port}` }];
  return diagnose(portShared, spanOf(own), words, { related });
}

function spanOf({ file, port }: Claim): Span {
  return ownSpan(file, [port.span, port.member.node.address?.span]);
}
