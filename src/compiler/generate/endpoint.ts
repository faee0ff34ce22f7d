// The health check endpoint of a service and its credentials, from the service's target and the cluster file.
import { credentialsIn } from "../catalog/types/credentials.ts";
import { portsOf } from "../model/network/ports.ts";
import { argumentOf } from "./arguments.ts";
import type { Installation } from "./installation.ts";
import { settingOf, type Member } from "../model/cluster.ts";
import { healthOf } from "../model/health.ts";
import { isEnabling, tlsVariablesOf } from "../model/tls/libprocess-tls.ts";
import { passedText } from "../model/secret-settings.ts";
import { joinTexts, type Text } from "../../support/secret.ts";
import type { TlsFacts } from "../targets/target.ts";

export interface HealthEndpoint {
  readonly address: string;
  readonly port: number;
  /** `user:password` for HTTP; empty if there are no credentials, or if only `secure` may receive them. */
  readonly credentials: Text;
  /** Undefined without TLS. */
  readonly tls: TlsFiles | undefined;
  /** The endpoint for requests with credentials, if the service accepts both plaintext and TLS. */
  readonly secure?: HealthEndpoint;
}

/** The paths of the service's own certificate and key. Unset fields are empty. */
export interface TlsFiles {
  readonly keyStore: string;
  readonly certificate: string;
  readonly password: Text;
  readonly passwordFile: string;
}

/** Undefined if the daemon has no health check. */
export function endpointOf(installation: Installation): HealthEndpoint | undefined {
  const { member } = installation;
  const health = healthOf(member);
  const ports = portsOf(member);
  const port = ports.find(({ key }) => key === health?.port) ?? ports[0];
  if (health === undefined || port === undefined) return undefined;
  const isOn = (name: string | undefined): boolean => isEnabling(readPassedValue(installation, name));
  // Some daemons have a separate TLS port, and others have a flag.
  const enabled = tlsVariablesOf(member).filter((facts) =>
    facts.port === undefined ? isOn(facts.if) : ports.some(({ key }) => key === facts.port),
  );
  const required = enabled.find((facts) => (facts.port === undefined ? !isOn(facts.unless) : facts.port === port.key));
  const endpoint = {
    address: addressOf(installation, health.address),
    port: port.port,
    credentials: credentialsOf(member, health.login),
    tls: required === undefined ? undefined : tlsFiles(installation, required),
  };
  const [optional] = enabled;
  if (required !== undefined || optional === undefined || endpoint.credentials === "") return endpoint;
  const tlsPort = ports.find(({ key }) => key === optional.port) ?? port;
  const address = addressOf(installation, tlsPort.facts.address ?? health.address);
  const secure = { ...endpoint, address, port: tlsPort.port, tls: tlsFiles(installation, optional) };
  return { ...endpoint, credentials: "", secure };
}

/** The node's address, unless the option binds the service to a specific address. */
function addressOf(installation: Installation, option: string | undefined): string {
  const { node } = installation.member;
  const own = String(readPassedValue(installation, option));
  const listensEverywhere = ["", "0.0.0.0", "::"].includes(own);
  return listensEverywhere ? (node.address?.text ?? node.name) : own;
}

function tlsFiles(installation: Installation, facts: TlsFacts): TlsFiles {
  return {
    keyStore: String(readPassedValue(installation, facts.key)),
    certificate: String(readPassedValue(installation, facts.certificate)),
    password: readPassedValue(installation, facts.password),
    passwordFile: String(readPassedValue(installation, facts.passwordFile)),
  };
}

/** The value of an option or an environment variable, as passed to the daemon; empty if it isn't set. */
function readPassedValue(installation: Installation, name: string | undefined): Text {
  if (name === undefined) return "";
  const { member } = installation;
  const setting = settingOf(member, name);
  if (setting !== undefined) return argumentOf(installation, setting)?.text ?? "";
  return member.environment.find((variable) => variable.name === name)?.text ?? "";
}

/** The first user and password that the service accepts, if the cluster file has them. */
function credentialsOf(member: Member, option: string | undefined): Text {
  const setting = option === undefined ? undefined : settingOf(member, option);
  if (setting === undefined) return "";
  if (setting.value.kind !== "content") return passedText(setting);
  const [pair] = credentialsIn(setting.value.text);
  return pair === undefined ? "" : joinTexts([pair.principal, pair.secret], ":");
}
