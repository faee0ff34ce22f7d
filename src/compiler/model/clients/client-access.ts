// Decides how a client connects to its ensemble: addresses, TLS, authentication and buffer size.
//
// A client is a consumer that the cluster file declares, but that mesosc doesn't manage (client.ts). For
// `client app { zk = main/app  user = app }`, and an ensemble `main` with `users { app = … }`, `clientAccess` combines:
//
//     client-endpoint.ts      the address of each voter          192.0.2.1:2181, 192.0.2.2:2181 and 192.0.2.3:2181
//     client-tls.ts           what servers require with TLS      unused here, because `tls` is false
//     client-credentials.ts   how the client authenticates       `requiredSchemes: ["sasl"]`, `login: "password"`, `user: "app"`
//
// product-abilities.ts limits these choices to what the client's product, such as Kafka, supports in its version.
import type { HostPort } from "../../catalog/value.ts";
import type { Client } from "./client.ts";
import {
  chooseCredentials,
  listRequiredSchemes,
  type ClientCredentials,
  type CredentialsRequest,
} from "./client-credentials.ts";
import { findClientEndpoint, isTlsOnly } from "./client-endpoint.ts";
import { clientTlsOf, type ClientTls } from "./client-tls.ts";
import { supportsTls } from "./product-abilities.ts";
import { featureOf, type Cluster, type Ensemble, type EnsembleServer, type Member } from "../cluster.ts";
import { maxBufferOf } from "../java/jvm-limits.ts";

export interface ClientAccess extends ClientTls, ClientCredentials {
  /** The ensemble or alias that the client names. */
  readonly ensemble: Ensemble;
  /** The ensemble whose settings apply. If it is external, its requirements are unknown, and none are reported. */
  readonly original: Ensemble;
  /** The connection string. It lists only voters: observers change often, and some clients must not use them. */
  readonly servers: readonly HostPort[];
  /** The voters that lack the kind of port that the client uses. `servers` omits them. */
  readonly withoutPort: readonly EnsembleServer[];
  readonly tls: boolean;
  /** Whether the servers have `tls = true`, and thus certificates from `mesosc certs`. */
  readonly hasIssuedCertificates: boolean;
  /** The subject of a declared client's certificate from `mesosc certs`. Undefined if it has none, or if that is unknown. */
  readonly subject: string | undefined;
  /** A session must authenticate with one of these schemes, such as `sasl`. Empty if authentication is optional. */
  readonly requiredSchemes: readonly string[];
  /** The client's `jute.maxbuffer` in bytes. Defaults to the servers'. */
  readonly maxBuffer: number | undefined;
}

/** A client's name, product and own settings. All are optional, because a client doesn't have to be declared. */
export interface AccessRequest extends CredentialsRequest {
  readonly maxBuffer?: number | undefined;
}

/** Undefined if the client opens no session, or if the cluster lacks its ensemble. */
export function clientAccess(client: Client, cluster: Cluster): ClientAccess | undefined {
  const ensemble = cluster.ensembles.find(({ name }) => name === client.zk?.ensemble);
  return ensemble === undefined ? undefined : ensembleAccess(ensemble, cluster, toAccessRequest(client));
}

export function toAccessRequest({ name, product, version, zk }: Client): AccessRequest {
  const session = { user: zk?.user?.value, tls: zk?.tls?.value, maxBuffer: zk?.maxBuffer?.value };
  return { name, product, version: version?.value, ...session };
}

export function ensembleAccess(
  ensemble: Ensemble,
  { ensembles, certificates }: Cluster,
  request: AccessRequest = {},
): ClientAccess {
  // An alias has its own list of servers, but their settings are those of the original's members.
  const original = ensembles.find(({ name }) => name === ensemble.aliasOf) ?? ensemble;
  const votingServers = ensemble.servers.filter(({ observer }) => !observer);
  const votingMembers = original.members.filter(({ observer }) => !observer);

  const requiredSchemes = votingMembers.map(listRequiredSchemes).find((schemes) => schemes.length > 0) ?? [];
  const hasIssuedCertificates = votingMembers.length > 0 && votingMembers.every(servesIssuedCertificate);
  // Only `tls = true` makes an optional TLS port the default. A manually configured port does not.
  const prefersTls = hasIssuedCertificates && supportsTls(request.product, request.version);
  const tls = request.tls ?? (prefersTls || requiresTls(votingMembers, requiredSchemes));
  const [serverMaxBuffer] = votingMembers.flatMap((member) => maxBufferOf(member) ?? []);
  return {
    ensemble,
    original,
    servers: votingServers.flatMap((server) => findClientEndpoint(server, tls) ?? []),
    withoutPort: votingServers.filter((server) => findClientEndpoint(server, tls) === undefined),
    tls,
    hasIssuedCertificates,
    subject: hasIssuedCertificates && tls ? certificates.subjects.get(request.name ?? "") : undefined,
    ...clientTlsOf(votingMembers),
    requiredSchemes,
    ...chooseCredentials(original, { ...request, tls }, requiredSchemes),
    maxBuffer: request.maxBuffer ?? serverMaxBuffer,
  };
}

/** Whether the server has `tls = true`, and a TLS port for clients. */
function servesIssuedCertificate(member: Member): boolean {
  return featureOf(member, "tls") !== undefined && member.settings.has("secureClientPort");
}

function requiresTls(members: readonly Member[], requiredSchemes: readonly string[]): boolean {
  const requiresClientCertificate = requiredSchemes.length === 1 && requiredSchemes[0] === "x509";
  return members.some(isTlsOnly) || requiresClientCertificate;
}
