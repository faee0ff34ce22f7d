// The ports at which a service presents a certificate, and the certificate that the cluster file has for each.
import { memoize } from "../../../support/memoize.ts";
import type { Text } from "../../../support/secret.ts";
import type { TlsPortFacts } from "../../../compiler/targets/target.ts";
import type { Span } from "../../../compiler/text/source.ts";
import { featureOf, settingOf, type Member } from "../../../compiler/model/cluster.ts";
import { applies } from "../../../compiler/model/conditions.ts";
import { hostOf, nodeHost } from "../../../compiler/model/network/destinations.ts";
import { findEnabled, tlsVariablesOf } from "../../../compiler/model/tls/libprocess-tls.ts";
import { withoutBrackets } from "../../../compiler/model/network/listen-addresses.ts";
import { isLoopback } from "../../../compiler/model/network/loopback.ts";
import { portsOf } from "../../../compiler/model/network/ports.ts";
import { passedText } from "../../../compiler/model/secret-settings.ts";

export interface TlsPort {
  /** The option or variable that sets the port. */
  readonly key: string;
  readonly host: string;
  readonly port: number;
  /** Who connects to it: clients, only the cluster's nodes, or only its own host. */
  readonly reach: "clients" | "cluster" | "host";
  readonly store: CertificateStore;
}

export interface CertificateStore {
  /** The local file, or the path on the host. */
  readonly path: string | undefined;
  /** Undefined unless mesosc delivers the file. */
  readonly content: Text | undefined;
  /** Whether `mesosc certs` manages the certificate. */
  readonly isManaged: boolean;
  readonly span: Span;
}

/**
 * For a master m1 with `tls = true`, one entry: `{ key: "port", host: "192.0.2.1", port: 5050, reach: "clients", store }`, whose store has the
 * path `certs/c/nodes/m1.pem` and is managed. Empty for a member without TLS.
 *
 * The daemon's target describes the candidates in two places: `status.tlsPorts`, and the TLS settings of its health check. Both
 * refer to a port and a certificate by the name of the option or variable that sets it. A port's `key` is that name.
 */
export const tlsPortsOf = memoize((member: Member): readonly TlsPort[] => {
  const { status, rollout } = member.role.target;
  const ports = portsOf(member);
  const healthCheckTls = tlsVariablesOf(member);
  const ofHealthCheck = healthCheckTls.map((tls) => ({
    // Without a separate port for TLS, it is the health check's usual port, which defaults to the daemon's first.
    port: tls.port ?? rollout.health?.port ?? ports[0]?.key ?? "",
    // Without a separate certificate, the key's file has both.
    certificate: tls.certificate ?? tls.key ?? "",
    ...(tls.if === undefined ? {} : { if: tls.if }),
  }));
  const enabled = [...(status.tlsPorts ?? []), ...ofHealthCheck].filter((candidate) => isEnabled(candidate, member));
  return ports.flatMap((memberPort): readonly TlsPort[] => {
    const tlsPort = enabled.find(({ port }) => port === memberPort.key);
    if (tlsPort === undefined) return [];
    const host = withoutBrackets(hostOf(memberPort));
    const isLocal = isLoopback(host) && !isLoopback(nodeHost(member));
    const reach = ["peers", "mesos"].includes(memberPort.facts.serves ?? "") ? "cluster" : "clients";
    const store = storeOf(member, tlsPort.certificate);
    return [{ key: memberPort.key, host, port: memberPort.port, reach: isLocal ? "host" : reach, store }];
  });
});

/** `applies` tests the conditions on the version and the options. `if` names an environment variable that must be on. */
function isEnabled(facts: TlsPortFacts, member: Member): boolean {
  return (
    applies(facts, member) &&
    (facts.if === undefined || findEnabled(member.environment, [{ if: facts.if }]) !== undefined)
  );
}

/** `certificate` is the name of the option or variable with the certificate's file. */
function storeOf(member: Member, certificate: string): CertificateStore {
  const setting = settingOf(member, certificate);
  const variable = member.environment.find(({ name }) => name === certificate);
  const origin = (setting ?? variable)?.origin;
  // The feature is `tls = true` in the cluster file. It derives this setting, and points it to a file from `mesosc certs`. A
  // value that the user has written takes precedence, and isn't managed.
  const feature = origin?.kind === "derived" ? featureOf(member, "tls") : undefined;
  // Marathon's keystore is built on the host from PEM files, so its certificate is the one in the setting that it is built from.
  const built = member.role.target.features["tls"]?.keystore;
  if (feature !== undefined && built?.option === certificate) return storeOf(member, built.certificate);
  const span = origin?.kind === "written" ? origin.span : (feature ?? member).span;
  const common = { isManaged: feature !== undefined, span };
  if (setting?.value.kind === "content") return { ...common, path: setting.value.file, content: passedText(setting) };
  const path = setting?.text ?? variable?.file ?? variable?.text;
  return { ...common, path: typeof path === "string" ? path : undefined, content: variable?.content };
}
