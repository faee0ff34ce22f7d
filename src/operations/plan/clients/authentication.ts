// When a client needs other credentials, another certificate, or another CA.
//
// A change is found by testing the client's old and new settings in each state of the servers.
//
// For a new password that step 1 deploys, `sessionCredentials` returns `{ urgency: "must", after: 1, before: 1 }`, with the
// action "use the new password of user `app`": the new password works after step 1, which also ends the old one.
import { accessParts, accessValue, type AccessFile } from "../../../compiler/record/access-parts.ts";
import { isSameValue } from "../../../readers/records/compare-values.ts";
import { kerberosPart } from "../../../compiler/record/peer-credentials.ts";
import type { RecordText, RecordValue } from "../../../compiler/record/record.ts";
import { timingOf, type RequiredChange, type Works } from "./client-change.ts";
import { appliesTo, type Server, type RoleSnapshot, type Timeline } from "./timeline.ts";

/** Undefined if it is unknown, as when a secret is missing. */
type Answer = boolean | undefined;

/**
 * The server's file that a client was configured for. Its `parts` are single passwords or CAs. The client depends on one of them,
 * and which one may be unknown.
 */
interface Grant {
  readonly value: RecordValue;
  readonly parts: readonly RecordText[] | undefined;
  /** With `tls = true`: the server's CAs, which can be compared without any key. */
  readonly ca: string | undefined;
}

function grantOf({ service, target }: Server, file: AccessFile, user?: string): Grant {
  const parts = Object.entries(accessParts(service, target, file) ?? {});
  const userParts = parts
    .filter(([name]) => user === undefined || name === user || name === kerberosPart)
    .map(([, part]) => part);
  const ca = file === "credentials" ? undefined : service.ca;
  return { value: accessValue(service, target, file) ?? "", parts: userParts.length === 0 ? undefined : userParts, ca };
}

/** Whether a client that was configured for `grant` works with the server's current file. */
function honors(server: Server, file: AccessFile, grant: Grant): Answer {
  const { value, parts, ca } = grantOf(server, file);
  if (value === grant.value || isSameValue(value, grant.value) === true) return true;
  // The server has no users at all.
  if (value === "" && file === "credentials") return false;
  // The same CA proves that it works, but a different one proves nothing.
  const byCa = ca !== undefined && ca === grant.ca ? true : undefined;
  if (parts === undefined || grant.parts === undefined) return byCa;
  // The client may use any of the parts, so there is only an answer if all remain, or none does.
  const answers = new Set(grant.parts.map((part) => any(parts.map((each) => isSameValue(each, part)))));
  return answers.size === 1 ? ([...answers][0] ?? byCa) : undefined;
}

function any(answers: readonly Answer[]): Answer {
  return answers.includes(true) || (answers.includes(undefined) ? undefined : false);
}

/** A client can connect to any server, and doesn't always try another one after a rejection. */
function everywhere(works: Works<Server>): Works<RoleSnapshot> {
  return (servers) => {
    const answers = servers.map(works);
    return !answers.includes(false) && (answers.includes(undefined) ? undefined : true);
  };
}

export function requires(server: Server, file: "credentials" | "truststore"): boolean {
  const { requiresCredentials = [], requiresCertificate = [] } = server.target.rollout.access ?? {};
  return (file === "credentials" ? requiresCredentials : requiresCertificate).some((when) =>
    appliesTo({ when }, server),
  );
}

/** Compares each server with its counterpart in `sources`, because each node can have its own files. */
function configuredFor(sources: RoleSnapshot, works: (server: Server, source: Server) => Answer): Works<RoleSnapshot> {
  const byNode = new Map(sources.map((each) => [each.node, each]));
  return everywhere((server) => {
    const source = byNode.get(server.node) ?? sources[0] ?? server;
    return source === server || works(server, source);
  });
}

/** `old` and `next` are the client's users: undefined without credentials, and "" if the name is unknown. */
export function sessionCredentials(
  timeline: Timeline,
  old: string | undefined,
  next: string | undefined,
): readonly RequiredChange[] {
  const worksAs = (user: string | undefined, sources: RoleSnapshot): Works<RoleSnapshot> =>
    user === undefined
      ? everywhere((server) => !requires(server, "credentials"))
      : configuredFor(sources, (server, source) =>
          honors(server, "credentials", grantOf(source, "credentials", user || undefined)),
        );
  const timing = timingOf(timeline.states, worksAs(old, timeline.first), worksAs(next, timeline.last));
  if (old === next && timing.before === undefined) return [];
  if (old === undefined && next === undefined) {
    // The servers require a scheme other than SASL, which they also accept while it is optional.
    const action = "authenticate with one of the schemes that the servers require";
    return timing.before === 0 ? [] : [{ subject: "credentials", ...timing, urgency: "verify", after: 0, action }];
  }
  const usesKerberos = ({ service, target }: Server): boolean =>
    kerberosPart in (accessParts(service, target, "credentials") ?? {});
  if (next !== undefined && timeline.last.some(usesKerberos))
    return [
      { subject: "credentials", ...timing, action: "use the Kerberos settings that `mesosc client-config` prints" },
    ];
  return [{ subject: "credentials", ...timing, action: credentialsAction(old, next, timing.urgency === "verify") }];
}

function credentialsAction(old: string | undefined, next: string | undefined, isUncertain: boolean): string {
  if (next === undefined) return "remove its credentials";
  if (next === "") return "authenticate with credentials that the servers' new JAAS file accepts";
  if (old !== next) return `authenticate as user \`${next}\``;
  return isUncertain
    ? `update the password of user \`${next}\` if it changes`
    : `use the new password of user \`${next}\``;
}

/**
 * For a client's proof of its identity: HTTP credentials ("credentials"), or a client certificate that the servers' "truststore"
 * has to accept. A server ignores both unless it requires them. `title` names the role.
 */
export function proofChange(
  timeline: Timeline,
  file: "credentials" | "truststore",
  title: string,
): readonly RequiredChange[] {
  const worksFor = (sources: RoleSnapshot): Works<RoleSnapshot> =>
    configuredFor(
      sources,
      (server, source) =>
        !requires(server, file) || (requires(source, file) && honors(server, file, grantOf(source, file))),
    );
  const timing = timingOf(timeline.states, worksFor(timeline.first), worksFor(timeline.last));
  if (timing.before === undefined) return [];
  if (file === "credentials")
    return [{ subject: file, ...timing, action: `authenticate with the new HTTP credentials of ${title}` }];
  return [
    { subject: "certificate", ...timing, action: `present a certificate from a CA in the new truststore of ${title}` },
  ];
}

/**
 * The change for a client if the servers get certificates that it may not trust. It can trust both CAs at any time, so `after` is
 * 0. Only "must" means that the CA is known to differ.
 */
export function caChange({ states, first }: Timeline, title: string): readonly RequiredChange[] {
  const isTrusted = configuredFor(first, (server, source) =>
    honors(server, "certificate", grantOf(source, "certificate")),
  );
  const timing = timingOf(states, isTrusted, () => true);
  if (timing.before === undefined) return [];
  const action =
    timing.urgency === "must"
      ? `trust the new CA of ${title} in addition to the old one`
      : `trust the CA of the new certificates of ${title}`;
  return [{ subject: "ca", ...timing, action }];
}
