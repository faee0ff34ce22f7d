// The ports at which a service presents a certificate, and the certificate that the cluster file has for each.
import { memoize } from "../../support/memoize.ts";
import type { Text } from "../../support/secret.ts";
import type { TlsPortFacts } from "../../compiler/targets/target.ts";
import type { Span } from "../../compiler/text/source.ts";
import { featureOf, settingOf, type Member } from "../../compiler/model/cluster.ts";
import { applies } from "../../compiler/model/conditions.ts";
import { hostOf, nodeHost } from "../../compiler/model/network/destinations.ts";
import { findEnabled, tlsVariablesOf } from "../../compiler/model/tls/libprocess-tls.ts";
import { withoutBrackets } from "../../compiler/model/network/listen-addresses.ts";
import { isLoopback } from "../../compiler/model/network/loopback.ts";
import { portsOf } from "../../compiler/model/network/ports.ts";
import { passedText } from "../../compiler/model/secret-settings.ts";

export interface TlsPort {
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

export const tlsPortsOf = memoize((member: Member): readonly TlsPort[] => {
  const { status, rollout } = member.role.target;
  const ports = portsOf(member);
  const ofHealthCheck = tlsVariablesOf(member).map((facts) => ({
    port: facts.port ?? rollout.health?.port ?? ports[0]?.key ?? "",
    certificate: facts.certificate ?? facts.key ?? "",
    ...(facts.if === undefined ? {} : { if: facts.if }),
  }));
  const enabled = [...(status.tlsPorts ?? []), ...ofHealthCheck].filter((facts) => isEnabled(facts, member));
  return ports.flatMap((own): readonly TlsPort[] => {
    const facts = enabled.find(({ port }) => port === own.key);
    if (facts === undefined) return [];
    const host = withoutBrackets(hostOf(own));
    const isLocal = isLoopback(host) && !isLoopback(nodeHost(member));
    const reach = ["peers", "mesos"].includes(own.facts.serves ?? "") ? "cluster" : "clients";
    return [{ host, port: own.port, reach: isLocal ? "host" : reach, store: storeOf(member, facts.certificate) }];
  });
});

function isEnabled(facts: TlsPortFacts, member: Member): boolean {
  return (
    applies(facts, member) &&
    (facts.if === undefined || findEnabled(member.environment, [{ if: facts.if }]) !== undefined)
  );
}

function storeOf(member: Member, certificate: string): CertificateStore {
  const setting = settingOf(member, certificate);
  const variable = member.environment.find(({ name }) => name === certificate);
  const origin = (setting ?? variable)?.origin;
  const feature = origin?.kind === "derived" ? featureOf(member, "tls") : undefined;
  const built = member.role.target.features["tls"]?.keystore;
  if (feature !== undefined && built?.option === certificate) return storeOf(member, built.certificate);
  const span = origin?.kind === "written" ? origin.span : (feature ?? member).span;
  const common = { isManaged: feature !== undefined, span };
  if (setting?.value.kind === "content") return { ...common, path: setting.value.file, content: passedText(setting) };
  const path = setting?.text ?? variable?.file ?? variable?.text;
  return { ...common, path: typeof path === "string" ? path : undefined, content: variable?.content };
}
