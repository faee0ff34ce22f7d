// `mesosc client-config --acls`: prints the commands that confine each declared client to its path.
//
// For the client `kafka` with `zk = main/kafka` and `user = kafka`, they begin with `create /kafka` and `setAcl -R /kafka
// sasl:kafka:cdrwa`. Afterward, only a superuser has access to everything, so the command refuses to print them unless an
// operator can connect as one.
//
// A `ClientAccess` describes how to connect to an ensemble. Its `original` is that ensemble, or the one that it is an alias for.
// `login` is set if the servers accept SASL. `users` are the names in the ensemble's `users` section, and are empty with Kerberos
// or the user's own JAAS file. `hasIssuedCertificates` means `tls = true`, with which `mesosc certs` keeps the certificates.
// Their `issuer` is either mesosc's own CA, which determines the subjects, or an external one, which may change them.
import { join } from "node:path";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { aclsOf } from "../../../../operations/clients/acls.ts";
import { clientAccess, ensembleAccess, type ClientAccess } from "../../../../compiler/model/clients/client-access.ts";
import { findClientEndpoint } from "../../../../compiler/model/clients/client-endpoint.ts";
import type { CheckedCluster, Ensemble } from "../../../../compiler/model/cluster.ts";
import { effectiveText } from "../../../../compiler/model/member-settings.ts";
import { isMisnamed, refersTo, x509SuperuserOption } from "../../../../compiler/model/clients/superuser.ts";
import { certificateFiles, chainFile } from "../../../../compiler/model/tls/certificates.ts";
import { realDisk } from "../../../../compiler/workspace/real-disk.ts";
import { readPem } from "../../../../support/pem.ts";
import { tryTo } from "../../../../support/try-to.ts";
import type { Flags } from "../../flags.ts";
import { UsageError, type ExitCode, type CliContext } from "../../../../compiler/cli-context.ts";

export function rejectWithAcls(flags: Flags, ensembleOperand: string | undefined): void {
  const problem = "--acls applies to all declared clients of an ensemble";
  const other = ["for", "part", "tls", "alerts"].find((flag) => flags[flag] !== undefined);
  if (other !== undefined) throw new UsageError(problem, `remove --${other}`);
  if (ensembleOperand?.includes("/") === true) throw new UsageError(problem, "specify the ensemble without a path");
}

/** The notes go to standard error, because zkCli.sh has no comments. */
export function printAcls(cli: CliContext, cluster: CheckedCluster, ensemble: Ensemble): ExitCode {
  const access = ensembleAccess(ensemble, cluster);
  const { name, external, members } = access.original;
  if (external)
    throw new UsageError(
      `ensemble ${name} is external, so its other clients are unknown`,
      "ask its operators for ACLs",
    );
  if (members.some((member) => effectiveText(member, "skipACL") === "yes"))
    throw new UsageError(`ensemble ${name} ignores ACLs`, "remove `skipACL`");
  const superusers = superusersOf(access);
  // `clientCommands` have to be run with a client's own credentials. `limits` are notes on what the ACLs don't achieve.
  const { commands, clientCommands, limits } = aclsOf(access.original, cluster, superusers);
  if (commands.length === 0) {
    const help = "declare each client with its own path, and with a user or a client certificate";
    throw new UsageError(
      `ensemble ${name} has no client that ACLs can confine`,
      [...limits.map((each) => escapeControls(each)), help].join("\n"),
    );
  }
  const [superuser] = superusers;
  if (superuser === undefined)
    throw new UsageError(
      `ensemble ${name} has no superuser, so ACLs would lock out its operators`,
      superuserAdvice(access, cluster),
    );
  const admin = superuser.startsWith("x509:")
    ? certificateHolder(superuser.slice("x509:".length), access, cluster)
    : { flags: "--for zkcli", isVerified: true };
  cli.stdout.write([...commands, "quit", ""].join("\n"));
  const connect = `mesosc client-config ${name}/ ${admin.flags}`;
  const notes = [
    `run these commands in zkCli.sh as the superuser (${superuser}); \`${connect}\` shows how to connect`,
    ...(admin.isVerified
      ? []
      : ["mesosc can't verify your certificate's subject: continue only if `whoami` prints exactly the superuser's"]),
    'first start each client with its credentials; "Node already exists" is then expected',
    ...(commands.at(-1)?.startsWith("setAcl / ") === true
      ? ["afterwards, a client that creates its path without checking whether it exists fails with NoAuth"]
      : []),
    ...clientCommands.map(({ credentials, command }) => `then connect with ${credentials}, and run: ${command}`),
    "undeclared clients lose access to these paths; other paths keep their ACLs",
    ...limits,
  ];
  for (const note of notes) cli.stderr.write(`# ${escapeControls(note)}\n`);
  return 0;
}

