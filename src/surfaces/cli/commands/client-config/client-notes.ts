// The notes of `mesosc client-config`: what a client and its ensemble need besides the printed settings.
//
// For example: "kafka authenticates as the user kafka of main: replace PASSWORD with that user's password". A product is a kind
// of client, such as Kafka, and "plain" stands for any that mesosc has no template for. `access.ensemble` is the ensemble that
// the client names. If that is an alias, `access.original` is the real one, and has the settings.
import { shortfall } from "../../../../compiler/checks/clients/client-requirement.ts";
import { formatList } from "../../../../compiler/diagnostics/wording.ts";
import { quoteShell } from "../../../../compiler/generate/quote/shell.ts";
import {
  addressOf,
  jaasSection,
  javaOptions,
  prefixesOf,
  presentsCertificate,
} from "../../../../operations/clients/connection-settings.ts";
import type { ClientAccess } from "../../../../compiler/model/clients/client-access.ts";
import { needsExistingPath, type Client, certificateSubject } from "../../../../compiler/model/clients/client.ts";
import type { Cluster, Ensemble } from "../../../../compiler/model/cluster.ts";
import type { ClientFacts, ClientSetting } from "../../../../compiler/targets/target.ts";
import { valueLiteral } from "../init/starter-file.ts";
import { existsSync } from "node:fs";
import { isAbsolute, join, relative } from "node:path";
import { clientCertificate } from "../../../../compiler/model/tls/certificates.ts";
import { relatedFilesOf, isPrivate, TRUST } from "../../../../operations/certs/layout.ts";
import { clientFiles, type ClientFiles } from "../../../../operations/clients/client-files.ts";

/** An interactive client reads its files from the working directory, which must not be the checkout. */
const privateFolder = "~/.zookeeper-client";

/** `settings` is the printed text, `path` the client's chroot znode, such as `/kafka`, and `folder` the working directory. */
export function clientNotes(
  product: ClientFacts,
  access: ClientAccess,
  { settings, path }: { readonly settings: string; readonly path: string },
  declared: Client | undefined,
  cluster: Cluster,
  folder: string,
): readonly string[] {
  const { ensemble, original, maxBuffer } = access;
  const notes = [...authenticationNotes(access, declared)];
  if (declared !== undefined && product.name === "plain") notes.push(...unknownProductNotes(declared, access));
  if (declared === undefined && maxBuffer !== undefined)
    notes.push(`Java clients need \`-Djute.maxbuffer=${maxBuffer}\` to match the servers of ${ensemble.name}`);
  const name = declared?.name ?? product.name;
  const files = clientFiles(name, product);
  const issued = access.hasIssuedCertificates ? issuedNotes(name, files, declared, cluster, folder) : undefined;
  const text = settings + notes.join("\n");
  const { keyStore, jaasFile, keytab } = files;
  if (product.interactive === true && [keyStore, jaasFile, keytab].some((file) => text.includes(file)))
    notes.push(`run \`mkdir -p -m 700 ${privateFolder}\`, keep these files there, out of Git, and connect from there`);
  notes.push(...fileNotes(name, product, text, issued));
  // ZooKeeper doesn't create a chroot. Most products do, but a plain client or a command-line tool needs an existing one.
  if (declared !== undefined && needsExistingPath(product, path)) {
    const place = product.interactive === true ? "" : " on one of its hosts";
    notes.push(`before ${name} first connects, create ${path}${place}:`);
    notes.push(`  ${createCommand(path, access, files)}`);
  }
  for (const { option, value, why } of unmetSettings(product, original))
    notes.push(`set \`${option} = ${valueLiteral(value)}\` in ensemble ${original.name}: ${why}`);
  return notes;
}

function* authenticationNotes(access: ClientAccess, declared: Client | undefined): Iterable<string> {
  const { login, users, user, requiredSchemes } = access;
  const { name } = access.ensemble;
  if (login === undefined && requiredSchemes.length === 0) return;
  const must = requiredSchemes.length > 0 ? "must" : "can";
  if (declared !== undefined && login === "password" && user !== undefined)
    yield `${declared.name} authenticates as the user ${user} of ${name}: replace PASSWORD with that user's password`;
  else if (login === undefined) yield `clients must authenticate to ${name} with ${requiredSchemes.join(" or ")}`;
  else if (users.length > 0) yield `clients ${must} authenticate as one of the users of ${name}: ${formatList(users)}`;
  else if (login === "kerberos") yield `clients ${must} authenticate to ${name} with Kerberos`;
  else yield `clients ${must} authenticate as one of the users in the JAAS file of ${name}`;
  if (login === "unknown") yield "mesosc can't read that file, so these settings assume passwords rather than Kerberos";
  yield "authentication doesn't authorize: without ACLs, any client can change any znode; see `mesosc client-config --acls`";
}

/** The settings of a plain client are only the connection string, so these notes have the rest. */
function* unknownProductNotes({ name }: Client, access: ClientAccess): Iterable<string> {
  const files = clientFiles(name, undefined);
  if (access.tls) yield `${name} must use TLS${presentsCertificate(access) ? " with a client certificate" : ""}`;
  const options = javaOptions(access, files);
  if (options.length > 0) yield "with ZooKeeper's Java library, use these JVM options:";
  yield* options.map((line) => `  ${line}`);
  if (access.login !== undefined) yield* [`${files.jaasFile} must contain:`, `  ${jaasSection(access, files)}`];
}

