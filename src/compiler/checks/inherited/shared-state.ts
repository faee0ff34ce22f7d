// Finds the masters, frameworks and clients of different clusters that use the same path in the same ZooKeeper ensemble.
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { advise, assignment, type Help } from "../../diagnostics/advice.ts";
import { diagnose } from "../../diagnostics/code.ts";
import {
  addressesOf,
  ensemblesAt,
  routableAddresses,
  serverAddress,
  zkStatesOf,
} from "../../model/clients/zk-state.ts";
import type { Client } from "../../model/clients/client.ts";
import { usualStatePath } from "../../model/clients/zk-uses.ts";
import { membersOf, type Role } from "../../model/cluster.ts";
import { normalHost } from "../../model/network/normal-host.ts";
import { roleTitle } from "../../model/role-title.ts";
import { settingSpan } from "../../model/spans.ts";
import type { Span } from "../../text/source.ts";
import { occupiedPaths, ownerOf, statefulSessions } from "../clients/client-sessions.ts";
import { zkAssignment } from "../clients/keep-credentials.ts";
import { stateShared } from "../codes.ts";
import { amends, areSeparateNetworks, ownSpan, type ClusterFile, type Shared } from "./cluster-file.ts";

/** The state of a role or a client, at one address of its ensemble. */
interface Claim {
  readonly file: ClusterFile;
  readonly address: string;
  readonly path: string;
  /** `framework marathon`, or `client kafka`. */
  readonly title: string;
  readonly span: Span;
  readonly client?: Client;
  /** The path that a suggestion extends with the cluster's name. */
  readonly usualPath: string;
  /** The setting that moves the state to a location such as `main/kafka`. */
  assign(location: string): Help;
}

/** Each conflict is reported in the later file. */
export function findSharedState(files: readonly ClusterFile[]): readonly Shared[] {
  const all = files.flatMap((file) => [...claimsOfRoles(file), ...claimsOfClients(file)]);
  const conflicts = [...groupBy(all, ({ address, path }) => address + path).values()].flatMap((claims) =>
    claims.flatMap((own, index) => {
      const other = claims.find((each, before) => before < index && isConflict(own, each));
      return other === undefined ? [] : [{ own, other }];
    }),
  );
  return [...groupBy(conflicts, ({ own }) => own.file).values()]
    .flatMap((inFile) => firstOfEach(inFile, ({ own }) => own.title))
    .map(({ own, other }) => describe(own, other));
}

function claimsOfRoles(file: ClusterFile): readonly Claim[] {
  const states = file.checked.roles.flatMap((role) => zkStatesOf(role, file.checked));
  return states.flatMap(({ role, setting, path, ensemble }) =>
    routableAddresses(ensemble).map((address) => ({
      file,
      address,
      path,
      title: roleTitle(role),
      span: settingSpan(setting, role),
      usualPath: usualStatePath(role),
      assign: (location: string) => zkAssignment(role, setting, location),
    })),
  );
}

function claimsOfClients(file: ClusterFile): readonly Claim[] {
  return statefulSessions(file.checked).flatMap((session) => {
    const { client, zk, ensemble, access } = session;
    // A client with TLS uses other ports than those that the ensemble lists.
    const used = access.servers.map(({ host, port }) => serverAddress(file.checked, host, port));
    const addresses = routableAddresses(new Set([...used, ...addressesOf(file.checked, ensemble.name)]));
    return occupiedPaths(session).flatMap((path) =>
      addresses.map((address) => ({
        file,
        address,
        path,
        title: `client ${client.name}`,
        span: zk.span,
        client,
        usualPath: `/${client.name}`,
        assign: (location: string) => assignment(ownerOf(client), "zk", location),
      })),
    );
  });
}

function isConflict(own: Claim, other: Claim): boolean {
  return own.file !== other.file && areIndependent(own.file, other.file) && !isSameClient(own.client, other.client);
}

/** Two files can declare one client, such as the file that manages its ensemble and one that uses it. */
function isSameClient(left: Client | undefined, right: Client | undefined): boolean {
  if (left === undefined || right === undefined || left.product?.name !== right.product?.name) return false;
  const addresses = new Set(left.addresses.map(({ text }) => text));
  return (
    addresses.size > 0 &&
    right.addresses.length === addresses.size &&
    right.addresses.every(({ text }) => addresses.has(text))
  );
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
  return !hostsOf(left).isDisjointFrom(hostsOf(right));
}

const allHosts = memoize(({ checked }: ClusterFile) => listHosts(checked.roles));

const schedulerHosts = memoize(({ checked }: ClusterFile) =>
  listHosts(checked.roles.filter(({ kind }) => kind === "masters" || kind === "framework")),
);

function listHosts(roles: readonly Role[]): ReadonlySet<string> {
  return new Set(membersOf(roles).map(({ node }) => normalHost(node.address?.text ?? node.name)));
}

function describe(own: Claim, other: Claim): Shared {
  const { file, address, path, title } = own;
  const otherName = other.file.checked.name;
  const ensemble = ensemblesAt(file.checked, address)[0]?.name;
  const ownPath = `${own.usualPath}-${file.checked.name}`;
  const canSuggest = ensemble !== undefined && ownPath !== path;
  const example = canSuggest ? advise`, such as ${own.assign(ensemble + ownPath)}` : "";
  const words = {
    message: `the ZooKeeper path of ${title}, ${address}${path}, is also used by ${other.title} of cluster \`${otherName}\``,
    label: `also used by cluster ${otherName}`,
    help: advise`give the cluster that isn't running yet its own path${example}`,
  };
  const related = [{ span: spanOf(other), message: `path ${path}` }];
  return { file, diagnostic: diagnose(stateShared, spanOf(own), words, { related }) };
}

function spanOf({ file, span }: Claim): Span {
  return ownSpan(file, [span]);
}
