// Where a client keeps its certificates and credentials on its own hosts.
import type { ClientFacts } from "../../compiler/targets/target.ts";

export interface ClientFiles {
  /** PEM: the certificate of the CA that signed the servers' certificates. */
  readonly trustStore: string;
  /** PEM: the client's private key and certificate. */
  readonly keyStore: string;
  /** The same two as PKCS#12, for products that can't read PEM. */
  readonly pkcs12TrustStore: string;
  readonly pkcs12KeyStore: string;
  readonly jaasFile: string;
  readonly keytab: string;
}

/** `name` is that of a declared client, or else of its product. */
export function clientFiles(name: string, product: ClientFacts | undefined): ClientFiles {
  const directory = product?.interactive === true ? "" : `/etc/zookeeper-client/${name}/`;
  return {
    trustStore: `${directory}ca.pem`,
    keyStore: `${directory}client.pem`,
    pkcs12TrustStore: `${directory}ca.p12`,
    pkcs12KeyStore: `${directory}client.p12`,
    jaasFile: `${directory}login.conf`,
    keytab: `${directory}client.keytab`,
  };
}