/** The shell command that creates the path. It uses the client's own files, on a host that the firewall admits. */
function createCommand(path: string, access: ClientAccess, files: ClientFiles): string {
  // Debian's zkCli.sh isn't on the PATH, and its class path lacks the parts of Netty that TLS requires.
  const jars = ["zookeeper", "netty-codec", "netty-resolver"].map((each) => `/usr/share/java/${each}.jar`).join(":");
  const classPath = `$(command -v zkCli.sh | grep -qv ^/usr/share/zookeeper/ || echo -cp ${jars})`;
  const options = [...javaOptions(access, files), ...(access.tls ? [classPath] : [])];
  const flags = options.length === 0 ? "" : `CLIENT_JVMFLAGS="${options.join(" ")}" `;
  const servers = quoteShell(access.servers.map(addressOf).join(","));
  const zkCli = `${flags}PATH=$PATH:/usr/share/zookeeper/bin zkCli.sh -server ${servers}`;
  const commands = prefixesOf(path).map((each) => `create ${/[\s']/.test(each) ? `"${each}"` : each}`);
  // The servers accept any digest password.
  const authenticates = access.requiredSchemes.join() === "digest";
  if (authenticates) commands.unshift("addauth digest zkcli:zkcli");
  if (commands.length === 1) return `${zkCli} create ${quoteShell(path)}`;
  // Netty's server can answer an early `addauth` before the connect request. An older zkCli.sh ignores the flag.
  const wait = authenticates ? " -waitforconnection" : "";
  return `printf '%s\\n' ${[...commands, "quit"].map((each) => quoteShell(each)).join(" ")} | ${zkCli}${wait}`;
}

/** Describes the files that `text` refers to, and that the operator has to supply. */
function fileNotes(
  name: string,
  product: ClientFacts,
  text: string,
  issued: ReadonlyMap<string, string> | undefined,
): readonly string[] {
  const files = clientFiles(name, product);
  const ca = "the CA certificate of the servers";
  const certificate = `a certificate with the same subject on every host, such as ${certificateSubject(name)}`;
  const key = `a PKCS#8 private key and ${product.interactive === true ? "its certificate" : certificate}`;
  const contents = [
    [files.trustStore, ca],
    [files.pkcs12TrustStore, ca],
    [files.keyStore, key],
    [files.pkcs12KeyStore, key],
    [files.keytab, "the key of the client's Kerberos principal"],
  ] as const;
  return contents
    .filter(([path]) => text.includes(path))
    .map(([path, content]) => issued?.get(path) ?? `${path} must contain ${content}`);
}

/** The settings that the client requires and that a server doesn't satisfy: missing list items, or a limit that is too low. */
function unmetSettings({ settings = [] }: ClientFacts, { members }: Ensemble): readonly ClientSetting[] {
  return settings.filter((wanted) => members.some((member) => shortfall(member, wanted) !== undefined));
}

/**
 * How to obtain each file that `mesosc certs` issues for a client, by its path on the client's hosts. `folder` is the working
 * directory.
 */
function issuedNotes(
  name: string,
  files: ClientFiles,
  declared: Client | undefined,
  cluster: Cluster,
  folder: string,
): ReadonlyMap<string, string> {
  const { directory, root, keys } = cluster.certificates;
  const source = (file: string): string => {
    const isSecret = keys !== undefined && isPrivate(file);
    // Public files are in `root`. A private file is in `keys.root`, unless it exists only in `root`.
    const place = isSecret && (existsSync(join(keys.root, file)) || !existsSync(join(root, file))) ? keys.root : root;
    return join(isAbsolute(directory) ? place : relative(folder, place), file);
  };
  const copy = (file: string, path: string): string =>
    `copy ${source(file)} to ${isAbsolute(path) ? path : `${privateFolder}/${path}`}`;
  const notes = new Map([[files.trustStore, copy(TRUST, files.trustStore)]]);
  const own = declared && clientCertificate(declared, cluster)?.file;
  if (own === undefined) {
    const step = declared === undefined ? `declare \`client ${name}\`` : `set \`tls = true\` for client ${name}`;
    for (const path of [files.keyStore, files.pkcs12KeyStore])
      notes.set(path, `to get a certificate for ${path}, ${step} and run \`mesosc certs\``);
    return notes;
  }
  const { chain, keyStore, trustStore, password } = relatedFilesOf(own);
  // `own` includes the private key, so it isn't in Git. Its public copy, the chain, also shows that the certificate was issued.
  const isIssued = [own, chain].some((file) => existsSync(join(root, file)));
  const firstStep = isIssued ? "" : "run `mesosc certs`, and ";
  return notes
    .set(files.keyStore, `${firstStep}${copy(own, files.keyStore)}, readable only by the client's user`)
    .set(
      files.pkcs12TrustStore,
      `run \`mesosc certs --pkcs12 ${name}\`, and ${copy(trustStore, files.pkcs12TrustStore)}`,
    )
    .set(files.pkcs12KeyStore, `${copy(keyStore, files.pkcs12KeyStore)}; STORE_PASSWORD is in ${source(password)}`);
}
