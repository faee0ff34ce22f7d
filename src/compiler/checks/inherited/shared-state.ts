// Finds the masters and frameworks of different clusters that use the same path in the same ZooKeeper ensemble.
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { advise } from "../../diagnostics/advice.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { ensemblesAt, routableAddresses, zkStatesOf, type ZkState } from "../../model/clients/zk-state.ts";
import { usualStatePath } from "../../model/clients/zk-uses.ts";
import { membersOf, type Role } from "../../model/cluster.ts";
import { normalHost } from "../../model/network/normal-host.ts";
import { roleTitle } from "../../model/role-title.ts";
import { settingSpan } from "../../model/spans.ts";
import type { Span } from "../../text/source.ts";
import { zkAssignment } from "../clients/keep-credentials.ts";
import { stateShared } from "../codes.ts";
import { areSeparateNetworks, ownSpan, type ClusterFile, type Shared } from "./cluster-file.ts";

/** A role's state, at one address of its ensemble. */
interface Claim {
  readonly file: ClusterFile;
  readonly state: ZkState;
  readonly address: string;
}

/** Each conflict is reported in the later file. */
export function findSharedState(files: readonly ClusterFile[]): readonly Shared[] {
  const byLocation = groupBy(files.flatMap(claimsOf), ({ address, state }) => address + state.path);
  const conflicts = [...byLocation.values()].flatMap((claims) =>
    claims.flatMap((own, index) => {
      const other = claims.find((each, before) => before < index && areIndependent(own.file, each.file));
      return other === undefined ? [] : [{ own, other }];
    }),
  );
  return firstOfEach(conflicts, ({ own }) => own.state.role).map(({ own, other }) => describe(own, other));
}

function claimsOf(file: ClusterFile): readonly Claim[] {
  const states = file.checked.roles.flatMap((role) => zkStatesOf(role, file.checked));
  return states.flatMap((state) => routableAddresses(state.ensemble).map((address) => ({ file, state, address })));
}

/** `cluster-overlap` compares a cluster with its bases. */
function areIndependent(left: ClusterFile, right: ClusterFile): boolean {
  return (
    !areSeparateNetworks(left, right) && !amends(left, right) && !amends(right, left) && !areAlternatives(left, right)
  );
}

/** Two clusters may well share a host for an agent or a ZooKeeper server, so such a host counts only if they have the same name. */
function areAlternatives(left: ClusterFile, right: ClusterFile): boolean {
  const hostsOf = left.checked.name === right.checked.name ? allHosts : schedulerHosts;
  return [...hostsOf(left)].some((host) => hostsOf(right).has(host));
}

function amends({ bases }: ClusterFile, { checked }: ClusterFile): boolean {
  return bases.some(({ cluster }) => cluster?.name === checked.name);
}

const allHosts = memoize(({ checked }: ClusterFile) => listHosts(checked.roles));

const schedulerHosts = memoize(({ checked }: ClusterFile) =>
  listHosts(checked.roles.filter(({ kind }) => kind === "masters" || kind === "framework")),
);

function listHosts(roles: readonly Role[]): ReadonlySet<string> {
  return new Set(membersOf(roles).map(({ node }) => normalHost(node.address?.text ?? node.name)));
}

function describe(own: Claim, other: Claim): Shared {
  const { file, state, address } = own;
  const { role, path } = state;
  const otherName = other.file.checked.name;
  const ensemble = ensemblesAt(file.checked, address)[0]?.name;
  const ownPath = `${usualStatePath(role)}-${file.checked.name}`;
  const canSuggest = ensemble !== undefined && ownPath !== path;
  const example = canSuggest ? advise`, such as ${zkAssignment(role, state.setting, ensemble + ownPath)}` : "";
  const words = {
    message: `the ZooKeeper path of ${roleTitle(role)}, ${address}${path}, is also used by ${roleTitle(other.state.role)} of cluster \`${otherName}\``,
    label: `also used by cluster ${otherName}`,
    help: advise`give the cluster that isn't running yet its own path${example}`,
  };
  const related = [{ span: spanOf(other), message: `path ${path}` }];
  return { file, diagnostic: diagnose(stateShared, spanOf(own), words, { related }) };
}

function spanOf({ file, state: { setting, role } }: Claim): Span {
  return ownSpan(file, [settingSpan(setting, role)]);
}
