// Derives the ACLs that confine each declared client of an ensemble to its path.
import { groupBy } from "../../support/group-by.ts";
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { clientAccess, type ClientAccess } from "../../compiler/model/clients/client-access.ts";
import type { Client } from "../../compiler/model/clients/client.ts";
import type { Cluster, Ensemble } from "../../compiler/model/cluster.ts";
import { kerberosLogin, parsePrincipal } from "../../compiler/model/java/jaas.ts";
import { effectiveText } from "../../compiler/model/member-settings.ts";
import { roleTitle } from "../../compiler/model/role-title.ts";
import { refersTo } from "../../compiler/model/clients/superuser.ts";
import { hasUnknownZkUrl, usesEnsemble, zkUses } from "../../compiler/model/clients/zk-uses.ts";
import { prefixesOf, presentsCertificate } from "./connection-settings.ts";

export interface Acls {
  /** For zkCli.sh. Only a superuser can run them more than once. Empty if no path can be protected. */
  readonly commands: readonly string[];
  /** Commands that need a client's own credentials, because zkCli.sh can't name its identity. They run after the others. */
  readonly clientCommands: readonly ClientCommand[];
  /** What the commands don't achieve. */
  readonly limits: readonly string[];
}

export interface ClientCommand {
  /** `the certificate of client kafka` */
  readonly credentials: string;
  readonly command: string;
}

/** A client or a role that uses a path. */
interface Owner {
  readonly title: string;
  /** Empty for the root. */
  readonly path: string;
  /** `sasl:kafka` or `x509:CN=kafka`. Undefined if the owner is anonymous, or if its identity is unknown. */
  readonly identity: string | undefined;
  /** Set if the identity is unknown, but ZooKeeper can take it from a session with these credentials. */
  readonly credentials?: string | undefined;
  readonly limit: string | undefined;
}

const readOnly = "world:anyone:r";

/** `superusers` are identities. */
export function aclsOf(ensemble: Ensemble, cluster: Cluster, superusers: readonly string[]): Acls {
  const owners = [...clientOwners(ensemble, cluster, superusers), ...roleOwners(ensemble, cluster)];
  const limits = owners.flatMap(({ limit }) => limit ?? []);
  for (const [identity, sharing] of groupBy(owners, (owner) => owner.identity)) {
    if (sharing.length > 1)
      limits.push(`${titles(sharing)} can change each other's znodes, because they share the identity ${identity}`);
  }
  const subtrees = groupBySubtree(owners.filter(({ path }) => path !== ""));
  const protect: string[] = [];
  const clientCommands: ClientCommand[] = [];
  for (const [path, sharing] of subtrees) {
    const entries = fullAccess(sharing);
    if (entries !== undefined) protect.push(`setAcl -R ${quoted(path)} ${entries.join(",")}`);
    const credentials = sharing.length === 1 ? sharing[0]?.credentials : undefined;
    // `auth` stands for the session's identities.
    if (credentials !== undefined)
      clientCommands.push({ credentials, command: `setAcl -R ${quoted(path)} auth::cdrwa` });
    if (sharing.length > 1 && sharing.some((owner) => (owner.identity ?? owner.credentials) !== undefined))
      limits.push(
        `${titles(sharing)} share ${path}, so ${entries === undefined ? "its ACLs stay unchanged" : "they can change each other's znodes"}`,
      );
  }
  if (protect.length + clientCommands.length === 0) return { commands: [], clientCommands, limits };
  // The ACL of a parent controls who can create and delete its children, so all paths must exist before it becomes read-only.
  const paths = [...new Set(subtrees.keys().flatMap(prefixesOf))];
  const parents = [...paths.filter((path) => !subtrees.has(path)), "/"];
  const atRoot = fullAccess(owners.filter(({ path }) => path === ""));
  const commands = [
    ...paths.map((path) => `create ${quoted(path)}`),
    ...protect,
    ...["/zookeeper/quota", "/zookeeper"].map((path) => `setAcl ${path} ${readOnly}`),
    ...(atRoot === undefined ? [] : parents.map((path) => `setAcl ${quoted(path)} ${[readOnly, ...atRoot].join(",")}`)),
  ];
  if (atRoot === undefined)
    limits.push("the ACL of the root stays unchanged, so any client can still create top-level znodes");
  return { commands, clientCommands, limits: [...new Set(limits)] };
}

function titles(owners: readonly Owner[]): string {
  return formatList([...new Set(owners.map(({ title }) => title))]);
}

function quoted(path: string): string {
  return /\s/.test(path) ? `"${path}"` : path;
}

/** Undefined if an ACL would lock out one of the owners. */
function fullAccess(owners: readonly Owner[]): readonly string[] | undefined {
  const identities = new Set(owners.map(({ identity }) => identity));
  return identities.has(undefined) ? undefined : [...identities].map((identity = "") => `${identity}:cdrwa`);
}

