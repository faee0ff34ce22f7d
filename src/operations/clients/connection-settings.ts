// The settings with which an external client, such as Kafka, connects to an ensemble.
//
// For Kafka and the path /kafka, `connectionSettings` renders the template in targets/clients/kafka.yaml, whose main line is
// `zookeeper.connect=192.0.2.1:2181,192.0.2.2:2181,192.0.2.3:2181/kafka`. `ClientAccess` has the servers and what they require:
// `login` is the kind of SASL authentication that they offer, and `digest` stands for ZooKeeper's own scheme of that name.
import { isIPv6 } from "../../compiler/catalog/ip-address.ts";
import type { HostPort } from "../../compiler/catalog/value.ts";
import type { ClientAccess } from "../../compiler/model/clients/client-access.ts";
import { type Client, certificateSubject } from "../../compiler/model/clients/client.ts";
import { kerberosLogin } from "../../compiler/model/java/jaas.ts";
import type { ClientFacts, Template } from "../../compiler/targets/target.ts";
import { quote } from "../../compiler/generate/quote.ts";
import { render } from "../../compiler/targets/render.ts";
import { clientFiles, type ClientFiles } from "./client-files.ts";
import { memoize } from "../../support/memoize.ts";

/** `10.0.0.1:2181`, `[2001:db8::1]:2181`: Java's and ClickHouse's clients both need the brackets. */
export function addressOf({ host, port }: HostPort): string {
  return `${hostInUrl(host)}:${port}`;
}

/** With brackets around an IPv6 address. */
export function hostInUrl(host: string): string {
  return isIPv6(host) ? `[${host}]` : host;
}

/** `10.0.0.1:2181,10.0.0.2:2181/kafka`. */
export function connectString({ servers }: ClientAccess, path: string): string {
  return servers.map(addressOf).join(",") + path;
}

/** The settings of a declared client. A client of an unknown product has only a connection string. */
export function declaredSettings(client: Client, access: ClientAccess): string {
  const path = client.zk?.path ?? "";
  const { product } = client;
  return product === undefined ? connectString(access, path) : connectionSettings(product, access, path, client);
}

/** `path` is empty for the root of ZooKeeper. docs/reference/targets.md describes the template's values. */
export function connectionSettings(
  product: ClientFacts,
  access: ClientAccess,
  path: string,
  declared?: Client,
): string {
  const { servers, tls, login, digest, maxBuffer, requiredSchemes } = access;
  const quoted = (text: string): string => quote(product.reader, text);
  // An XML comment can't contain two hyphens in a row.
  const inComment = (text: string): string => (product.reader === "xml" ? text.replaceAll("--", "-&#45;") : text);
  const addresses = servers.map(addressOf).join(",");
  const name = declared?.name ?? product.name;
  const files = clientFiles(name, product);
  // `mesosc certs` issues the certificate of such a client. If its subject is unknown, the user has to fill it in. Any other
  // client gets a suggestion, `CN=NAME`.
  const isIssued = declared?.zk !== undefined && access.hasIssuedCertificates;
  const subject = access.subject ?? (isIssued ? "SUBJECT" : certificateSubject(name));
  const timeout = declared?.zk?.timeout?.value;
  return render(clientTemplate(product), {
    addresses: quoted(addresses),
    connectString: quoted(addresses + path),
    semicolonConnectString: quoted(addresses.replaceAll(",", ";") + path),
    path: path === "" ? false : quoted(path),
    servers: servers.map((server) => ({
      address: quoted(addressOf(server)),
      host: quoted(hostInUrl(server.host)),
      port: quoted(String(server.port)),
    })),
    comment: {
      path: inComment(path),
      pathPrefixes: prefixesOf(path).map(inComment),
      user: inComment(userName(access)),
    },
    shell: { connectString: quote("shell", addresses + path) },
    xml: { addresses: quote("xml", addresses), path: quote("xml", path) },
    subject: /^[\w=,.-]+$/.test(subject) ? subject : JSON.stringify(subject),
    // The remaining values contain no characters that need quotes.
    ...files,
    tls,
    certificate: presentsCertificate(access),
    // If SASL is the only scheme that the servers accept, the client has to log in, even if no login was found for it.
    login: login !== undefined || requiredSchemes.join() === "sasl",
    kerberos: login === "kerberos",
    kerberosOptions: kerberosOptions(access).map((option, index) => ({ number: String(index + 1), option })),
    digest,
    // Whether the client has an identity that ACLs can refer to. A certificate counts only if it is certainly required, and only
    // for a declared client, because the hosts of an undeclared one may have certificates with different subjects.
    acl: login !== undefined || digest || (declared !== undefined && tls && access.needsCertificate === true),
    user: userName(access),
    jaas: jaasSection(access, files),
    javaOptions: javaOptions(access, files),
    javaOptionsWithoutTls: javaOptions({ ...access, tls: false }, files),
    maxBuffer: maxBuffer === undefined ? false : String(maxBuffer),
    sessionTimeout: timeout === undefined ? false : String(Math.ceil(timeout)),
    sessionTimeoutSeconds: timeout === undefined ? false : String(Math.ceil(timeout / 1000)),
  });
}