/** How to connect as the holder of a certificate. Throws if no operator is known to have one with this subject. */
function certificateHolder(subject: string, operatorAccess: ClientAccess, cluster: CheckedCluster): Holder {
  const { original: ensemble, hasIssuedCertificates } = operatorAccess;
  const { issuer, root } = cluster.certificates;
  const lockout = `so ACLs would lock out the operators of ${ensemble.name}`;
  for (const client of cluster.clients) {
    const access = clientAccess(client, cluster);
    if (access?.original !== ensemble || !refersTo(subject, client, access)) continue;
    // The setting `CN=admin` refers to the client admin, but a company's CA may have issued `CN=admin,O=Example`. ZooKeeper
    // compares whole subjects, so that client is then an ordinary user.
    if (isMisnamed(subject, client, access))
      throw new UsageError(
        `client ${client.name} isn't the superuser, ${lockout}`,
        escapeControls(
          `set \`${x509SuperuserOption} = ${JSON.stringify(access.subject)}\`, and roll out that change first`,
        ),
      );
    const chain = join(root, chainFile(certificateFiles.client(client.name)));
    // A known subject is the superuser's, because any other was rejected above.
    const isVerified = access.subject !== undefined;
    // If the certificate exists, the operator can still verify an unknown subject with `whoami`, as a note advises. Without
    // `tls = true`, mesosc has no copy of the certificates, so a missing file proves nothing.
    if (hasIssuedCertificates && !isVerified && !tryTo(() => readPem(realDisk.text(chain)).certificates.length))
      throw new UsageError(
        `the subject of client ${client.name} is unknown, and if it isn't the superuser's, ACLs lock out the operators`,
        "install its certificate with `mesosc certs --accept FILE`, or restore its .crt file",
      );
    const flags = client.product?.interactive === true ? `--for ${client.name} --tls` : "--for zkcli --tls";
    // An `interactive` client, such as zkCli.sh, is an operator's. Any other client is only suggested if its subject is verified.
    if (client.product?.interactive === true || isVerified) return { flags, isVerified };
  }
  // mesosc's CA also issues the certificates of the nodes and the health checks.
  if (hasIssuedCertificates && issuer === "mesosc" && !/,OU=(?:node|mesosc),/.test(subject))
    throw new UsageError(
      `no declared client has the superuser's subject ${escapeControls(subject)}, ${lockout}`,
      superuserAdvice(operatorAccess, cluster),
    );
  return { flags: "--for zkcli --tls", isVerified: false };
}

interface Holder {
  /** For `client-config`. */
  readonly flags: string;
  readonly isVerified: boolean;
}

/** The identities that every server exempts from ACLs, and with which an operator can authenticate. */
function superusersOf({
  original: { members, servers },
  login,
  users,
  needsCertificate,
}: ClientAccess): readonly string[] {
  const common = (option: string): string | undefined => {
    const values = new Set(members.map(({ settings }) => settings.get(option)?.text));
    return values.size === 1 ? [...values][0] : undefined;
  };
  const found: string[] = [];
  const user = common("superUser");
  // Without `users`, the valid names are unknown, so any superuser is assumed to exist.
  if (user !== undefined && login !== undefined && (users.length === 0 || users.includes(user)))
    found.push(`sasl:${user}`);
  const subject = common(x509SuperuserOption);
  const hasTls = servers.some((server) => findClientEndpoint(server, true) !== undefined);
  if (subject !== undefined && hasTls && needsCertificate === true) found.push(`x509:${subject}`);
  if (common("DigestAuthenticationProvider.superDigest") !== undefined) found.push("addauth digest USER:PASSWORD");
  return found;
}

function superuserAdvice(
  { login, users, original, hasIssuedCertificates }: ClientAccess,
  { certificates }: CheckedCluster,
): string {
  if (users.length > 0) return "add `admin` to `users`, set `superUser = admin`, and roll out that change first";
  if (login !== undefined) return "set `superUser` to an operator's SASL name, and roll out that change first";
  const setting =
    hasIssuedCertificates && certificates.issuer === "mesosc"
      ? '`X509AuthenticationProvider.superUser = "CN=admin"`'
      : "`X509AuthenticationProvider.superUser` to the whole subject of its certificate, as `whoami` in zkCli.sh prints it";
  return `declare \`client zkcli as admin { zk = ${original.name}/  tls = true }\`, set ${setting}, and roll out that change first`;
}