/** Groups by the outermost path, because a recursive change also reaches the paths inside it. */
function groupBySubtree(owners: readonly Owner[]): ReadonlyMap<string, readonly Owner[]> {
  const paths = new Set(owners.map(({ path }) => path));
  return groupBy(owners, ({ path }) => prefixesOf(path).find((prefix) => paths.has(prefix)) ?? path);
}

function* clientOwners(ensemble: Ensemble, cluster: Cluster, superusers: readonly string[]): Iterable<Owner> {
  for (const client of cluster.clients) {
    const access = clientAccess(client, cluster);
    if (client.zk === undefined || access?.original !== ensemble) continue;
    const identity = identityOf(access);
    const isSuperuser = mayBeSuperuser(client, access, identity, superusers);
    if (isSuperuser && client.product?.interactive === true) continue;
    const title = `client ${client.name}`;
    const credentials = identity === undefined ? sessionCredentials(title, access) : undefined;
    const isAnonymous = identity === undefined && credentials === undefined;
    const limit = isSuperuser ? "can't be confined, because it is a superuser" : limitOf(client, access, isAnonymous);
    yield { title, path: client.zk.path, identity, credentials, limit: limit && `${title} ${limit}` };
  }
}

function mayBeSuperuser(
  client: Client,
  access: ClientAccess,
  identity: string | undefined,
  superusers: readonly string[],
): boolean {
  // SASLAuthenticationProvider matches the user `super` with every SASL ACL.
  if (identity !== undefined && ["sasl:super", ...superusers].includes(identity)) return true;
  const subjects = superusers.flatMap((each) => /^x509:(.*)/.exec(each)?.[1] ?? []);
  return presentsCertificate(access) && subjects.some((each) => refersTo(each, client, access));
}

function sessionCredentials(title: string, access: ClientAccess): string | undefined {
  if (access.digest) return `the digest password of ${title}`;
  return presentsCertificate(access) ? `the certificate of ${title}` : undefined;
}

function limitOf({ zk, product }: Client, access: ClientAccess, isAnonymous: boolean): string | undefined {
  if (zk?.path === "") return "can't be confined, because it uses the root; the ACLs of its znodes stay unchanged";
  if (isAnonymous) return `isn't protected: ${whyAnonymous(access)}`;
  const credentials = [access.login, access.digest && "digest", presentsCertificate(access) && "certificate"];
  if (product?.setsAclsWith?.some((each) => credentials.includes(each)) === true) return undefined;
  return "must set ACLs on the znodes that it creates later, or any client can change them: ACLs aren't inherited";
}

function whyAnonymous({ login }: ClientAccess): string {
  if (login === "kerberos")
    return "its name in ACLs is known only with `kerberos.removeHostFromPrincipal = true`, in the servers' realm, and without `security.auth_to_local`";
  if (login === "unknown") return "mesosc can't read the servers' JAAS file";
  return "it has neither a user nor a client certificate";
}

function identityOf(access: ClientAccess): string | undefined {
  const { login, user, subject = "" } = access;
  const name = login === "password" ? user : login === "kerberos" ? kerberosName(access) : undefined;
  if (name !== undefined && /^[\w.@-]+$/.test(name)) return `sasl:${name}`;
  // zkCli.sh splits its arguments at spaces, and an ACL at commas.
  return presentsCertificate(access) && /^CN=[\w.-]+$/.test(subject) ? `x509:${subject}` : undefined;
}

/** The name that the servers derive from the client's principal (SaslServerCallbackHandler.java). */
function kerberosName({ user = "", original }: ClientAccess): string | undefined {
  const names = original.members.map((member) => {
    const serverRealm = kerberosLogin(member, "clients")?.principal?.realm;
    const { service, realm = serverRealm } = parsePrincipal(user);
    if (realm !== serverRealm || effectiveText(member, "security.auth_to_local") !== "DEFAULT") return undefined;
    if (effectiveText(member, "kerberos.removeHostFromPrincipal") !== "true") return undefined;
    if (effectiveText(member, "kerberos.removeRealmFromPrincipal") === "true") return service;
    return realm && `${service}@${realm}`;
  });
  return new Set(names).size === 1 ? names[0] : undefined;
}

/** Mesos and its frameworks have neither a SASL user nor a certificate for ZooKeeper. */
function* roleOwners(ensemble: Ensemble, cluster: Cluster): Iterable<Owner> {
  for (const role of cluster.roles) {
    const title = roleTitle(role);
    if (hasUnknownZkUrl(role))
      yield { title, path: "", identity: undefined, limit: `the ZooKeeper path of ${title} is in a missing secret` };
    if (!usesEnsemble(role, ensemble, cluster)) continue;
    for (const { path } of zkUses(role)) {
      if (path === undefined) continue;
      const limit = `the ACLs of ${path || "/"} stay unchanged: Mesos and its frameworks support only credentials in their \`zk\` URL`;
      yield { title, path, identity: undefined, limit };
    }
  }
}