/** `/a` and `/a/b` for `/a/b`. */
export function prefixesOf(path: string): readonly string[] {
  return Array.from(path.matchAll(/\/[^/]+/g), ({ index, 0: segment }) => path.slice(0, index + segment.length));
}

/** For an external ensemble, assumes ZooKeeper's default, which requires a certificate. */
export function presentsCertificate({ tls, needsCertificate, requiredSchemes }: ClientAccess): boolean {
  return tls && (needsCertificate !== false || requiredSchemes.includes("x509"));
}

/** A placeholder replaces a name that would need different quotes in each file. */
function userName({ user = "" }: ClientAccess): string {
  return /^[\w.@/-]+$/.test(user) ? user : "NAME";
}

export function jaasSection(access: ClientAccess, { keytab }: ClientFiles): string {
  const user = userName(access);
  return access.login === "kerberos"
    ? `Client { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab="${keytab}" principal="${user}"; };`
    : `Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="${user}" password="PASSWORD"; };`;
}

/** The system properties for ZooKeeper's Java library. Each item is one line of related options. */
export function javaOptions(access: ClientAccess, files: ClientFiles): readonly string[] {
  const { maxBuffer, login, tls } = access;
  const lines: string[] = [];
  if (maxBuffer !== undefined) lines.push(`-Djute.maxbuffer=${maxBuffer}`);
  // FIPS mode rejects password authentication (ZOOKEEPER-4889).
  const fips = login === "kerberos" ? "" : " -Dzookeeper.fips-mode=false";
  if (login !== undefined) lines.push(`-Djava.security.auth.login.config=${files.jaasFile}${fips}`);
  lines.push(...kerberosOptions(access));
  if (!tls) return lines;
  lines.push(
    "-Dzookeeper.client.secure=true -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty",
    // Libraries up to 3.8 read the first property, and newer ones the second. With both TLS versions enabled, the client
    // also survives a server upgrade that changes the default.
    "-Dzookeeper.ssl.protocol=TLSv1.3 -Dzookeeper.ssl.enabledProtocols=TLSv1.2,TLSv1.3",
    `-Dzookeeper.ssl.trustStore.location=${files.trustStore}`,
  );
  if (presentsCertificate(access)) lines.push(`-Dzookeeper.ssl.keyStore.location=${files.keyStore}`);
  // In FIPS mode, a 3.9 library verifies the server's reverse DNS name, which the cluster file doesn't contain.
  if (access.hasIssuedCertificates && (login === undefined || login === "kerberos"))
    lines.push("-Dzookeeper.fips-mode=false");
  const suites = cipherSuites(access);
  if (suites.length > 0) lines.push(`-Dzookeeper.ssl.ciphersuites=${suites.join(",")}`);
  return lines;
}

/** Empty if the library's default works. The default of libraries 3.9.0 and 3.9.1 has no suite for TLS 1.3. */
function cipherSuites({ cipherSuites: listed, tlsVersions }: ClientAccess): readonly string[] {
  if (listed.length > 0) return listed.filter((suite) => /^[\w-]+$/.test(suite));
  if (tlsVersions?.includes("TLSv1.2") !== false) return [];
  return ["TLS_AES_128_GCM_SHA256", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"];
}

/** Makes Java clients request the principals that the servers have. By default, they request `zookeeper/REVERSE_DNS_NAME`. */
function kerberosOptions({ login, original, servers }: ClientAccess): readonly string[] {
  if (login !== "kerberos") return [];
  // `original` is the ensemble itself, even if the client connects through an alias.
  const principals = original.members.flatMap((member) => kerberosLogin(member, "clients")?.principal ?? []);
  const [first] = principals;
  if (first === undefined || !/^[\w.@/-]+$/.test(first.text)) return [];
  const hosts = new Set(principals.map(({ host }) => host));
  const matchesHosts = servers.every(({ host }) => hosts.has(host));
  // All servers share one principal, such as `zookeeper/zk.example.com`, so the client has to request exactly that one.
  if (!matchesHosts && hosts.size === 1 && principals.length === original.members.length)
    return [`-Dzookeeper.server.principal=${first.text.replace(/@.*/, "")}`];
  const service = `-Dzookeeper.sasl.client.username=${first.service}`;
  return matchesHosts ? [service, "-Dzookeeper.sasl.client.canonicalize.hostname=false"] : [service];
}

/** The template of a client, whose declaration lists it line by line. */
export const clientTemplate = memoize(({ name, template }: ClientFacts): Template => ({
  name,
  text: template.map((line) => `${line}\n`).join(""),
}));
