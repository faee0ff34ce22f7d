// Finds lockouts: changes that end one of two ways to connect, such as with and without credentials. While the servers accept
// both, their settings don't show which one the clients use, so the operator has to update the clients first.
import { accessValue } from "../../../compiler/record/access-parts.ts";
import { groupOf } from "../groups.ts";
import type { Step } from "../steps/step.ts";
import { requires } from "./authentication.ts";
import { endpointsOf, isVoter } from "./endpoints.ts";
import type { Server, Timeline } from "./timeline.ts";

interface Lockout {
  /** What the clients can do before it. */
  readonly choice: string;
  readonly acceptsBoth: (server: Server) => boolean;
  readonly hasEnded: (server: Server) => boolean;
}

const hasEndpoint = (server: Server, tls: boolean): boolean => endpointsOf([server], "session", tls).length > 0;
const credentials = "servers accept clients with and without credentials";

/** A JAAS file alone may be only for authentication between the servers. */
function acceptsLogins({ service, target }: Server): boolean {
  const hasProvider = Object.keys(service.options).some((name) => name.startsWith("authProvider."));
  return hasProvider && accessValue(service, target, "credentials") !== undefined;
}

const lockouts: readonly Lockout[] = [
  {
    choice: credentials,
    acceptsBoth: (server) => !requires(server, "credentials"),
    hasEnded: (server) => requires(server, "credentials"),
  },
  {
    choice: credentials,
    acceptsBoth: (server) => acceptsLogins(server) && !requires(server, "credentials"),
    hasEnded: (server) => !acceptsLogins(server),
  },
  {
    choice: "servers accept clients with and without a certificate",
    acceptsBoth: (server) => hasEndpoint(server, true) && !requires(server, "truststore"),
    hasEnded: (server) => hasEndpoint(server, true) && requires(server, "truststore"),
  },
  {
    choice: "clients can connect with and without TLS",
    acceptsBoth: (server) => hasEndpoint(server, true) && hasEndpoint(server, false),
    hasEnded: (server) => !hasEndpoint(server, true) || !hasEndpoint(server, false),
  },
];

/**
 * Usually, a rollout first restarts the servers so that they accept both ways, and then pauses for the clients (`awaitsClients`).
 * If the servers already accept both, there is no such step. The ensemble's first step then gets `presumesClients`, for which the
 * plan says "update the clients before this step". An example is `sessionRequireClientSASLAuth` from false to true.
 */
export function withLockouts(steps: readonly Step[], ensembles: readonly Timeline[]): readonly Step[] {
  const result = [...steps];
  for (const timeline of ensembles) {
    // Clients don't list observers.
    const states = timeline.states.map((servers) => servers.filter(isVoter));
    const [first = [], last = []] = [states[0], states.at(-1)];
    const groups = new Set(last.map(({ service }) => groupOf(service)));
    const index = steps.findIndex(({ group }) => groups.has(group));
    const step = steps[index];
    const unannounced = lockouts.filter(({ acceptsBoth, hasEnded }) => {
      // `states[n]` follows step n, so step `end` completes the lockout. If `end` is below 1, the other tests fail anyway.
      const end = states.findIndex((servers) => servers.length > 0 && servers.every(hasEnded));
      const hasStop = steps.slice(0, end - 1).some(({ awaitsClients }) => awaitsClients !== undefined);
      return first.some(acceptsBoth) && last.every(hasEnded) && !hasStop;
    });
    if (step !== undefined && unannounced.length > 0)
      result[index] = { ...step, presumesClients: unannounced.map(({ choice }) => choice).join(", ") };
  }
  return result;
}
