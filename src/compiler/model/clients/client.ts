// Clients: the consumers that a cluster file declares, and that mesosc doesn't manage.
import type { ClientFacts } from "../../targets/target.ts";
import type { Span } from "../../text/source.ts";

/** Refers to roles by name, so that it stays valid in the intermediate clusters of a rollout. */
export interface Client {
  /** `solr` in `client solr`, and `search` in `client solr as search`. */
  readonly name: string;
  /** The keyword and name of its declaration. */
  readonly span: Span;
  /** Undefined if mesosc has no data about the product. */
  readonly product: ClientFacts | undefined;
  /** The product's version, which can be partial: `24.8`. */
  readonly version: Written<string> | undefined;
  /** With patterns expanded. Empty without `at`. */
  readonly addresses: readonly ClientAddress[];
  /** With `at`, the addresses are still empty if its terms match no node. */
  readonly hasAt?: boolean;
  /** Undefined if the client opens no ZooKeeper session. */
  readonly zk: ClientSession | undefined;
  /** Everything that the client connects to, apart from its session. */
  readonly uses: readonly ClientUse[];
  /** Set if the declaration has an error, so that its addresses, session and uses may be incomplete. */
  readonly hasError?: true;
}

export interface Written<T> {
  readonly value: T;
  readonly span: Span;
}

export interface ClientAddress {
  /** An address or a DNS name. A client can also have a network in CIDR notation (`10.30.0.0/24`). */
  readonly text: string;
  readonly kind: "ipv4" | "ipv6" | "name";
  readonly span: Span;
}

export interface ClientSession {
  /** The name of an ensemble, or of an alias. */
  readonly ensemble: string;
  /** Without a trailing slash; empty for the root. */
  readonly path: string;
  /** The value of `zk`, or the client's span if the ensemble is implied. */
  readonly span: Span;
  /** One of the ensemble's `users`. */
  readonly user: Written<string> | undefined;
  readonly tls: Written<boolean> | undefined;
  /** The session timeout that the client requests, in milliseconds. */
  readonly timeout: Written<number> | undefined;
  /** The client's `jute.maxbuffer`, in bytes. */
  readonly maxBuffer: Written<number> | undefined;
}

export interface ClientUse {
  /** The role's kind and name. Names are unique only within a kind. */
  readonly role: { readonly kind: "ensemble" | "masters" | "agents" | "framework"; readonly name: string };
  /** `api`: the ports for clients and operators. `metrics`: the ports to scrape. `tasks`: the ports that agents offer. */
  readonly access: "api" | "metrics" | "tasks";
  readonly span: Span;
}

/** ZooKeeper doesn't create a chroot path. The other products create theirs, or their settings include the commands. */
export function needsExistingPath(product: ClientFacts | undefined, path: string): boolean {
  return path !== "" && (product === undefined || product.name === "plain" || product.interactive === true);
}

/** ACLs refer to the subject of a client's certificate, so it is the same on all hosts of the client. */
export function certificateSubject(name: string): string {
  return `CN=${name}`;
}
