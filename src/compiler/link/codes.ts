// The diagnostics about names, settings, nodes and roles that cannot be resolved.
import type { Help } from "../diagnostics/advice.ts";
import { declare, declareError, fromWords, type Severity, type Words } from "../diagnostics/code.ts";
import { agentWith } from "../diagnostics/examples.ts";
import type { ExistingFiles } from "../text/existing-files.ts";
import { didYouMean, formatList, pluralize } from "../diagnostics/wording.ts";
import { maxNodes } from "../../support/limits.ts";

/** ZooKeeper ignores an option that its version lacks, and so does Mesos if the option is a variable. */
function unlessIgnored(files: ExistingFiles, option: string): Severity {
  return files.toleratesUnknown(option) ? "warning" : "error";
}

export const addressCount = declareError<{
  readonly pattern: string;
  readonly nodes: number;
  readonly addresses: number;
  /** The corrected pattern, if the names or addresses look like a range without brackets. */
  readonly range?: string | undefined;
  /** The range of addresses, resized to the number of nodes. */
  readonly resized?: string | undefined;
  /** Whether the addresses are a list in a JSON file. */
  readonly isFromJson?: boolean;
}>({
  code: "address-count",
  title: "mismatch between address count and node count",
  why: `Addresses are assigned to nodes in order. If there is one too many or too few, every node after the gap gets its neighbor's address: masters fail to bind to an address of a different host, and agents register under the wrong name.`,
  bad: `
node m[1..3] at 10.0.0.[1..4]
                ^^^^^^^^^^^^^ 4 addresses for 3 nodes`,
  good: ["1..4", "1..3"],
  message: ({ pattern, nodes, addresses }) =>
    `\`${pattern}\` declares ${pluralize(nodes, "node")}, but there ${addresses === 1 ? "is" : "are"} ${countAddresses(addresses)}`,
  label: ({ nodes, addresses }) => `${countAddresses(addresses)} for ${pluralize(nodes, "node")}`,
  help: ({ range, resized, nodes, addresses, isFromJson }) => {
    if (isFromJson === true && addresses < nodes)
      return "restore the missing address; to remove its node, leave that name out of the pattern, as in `zk[1,3]`, because nodes take the addresses in order";
    if (isFromJson === true)
      return "extend the pattern, and check that the existing nodes keep their positions in the list";
    if (range !== undefined) return `write ranges in brackets: \`${range}\``;
    return resized && `a range includes both ends: \`${resized}\` has ${countAddresses(nodes)}`;
  },
});

function countAddresses(count: number): string {
  return pluralize(count, "address", "addresses");
}

export const addressUnmapped = declareError({
  code: "address-unmapped",
  title: "node without an address in a map",
  why: `If the value after \`at\` is a map, each node takes the entry with its name. A missing entry usually means that the host was destroyed or renamed. mesosc doesn't remove the node on its own, because that would stop its services and change the size of a quorum.

After \`from\`, each entry needs an address too. Terraform writes \`null\` for an address that it doesn't know yet.`,
  bad: `
let addresses = { m1: 10.0.0.1, m3: 10.0.0.3 }
node m[1..3] at $addresses
                ^^^^^^^^^^ no address for m2`,
  good: ["m3:", "m2: 10.0.0.2, m3:"],
  ...fromWords,
});

export const amendInvalid = declareError({
  code: "amend-invalid",
  title: "invalid `amend` or `drop`",
  why: `\`amend\` and \`drop\` change a declaration of an included file. If that declaration or setting is renamed or removed, the change no longer applies. Ignoring it would give this cluster the values that the change was meant to replace.`,
  bad: {
    "cluster.mesos": `
include "common.mesos"
cluster staging
node zk[1..3] at 10.1.0.[1..3]
amend ensemble mian { tickTime = 3000 }
               ^^^^ did you mean \`main\`?`,
    "common.mesos": `
ensemble main on zk*`,
  },
  good: ["mian", "main"],
  complete: true,
  ...fromWords,
});

export const authenticationInvalid = declareError({
  code: "authentication-invalid",
  title: "incomplete or conflicting authentication settings",
  why: `A ZooKeeper server has one SASL mechanism for its clients, and one for the other servers. Each is either passwords or Kerberos. To combine \`kerberos\` with \`users\`, set \`clients = false\` in \`kerberos\`. To combine it with \`peer_users\`, set \`peers = false\`.

mesosc generates one JAAS file from these three sections, so they can't be combined with a JAAS file of your own.`,
  complete: true,
  bad: `
cluster c { os = debian12 }
node zk[1..3] at zk[1..3].example.com
ensemble main on zk* {
  user = zookeeper
  peer_users { quorum = secret("env:QUORUM_PASSWORD") }
  kerberos {
  ^^^^^^^^ conflicts with \`peer_users\`
    principal = "zookeeper/_HOST@EXAMPLE.COM"
    keytab    = "/etc/zookeeper/zookeeper.keytab"
  }
}`,
  good: ['.keytab"', '.keytab"\n    peers     = false'],
  context: { environment: { QUORUM_PASSWORD: "s3cr3t" } },
  ...fromWords,
});

export const backupInvalid = declareError({
  code: "backup-invalid",
  title: "invalid backup settings",
  why: `\`backup\` requires \`to\`, the directory for the archives. It has no default, because only you know which disk will survive the loss of the data.

Backups run at fixed times of the day, from a systemd timer or from cron. \`every\` must therefore divide an hour (such as 15m) or a day (such as 6h), or be 1d or 7d. With 45m, for example, cron would run at :00 and :45, so every second interval would be 15 minutes.`,
  bad: `
ensemble main on m[1..3] { backup { to = "/backup/zookeeper"  every = 45m } }
                                                                      ^^^ doesn't divide an hour`,
  good: ["45m", "30m"],
  ...fromWords,
});

export const certificatesInvalid = declareError({
  code: "certificates-invalid",
  title: "invalid certificate settings or files",
  why: `\`mesosc certs\` renews a certificate when less than \`renew_before\` of its \`validity\` remains. Unless \`renew_before\` is the shorter of the two, every run would replace all certificates, and every rollout would restart the servers.

mesosc copies \`ca.pem\` and the nodes' files to the hosts unchanged, and \`ca.pem\` is also committed. So \`ca.pem\` must not contain a private key, and a node's file must contain only the node's own. Some tools export a CA's certificate together with its key.

Git ignores the files with keys, so a renewal in a different checkout updates only the .crt files here. Compiling would then deploy the replaced keys again.`,
  bad: `
cluster c { certificates { validity = 30d  renew_before = 60d } }
                                                          ^^^ new certificates would be due at once`,
  good: ["60d", "10d"],
  complete: true,
  ...fromWords,
});

export const clientIncomplete = declareError({
  code: "client-incomplete",
  title: "incomplete client",
  why: `A known product, such as Kafka, uses the only ensemble by default. Any other client must specify what it connects to: \`zk\` for a ZooKeeper session, or \`uses\` for the ports of roles. Otherwise, mesosc would check nothing for the client, and the firewall would block it.`,
  bad: `
client billing at 10.32.0.7
^^^^^^^^^^^^^^ requires \`zk\` or \`uses\``,
  good: ["10.32.0.7", "10.32.0.7 { zk = main/billing }"],
  ...fromWords,
});

export const commentInValue = declare<{ readonly marker: string; readonly help?: string }>({
  code: "comment-in-value",
  severity: "warning",
  title: "comment marker in an unquoted value",
  why: `Outside quotes and URLs, \`#\`, \`//\` and \`/*\` start a comment, even in the middle of a word. The rest of a path, a password or a glob is then ignored, and the shorter value is deployed. If you have already deployed it, review the plan after you add the quotes: a different data directory moves the data.`,
  bad: `
ensemble main on m[1..3] {
  dataDir = /mnt/ssd//zookeeper
            ^^^^^^^^^^^^^^^^^^^ ignored from \`//\` on
}`,
  good: ["/mnt/ssd//zookeeper", '"/mnt/ssd//zookeeper"'],
  message: ({ marker }) => `\`${marker}\` starts a comment, which cuts this value short`,
  label: ({ marker }) => `ignored from \`${marker}\` on`,
  help: ({ help }) => help ?? "put the whole value in quotes; if the rest is a comment, add a space before it",
});

export const conflictMarker = declare<{ readonly place: string; readonly line: number }>({
  code: "conflict-marker",
  severity: "error",
  title: "unresolved merge conflict",
  why: `If Git can't merge two changes, it writes both into the file, between lines of \`<<<<<<<\`, \`=======\` and \`>>>>>>>\`. mesosc would copy these lines to the nodes, where the daemon would read them as part of a password or of its configuration.`,
  bad: `
masters on m[1..3] { whitelist = file("merged.txt") }
                                 ^^^^^^^^^^^^^^^^^^ conflict on line 1`,
  good: ["merged.txt", "hosts.txt"],
  context: {
    otherFiles: { "merged.txt": "<<<<<<< HEAD\ns1\n=======\ns2\n>>>>>>> main\n", "hosts.txt": "s1.example.com\n" },
  },
  message: ({ place }) => `${place} contains Git conflict markers`,
  label: ({ line }) => `conflict on line ${line}`,
  help: () => "resolve the merge conflict: keep one side, and remove the marker lines",
});

export const duplicateName = declareError({
  code: "duplicate-name",
  title: "duplicate name",
  why: `Names must be unique. Two nodes with the same name would share a directory, and the second would overwrite the first. Two frameworks with the same name would share their state in ZooKeeper and elect a single leader. Node names are also host names, which are not case-sensitive.`,
  bad: `
node m[1..3] at 10.0.0.[1..3]
node m3      at 10.0.0.4
     ^^ already declared`,
  good: "node m[1..3] at 10.0.0.[1..3]",
  ...fromWords,
});

export const duplicateSetting = declareError({
  code: "duplicate-setting",
  existingFiles: { example: { "zoo.cfg": "dataDir=/data\nclientPort=2181\ntickTime=2000\ntickTime=3000" } },
  title: "duplicate setting",
  why: `If a setting appears twice at the same level, it is ambiguous which value takes precedence. Daemons can be just as strict: a Mesos daemon does not start with a duplicate flag. A more specific block can override a setting, but two blocks at the same level cannot set it for the same node.`,
  bad: `
masters on m[1..3] {
  offer_timeout = 30s
  offer_timeout = 1min
  ^^^^^^^^^^^^^ duplicate
}`,
  good: ["offer_timeout = 1min", "on m3 { offer_timeout = 1min }"],
  ...fromWords,
});

export const emptySelector = declareError({
  code: "empty-selector",
  title: "role without nodes",
  why: `A role without nodes does not run, so the cluster would lack a service that the cluster file declares. Usually, a pattern is misspelled, or the nodes were renamed or relabeled and the selector was not updated. A \`node\` declaration must match an entry of its data too, and an \`on\` block can name only nodes of its role.`,
  bad: `
agents on agent*
          ^^^^^^ no matching node`,
  good: ["agent*", "a*"],
  ...fromWords,
});

export const ensembleExternal = declareError({
  code: "ensemble-external",
  title: "settings for an external ensemble",
  why: `\`servers\` declares an ensemble that is managed elsewhere. mesosc generates ZooKeeper URLs that point to it, but no files for it. Nodes and ZooKeeper settings in the same declaration would have no effect on the running servers.`,
  bad: `
ensemble shared { servers = ["zk1:2181", "zk2:2181", "zk3:2181"]  tickTime = 2000 }
                                                                  ^^^^^^^^ no effect`,
  good: ["  tickTime = 2000", ""],
  ...fromWords,
});

export const ensembleMissing = declareError({
  code: "ensemble-missing",
  affects: "options",
  title: "missing ZooKeeper ensemble",
  why: `Masters use ZooKeeper to elect a leader, and agents and frameworks use it to find that leader. A master without a ZooKeeper URL still starts, but elects itself leader. Three such masters form three separate clusters without reporting an error.`,
  bad: `
cluster c
node m[1..3] at 10.0.0.[1..3]
masters on m[1..3]
^^^^^^^ no ensemble`,
  good: ["masters", "ensemble main on m[1..3]\nmasters"],
  complete: true,
  ...fromWords,
});

export const fileMissing = declareError({
  code: "file-missing",
  title: "file not found",
  why: `\`file("PATH")\` copies the contents of a local file to the nodes. Without that file, the daemon would read an empty configuration file. \`json("PATH")\` reads a value from a local file.`,
  bad: `
masters on m[1..3] { whitelist = file("/root/hosts.txt") }
                                 ^^^^^^^^^^^^^^^^^^^^^^^ cannot be read`,
  good: ["/root/hosts.txt", "hosts.txt"],
  context: { otherFiles: { "hosts.txt": "s1.example.com\n" } },
  ...fromWords,
});

export const includeCycle = declareError({
  code: "include-cycle",
  title: "circular include",
  why: `Each file is read once, starting from the main file. A circular include is usually a wrong path that points back to a file that is already included.`,
  bad: {
    "cluster.mesos": `
cluster c
include "nodes.mesos"
ensemble main on m[1..3]
masters on m[1..3]`,
    "nodes.mesos": `
node m[1..3] at 10.0.0.[1..3]
include "cluster.mesos"
        ^^^^^^^^^^^^^^^ includes cluster.mesos again`,
  },
  good: ['\ninclude "cluster.mesos"', ""],
  complete: true,
  ...fromWords,
});

export const includeInvalid = declareError({
  code: "include-invalid",
  title: "included file that is not a cluster file",
  why: `\`include\` reads declarations in the language of cluster files. It can't read an Ansible inventory, Terraform's output or other data. To take addresses from such a source, convert it to JSON, and read that with \`json("PATH")\`.`,
  bad: {
    "cluster.mesos": `
cluster c
include "hosts.ini"
        ^^^^^^^^^^^ not a cluster file
ensemble main on m[1..3]
masters on m[1..3]`,
    "hosts.ini": "[masters]\nm1 ansible_host=10.0.0.1\nm2 ansible_host=10.0.0.2\nm3 ansible_host=10.0.0.3",
  },
  good: ['include "hosts.ini"', 'node m[1..3] at json("hosts.json")'],
  context: { otherFiles: { "hosts.json": '{ "m1": "10.0.0.1", "m2": "10.0.0.2", "m3": "10.0.0.3" }\n' } },
  complete: true,
  ...fromWords,
});

export const includeNotFound = declareError({
  code: "include-not-found",
  title: "included file not found",
  why: `An include is a path or a glob pattern, relative to the file that contains it. A pattern that matches no files is also an error, because renaming a directory would otherwise silently remove its nodes from the cluster.`,
  bad: {
    "cluster.mesos": `
cluster c
include "racks/*.mesos"
        ^^^^^^^^^^^^^^^ not found
ensemble main on m[1..3]
masters on m[1..3]`,
    "nodes.mesos": "node m[1..3] at 10.0.0.[1..3]",
  },
  good: ["racks/*.mesos", "nodes.mesos"],
  complete: true,
  ...fromWords,
});

export const initUnsupported = declareError({
  code: "init-unsupported",
  title: "unsupported init system",
  why: `A host ignores service definitions for an init system that it does not run. The generated files would look correct, but no service would start after the next boot.`,
  bad: `
cluster c { os = debian12  init = upstart }
                                  ^^^^^^^ not supported on debian12`,
  good: ["upstart", "systemd"],
  ...fromWords,
});

export const interpolationMissing = declare({
  code: "interpolation-missing",
  severity: "warning",
  title: "reference without interpolation",
  why: `An unquoted word is a literal string, even if it contains a dot. With \`rack = node.rack\`, every agent advertises the same rack, named "node.rack", and frameworks can't spread their tasks across racks. Write \`"\${node.rack}"\` to use the node's value.

In a string, only \`\${NAME}\` is interpolated. The notations of other tools, such as \`$NAME\`, \`$(NAME)\` and \`{{ NAME }}\`, are deployed as they are.`,
  bad: `
agents on a* { attributes { host = node.name } }
                                   ^^^^^^^^^ did you mean \`"\${node.name}"\`?`,
  good: ["node.name", '"${node.name}"'],
  ...fromWords,
});

export const nullLiteral = declare<string>({
  code: "null-literal",
  severity: "warning",
  title: "null that is read as a string",
  why: `The language has no null value, so \`null\`, \`nil\` and \`None\` are ordinary words. A template or a script that prints one for a missing value gives the node that host name, or the service that user.`,
  bad: `
masters on m[1..3] { cluster = null }
                               ^^^^ the string "null"`,
  good: ["null", "prod"],
  message: (word) => `\`${word}\` is a literal string, because there is no null value`,
  label: (word) => `the string "${word}"`,
  help: (word) => `remove the setting to use its default; if you mean the literal string, write \`"${word}"\``,
});

export const invisibleCharacter = declare<{
  readonly place: string;
  readonly character: string;
  readonly help?: string;
}>({
  code: "invisible-character",
  severity: "warning",
  title: "invisible character in a file",
  why: `Text copied from a wiki page, a chat or a password manager can contain zero-width spaces, no-break spaces and other characters that are invisible or look like a space. Daemons treat them as part of the value, so a password that contains one is rejected for no visible reason.

mesosc ignores these characters in cluster files, but it copies secrets and other files to the nodes unchanged. It removes only a file's byte order mark, its Windows line endings, and the final newline of a secret. Spaces, tabs and empty lines around a secret remain part of it.`,
  bad: `
masters on m[1..3] { whitelist = file("pasted.txt") }
                                 ^^^^^^^^^^^^^^^^^^ contains U+200B`,
  good: ["pasted.txt", "hosts.txt"],
  context: { otherFiles: { "pasted.txt": "s1.example.com\u200b\n", "hosts.txt": "s1.example.com\n" } },
  message: ({ place }) => `${place} contains an invisible character`,
  label: ({ character }) => `contains ${character}`,
  help: ({ help }) => help ?? "retype the value instead of pasting it",
});

export const jsonInvalid = declareError({
  code: "json-invalid",
  title: "invalid JSON file or key",
  why: `\`json("PATH#/KEY")\` reads a value from a JSON file, such as the output of \`terraform output -json\`. If the file is incomplete or lacks the key, the value is unknown, and treating it as empty would remove addresses from the cluster.`,
  bad: `
node m[1..3] at json("hosts.json#/mastres")
                                  ^^^^^^^ did you mean \`masters\`?`,
  good: ["mastres", "masters"],
  context: {
    otherFiles: { "hosts.json": '{ "masters": { "m1": "10.0.0.1", "m2": "10.0.0.2", "m3": "10.0.0.3" } }\n' },
  },
  ...fromWords,
});

export const labelInconsistent = declare<Words>({
  code: "label-inconsistent",
  severity: "warning",
  title: "label values that differ only in case",
  why: `Labels are compared exactly. A selector such as \`gpu = true\` skips a node whose data says \`True\`, and servers in the racks \`r1\` and \`R1\` seem to survive the loss of one rack.`,
  complete: true,
  bad: `
cluster prod
node * from $hosts
ensemble main on pool = zk, zk3
let hosts = {
  zk1: { ip: 10.0.0.1, pool: zk },
  zk2: { ip: 10.0.0.2, pool: zk },
  zk3: { ip: 10.0.0.3, pool: ZK },
                             ^^ did you mean \`zk\`?
}`,
  good: ["pool: ZK", "pool: zk"],
  ...fromWords,
});

export const labelUnused = declare<Words>({
  code: "label-unused",
  severity: "warning",
  title: "unused node label",
  why: `Any setting in a node's block that mesosc doesn't define is a label. A label has an effect only if a value or a selector refers to it, as in \`"\${node.disk}"\` or \`on disk = ssd\`, or if it names a failure domain: \`rack\`, \`zone\`, \`datacenter\`, \`region\` or \`domain\`.

Options of a daemon belong in the block of its role. In a node's block they are ignored, so ZooKeeper would keep its data in the default directory, and \`observer = true\` would leave a server voting. With a different name for a failure domain, such as \`az\`, mesosc doesn't check whether a quorum survives the loss of that domain. Labels that only document a node, such as \`owner\` or \`site\`, aren't reported.`,
  bad: `
node m[1..3] at 10.0.0.[1..3] { az = a }
                                ^^ did you mean \`zone\`?`,
  good: ["az", "zone"],
  ...fromWords,
});

export const limitExceeded = declareError({
  code: "limit-exceeded",
  title: "limit exceeded",
  why: `The limits on the number of files and nodes are far above the size of the largest real clusters. Exceeding one usually indicates a typo in a range, or a bug in a script that generates the cluster file. mesosc stops at the limit, because continuing could take hours or exhaust memory.

In a shell script or a Compose file, the cause is usually a variable or a YAML alias that contains itself several times.`,
  bad: `
node m[1..3]   at 10.0.0.[1..3]
node s[1..100000]
     ^^^^^^^^^^^^ exceeds the limit`,
  good: `
node m[1..3]   at 10.0.0.[1..3]
node s[1..100] at 10.0.1.[1..100]
agents on s*`,
  ...fromWords,
});

export const lookAlikeCharacter = declare({
  code: "look-alike-character",
  severity: "warning",
  existingFiles: { example: agentWith("attributes", "rack:r\u20131") },
  title: "look-alike character in a string",
  why: `Input methods for Chinese and Japanese produce full-width punctuation, word processors replace hyphens and quotes, and some Cyrillic and Greek letters look like Latin ones. A daemon treats these as different characters, so it doesn't recognize the name, path or option. In the name of a JVM option, this is an error, because Java doesn't start.

mesosc reports only strings that are otherwise ASCII. Text in other scripts, and typographic dashes and quotes in a phrase, are accepted.`,
  bad: `
ensemble main on m[1..3] { dataDir = "/srv/zk\u2013data" }
                                             ^ write \`-\``,
  good: ["\u2013", "-"],
  ...fromWords,
});

export const mastersMissing = declareError({
  code: "masters-missing",
  affects: "options",
  title: "cluster without masters",
  why: `Agents and frameworks register with the leading master. If there is no master, an agent waits indefinitely without reporting an error, and a framework receives no offers.`,
  bad: `
cluster c
node m[1..3] at 10.0.0.[1..3]
node a[1..2] at 10.0.1.[1..2]
ensemble main on m[1..3]
agents on a[1..2]
^^^^^^ no masters`,
  good: ["agents", "masters on m[1..3]\nagents"],
  complete: true,
  ...fromWords,
});

export const missingCluster = declareError<null>({
  code: "missing-cluster",
  title: "missing cluster declaration",
  why: `The cluster's name is used in the manifest and for \`\${cluster.name}\`, and its block contains settings that all nodes share. A file without a cluster declaration is usually meant to be included by another file.`,
  bad: `
node m[1..3] at 10.0.0.[1..3]
^^^^ no \`cluster\` in this file
ensemble main on m[1..3]`,
  good: ["node", "cluster c { os = debian12 }\nnode"],
  complete: true,
  message: () => "missing `cluster` declaration",
  label: () => "no `cluster` in this file",
  help: () => "add `cluster NAME { os = … }`, or compile the file that includes this one",
});

export const myidMissing = declareError({
  code: "myid-missing",
  title: "server from data without an ID",
  why: `A ZooKeeper server must keep its ID. If a JSON file decides which nodes are servers, a position would change whenever a host appears or disappears, and servers that disagree about IDs can lose their quorum or elect two leaders.

In such an ensemble, a server's ID is therefore the number at the end of its name, from 1 to 255. A number that is part of an address, as in \`ip-10-0-0-3\`, doesn't count. Take the IDs from a label with \`ids = "\${node.zoo_id}"\`, or list them in \`ids\`. If the servers are running, use the IDs in their \`myid\` files.`,
  complete: true,
  bad: `
cluster prod
node * from json("hosts.json")
ensemble main on *
                 ^ no number from 1 to 255 at the end of the name`,
  good: ["main on *", "main on * { ids = { ash: 1, elm: 2, oak: 3 } }"],
  context: { otherFiles: { "hosts.json": '{ "ash": "10.0.0.1", "elm": "10.0.0.2", "oak": "10.0.0.3" }\n' } },
  ...fromWords,
});

export const myidRange = declare({
  code: "myid-range",
  severity: "warning",
  existingFiles: {
    // ZooKeeper starts with any 64-bit ID.
    severity: "warning",
    example: {
      "zoo.cfg":
        "dataDir=/data\nclientPort=2181\ninitLimit=10\nsyncLimit=5\nserver.1=a:2888:3888\nserver.2=b:2888:3888\nserver.300=c:2888:3888",
      myid: "300",
    },
  },
  title: "server ID out of range",
  why: `ZooKeeper's documentation specifies server IDs between 1 and 255, because a session ID contains only the low byte of the server ID. Ensembles with larger IDs work if the low bytes differ (\`myid-duplicate\`) and \`extendedTypesEnabled\` is off (\`setting-fatal\`).

Do not change the ID of a running server to fix this warning, because its peers would treat it as a different server. Allow the warning for existing ensembles, and start at 1 in new ones. A negative ID, or a default ID above 255, is an error that you can't allow.`,
  bad: `
ensemble main on m[1..3] { ids = { m3: 1023 } }
                                       ^^^^ should be between 1 and 255`,
  good: ["1023", "23"],
  ...fromWords,
});

export const myidUnknown = declareError({
  code: "myid-unknown",
  title: "server ID for a non-member",
  why: `Each entry in \`ids\` must name a member of the ensemble. Any other entry has no effect, and the intended member keeps the ID derived from its position in the selector. After the next restart, that ID may not match its \`myid\` file, or two members may use the same ID.`,
  bad: `
ensemble main on m[1..3] { ids = { m1: 1, m4: 9 } }
                                          ^^ not a member`,
  good: ["m4", "m3"],
  ...fromWords,
});

export const nameMalformed = declareError({
  code: "name-malformed",
  title: "invalid name",
  why: `Names are used for directories, services and parts of paths. A node called \`../etc\` would be written outside the output directory. Names can therefore contain only letters, digits, \`.\`, \`-\` and \`_\`, and must start and end with a letter, digit or \`_\`.`,
  bad: `
node m[1..3] at 10.0.0.[1..3]
node ../../etc/passwd at 10.0.0.9
     ^^^^^^^^^^^^^^^^ must not contain \`/\``,
  good: "node m[1..3] at 10.0.0.[1..3]",
  ...fromWords,
});

export const networkMalformed = declareError({
  code: "network-malformed",
  title: "invalid network",
  why: `A network consists of its first address and a prefix length, such as 10.30.0.0/24. An address like 10.30.0.5/24, as \`ip address\` prints it, could mean one host or 256. mesosc doesn't guess, because the network determines which hosts the firewall admits.`,
  bad: `
client kafka at 10.30.0.5/24
                ^^^^^^^^^^^^ not the network's first address`,
  good: ["10.30.0.5/24", "10.30.0.0/24"],
  ...fromWords,
});

export const optionDeprecated = declare({
  code: "option-deprecated",
  severity: "warning",
  existingFiles: {
    example: {
      "compose.yaml":
        "services:\n  m:\n    image: mesosphere/mesos-master:1.7.1\n    command: --work_dir=/data --roles=web",
    },
  },
  title: "deprecated option",
  why: `The selected version still accepts the option, but a later version may remove it and then fail to start. If only the name is deprecated, mesosc always writes the name that the version prefers, regardless of which one you use: \`slave_ping_timeout\` and \`agent_ping_timeout\` are the same setting.`,
  bad: `
cluster c { versions { mesos = 1.11.0 } }
masters on m[1..3] { slave_ping_timeout = 20s }
                     ^^^^^^^^^^^^^^^^^^ use \`agent_ping_timeout\``,
  good: ["slave_ping_timeout", "agent_ping_timeout"],
  ...fromWords,
});

export const optionRemoved = declareError({
  code: "option-removed",
  existingFiles: {
    severity: unlessIgnored,
    example: {
      "compose.yaml":
        "services:\n  a:\n    image: mesosphere/mesos-slave:1.7.1\n    command: --master=m:5050 --checkpoint=true",
    },
  },
  title: "removed option",
  why: `A daemon rejects a removed option like any other unknown option, so a service that ran for years can fail to start after an upgrade. To see what an upgrade would break, run \`mesosc check --as marathon=1.5.0 cluster.mesos\` first.`,
  bad: `
cluster c { os = centos7  versions { marathon = 1.5.0 } }
framework marathon on m[1..2] { max_tasks_per_offer = 5 }
                                ^^^^^^^^^^^^^^^^^^^ use \`max_instances_per_offer\``,
  good: ["max_tasks_per_offer", "max_instances_per_offer"],
  ...fromWords,
});

export const optionTooNew = declareError({
  code: "option-too-new",
  existingFiles: {
    severity: unlessIgnored,
    example: {
      "compose.yaml":
        "services:\n  m:\n    image: mesosphere/mesos-master:0.28.2\n    command: --work_dir=/data --authenticate_http_readonly=false",
    },
  },
  title: "option that requires a newer version",
  why: `A daemon rejects options that were added in a later version. It prints its usage and exits, and the init system restarts it in a loop. Online documentation usually describes the latest version and rarely states when an option was added.

Some options were also backported to patch versions of older branches. For example, an option can exist in 1.4.3 and 1.5.2 but not in 1.5.0, so an upgrade can make an option unavailable.`,
  bad: `
cluster c { versions { mesos = 0.23.0 } }
masters on m[1..3] { max_completed_frameworks = 10 }
                     ^^^^^^^^^^^^^^^^^^^^^^^^ available since 0.24.2`,
  good: ["0.23.0", "0.24.2"],
  ...fromWords,
});

export const optionUnknown = declareError({
  code: "option-unknown",
  title: "unknown option",
  why: `Most daemons reject unknown options. mesos-master prints "Failed to load unknown flag" and its usage, and the init system restarts it in a loop. ZooKeeper accepts an unknown key and turns it into a Java system property, so the setting you meant silently keeps its default.`,
  bad: `
masters on m[1..3] { registri = replicated_log }
                     ^^^^^^^^ did you mean \`registry\`?`,
  good: ["registri", "registry"],
  ...fromWords,
});

export const osUnknown = declareError({
  code: "os-unknown",
  title: "unknown operating system",
  why: `The operating system determines the init system and its version, and therefore what a service definition can contain. Upstart on Enterprise Linux 6 does not support \`setuid\`, and an old systemd rejects units written for a new one. If mesosc guessed, services might not start at boot.`,
  bad: `
cluster c { os = debain12 }
                 ^^^^^^^^ did you mean \`debian12\`?`,
  good: ["debain12", "debian12"],
  ...fromWords,
});

export const packagingUnsupported = declareError({
  code: "packaging-unsupported",
  title: "unsupported packaging for this version or OS",
  why: `Each packaging reads its configuration from different files, which can also change between versions. If mesosc generated files for a packaging that does not exist, the installed daemon would ignore them and start with its defaults.`,
  bad: `
cluster c { versions { mesos = 0.23.0 } }
masters on m[1..3] { packaging = apache }
                                 ^^^^^^ not available for 0.23.0`,
  good: ["apache", "mesosphere"],
  ...fromWords,
});

const faults = {
  unclosed: { problem: "has an unclosed `[`", label: "missing `]`" },
  unopened: { problem: "has an unmatched `]`", label: "missing `[`" },
  nested: { problem: "has nested brackets", label: "brackets cannot be nested" },
  "empty-brackets": { problem: "has empty brackets", label: "empty" },
  "empty-item": { problem: "has an extra comma", label: "missing item" },
  item: { problem: "must have a range or a list in its brackets", label: "expected 1..3 or a,b,c" },
  dash: { problem: "uses `-` instead of `..` for a range", label: "use `..`" },
  colon: { problem: "uses `:` for a range, as Ansible does", label: "use `..`" },
  braces: { problem: "uses the shell's braces", label: "use square brackets" },
  letters: { problem: "has a range of letters", label: "list each letter, separated by commas" },
  descending: { problem: "has a reversed range", label: "start must not be greater than end" },
  padding: {
    problem: "has a zero-padded range whose ends differ in length",
    label: "use the same number of digits for both",
  },
  "too-large": { problem: "has a number that is too large", label: "at most 15 digits" },
  "too-many": { problem: `expands to more than ${maxNodes} names`, label: "too many" },
};

export type PatternFault = keyof typeof faults;

export const patternMalformed = declareError<{
  readonly pattern: string;
  readonly fault: PatternFault;
  /** The correction of the invalid part. */
  readonly instead?: string | undefined;
}>({
  code: "pattern-malformed",
  title: "invalid pattern",
  why: `A pattern expands to an exact list of names: \`m[1..3]\` is m1, m2 and m3, \`m[01..10]\` pads the numbers with zeros, and \`rack[a,b]\` is a list. mesosc rejects ambiguous patterns, because addresses are assigned in the order of the expansion.`,
  bad: `
node m[3..1] at 10.0.0.[1..3]
       ^^^^ start must not be greater than end`,
  good: ["3..1", "1..3"],
  message: ({ pattern, fault }) => `\`${pattern}\` ${faults[fault].problem}`,
  label: ({ fault, instead }) =>
    fault === "colon" && instead !== undefined ? `write \`${instead}\`` : faults[fault].label,
  help: ({ fault }) =>
    fault === "dash" || fault === "colon" || fault === "braces"
      ? "write ranges as [1..3]"
      : fault === "letters"
        ? "ranges are only for numbers; write a list as [a,b,c]"
        : undefined,
});

export const patternLiteral = declare({
  code: "pattern-literal",
  severity: "warning",
  title: "pattern in a value",
  why: `Patterns are expanded only in node names, addresses and selectors. In a setting, every node gets the same text, brackets included. With \`rack = r[1..3]\`, all nodes are in one rack named "r[1..3]", which hides their real failure domains from mesosc and from frameworks.`,
  bad: `
node m[1..3] at 10.0.0.[1..3] { shelf = s[1..3] }
                                        ^^^^^^^ not expanded`,
  good: `
node m1 at 10.0.0.1 { shelf = s1 }
node m2 at 10.0.0.2 { shelf = s2 }
node m3 at 10.0.0.3 { shelf = s3 }`,
  ...fromWords,
});

export const prefixUnused = declare({
  code: "prefix-unused",
  severity: "warning",
  title: "prefix without a tarball",
  why: `\`prefix\` is the directory where a tarball was unpacked. Packages install their executables in fixed locations, and the generated service definitions use those locations, so the prefix is ignored.`,
  bad: `
masters on m[1..3] { prefix = "/opt/mesos" }
                     ^^^^^^ no effect`,
  good: ["prefix", "packaging = tarball  prefix"],
  ...fromWords,
});

export const productUnknown = declare({
  code: "product-unknown",
  severity: "warning",
  title: "unknown client product",
  why: `A client can have any name, but mesosc checks the requirements of known products only, and \`mesosc client-config\` prints only a connection string for the others. A misspelled product would silently lose both. To name a client of a known product, write \`client PRODUCT as NAME\`.`,
  bad: `
client kafak at 10.31.0.0/24 { zk = main/kafka }
       ^^^^^ did you mean \`kafka\`?`,
  good: ["kafak", "kafka"],
  ...fromWords,
});

export const referenceCycle = declareError<{ readonly what: "variable" | "group"; readonly path: readonly string[] }>({
  code: "reference-cycle",
  title: "circular reference",
  why: `\`let\` variables and groups can refer to each other in any order. If the references form a cycle, none of them can be resolved.`,
  bad: `
let A = $B
let B = $A
        ^^ refers back to \`A\``,
  good: `
let A = $B
let B = "/var/lib/mesos"
masters on m[1..3] { work_dir = $A }`,
  message: ({ what, path }) => `${what} \`${path[0] ?? ""}\` refers to itself: ${path.join(" → ")}`,
  label: ({ path }) => `refers back to \`${path[0] ?? ""}\``,
});

export const roleConflict = declareError<{ readonly nodes: readonly string[]; readonly role: string }>({
  code: "role-conflict",
  title: "duplicate service on a node",
  why: `A host can run several agents, but each needs its own service, files, directories and ports. mesosc names these after the role: the service of \`agents gpu\` is \`mesos-slave-gpu\` on a host that also runs other agents. Two declarations without a name would write the same files.

Usually, the intent is a single agent with different settings on some nodes. Put those settings in an \`on\` block.`,
  bad: `
agents on a[1..2]
agents on a2 { attributes { gpu = yes } }
          ^^ already selected by \`agents\``,
  good: `
agents on a[1..2] {
  on a2 { attributes { gpu = yes } }
}`,
  message: ({ nodes, role }) =>
    `${formatList(nodes)} would run the same service twice: two \`${role}\` declarations select ${nodes.length === 1 ? "it" : "them"}`,
  label: ({ role }) => `already selected by \`${role}\``,
  help: ({ role }) =>
    `use an \`on\` block for settings that differ; to run a second service, give it a name: \`${role} NAME on …\``,
});

export interface HardCodedSecret {
  readonly key: string;
  readonly advice?: "add braces" | "interpolate" | "remove" | "wrap" | undefined;
  /** The setting is public, and the value is too likely a password to be written there. The report makes this an error. */
  readonly isRejected?: boolean;
}

export const secretInSource = declare<HardCodedSecret>({
  code: "secret-in-source",
  severity: "warning",
  title: "hard-coded secret",
  why: `A cluster file ends up in repositories, reviews and backups, and so does every secret in it, for as long as the history exists. mesosc treats the password as a secret in everything that it generates, but it can't protect your cluster file or your shell's history. After you have replaced it with \`secret(…)\`, change the password.

This is an error in a setting that is public, such as an agent's attribute, because mesosc can't protect a password there.`,
  bad: `
masters on m[1..3] { credentials = [{ principal: "p", secret: "s3cr3t" }] }
                                                              ^^^^^^^^ visible to anyone who can read this file`,
  good: ['"s3cr3t"', 'secret("env:P_SECRET")'],
  context: { environment: { P_SECRET: "s3cr3t" } },
  message: ({ key }) => `\`${key}\` contains a hard-coded secret`,
  label: () => "visible to anyone who can read this file",
  help: adviceOnSecret,
});

export const secretSuspected = declare<HardCodedSecret>({
  code: "secret-suspected",
  severity: "information",
  rank: "security",
  title: "possibly hard-coded secret",
  why: `The name or the flag before this value suggests a password or a token, but the value could also be harmless. mesosc treats it as a secret. If it is one, it is still in your repository. Replace it with \`secret(…)\`, and then change it.

A public setting, such as an agent's attribute, can't contain a secret. There, this is an error if the value has both letters and digits. Any other value stays readable.`,
  bad: `
masters on m[1..3] { environment { API_TOKEN = "c0ffee42" } }
                                               ^^^^^^^^^^ treated as a secret`,
  good: ['"c0ffee42"', 'secret("env:API_TOKEN")'],
  context: { environment: { API_TOKEN: "c0ffee42" } },
  message: ({ key }) => `\`${key}\` may contain a hard-coded secret`,
  label: ({ advice }) => (advice === "remove" ? "readable on the hosts" : "treated as a secret"),
  help(data) {
    const help = `if it is a secret, ${adviceOnSecret(data)}`;
    const allow = "otherwise, add `# mesosc: allow secret-suspected`, followed by your reason";
    return data.isRejected === true ? `${help}; ${allow}` : help;
  },
});

function adviceOnSecret({ key, advice }: HardCodedSecret): string {
  if (advice === "remove") return `remove the password: \`${key}\` is public, and can't contain a secret`;
  if (advice === "wrap")
    return 'the value looks like a reference, but is itself the password; to read a variable, write `secret("env:NAME")`';
  if (advice === "add braces")
    return '`$NAME` inside quotes is itself the password; declare `let NAME = secret("env:NAME")`, and write `${NAME}`';
  if (advice === "interpolate")
    return 'declare `let password = secret("env:NAME")`, and write `${password}` in its place, inside quotes';
  return 'read it from the environment or a file: `secret("env:NAME")` or `secret("file:PATH")`';
}

export const secretMissing = declareError({
  code: "secret-missing",
  title: "missing secret",
  why: `mesosc reads secrets from the environment or from files when it generates the output, so that they stay out of the cluster file. A missing secret would become an empty credential. Masters reject empty credentials, and a framework may leave its API unprotected.

Commands that write or deploy the generated files require all secrets. \`status\` requires those that it uses to authenticate. The other commands and the editor work without secrets, unless mesosc.json sets \`"severities": { "secret-missing": "error" }\`.`,
  bad: `
masters on m[1..3] {
  credentials = [{ principal: "p", secret: secret("env:P_SECRTE") }]
                                           ^^^^^^^^^^^^^^^^^^^^^^ not set or empty
}`,
  good: ["P_SECRTE", "P_SECRET"],
  context: { environment: { P_SECRET: "s3cr3t" } },
  ...fromWords,
});

export const sectionReplaced = declare({
  code: "section-replaced",
  severity: "warning",
  title: "override that drops the entries of a section",
  why: `Two sections, such as \`resources { … }\` in a role and in its \`on\` block, are merged entry by entry. If either is written as a setting, \`resources = "…"\`, the inner one replaces the outer one as a whole. An agent that loses its \`mem\` this way offers almost all of the host's memory to tasks.`,
  bad: `
agents on a* {
  resources { cpus = 8  mem = 30GB }
  on a1 { resources = "cpus:4" }
          ^^^^^^^^^ drops \`mem\`
}`,
  good: ['= "cpus:4"', "{ cpus = 4 }"],
  ...fromWords,
});

export const stringBlankLine = declare<null>({
  code: "string-blank-line",
  severity: "warning",
  title: "whitespace after the opening quotes of a multi-line string",
  why: `mesosc removes the line break after the opening \`"""\` only if it follows the quotes directly. Otherwise, the whitespace becomes the first line of the value. An editor that trims trailing whitespace would then change the deployed files without a visible change to the cluster file.`,
  bad: `
node m[1..3] at 10.0.0.[1..3] {
  note = """\u0020
         ^^^^ followed by whitespace
    Managed by mesosc.
    """
}`,
  good: ['""" \n', '"""\n'],
  message: () => 'the whitespace after `"""` adds a blank line at the start of the string',
  label: () => "followed by whitespace",
  help: () => "remove the whitespace; to start with an empty line, add one below",
});

export const selectorUnmatched = declare<Words>({
  code: "selector-unmatched",
  severity: "warning",
  title: "part of a selector that matches no nodes",
  why: `A term that matches no node has no effect. It may be misspelled, or its hosts may have left. Allow the warning if they can return. The settings of an \`on\` block are checked only while it has nodes.

After \`except\` and \`drop node\`, a term is reported only if a similar name or value exists.`,
  bad: `
agents on a[1..2], agent*
                   ^^^^^^ no matching node`,
  good: [", agent*", ""],
  ...fromWords,
});

export const selectorAmbiguous = declare<Words>({
  code: "selector-ambiguous",
  severity: "warning",
  title: "comma that may be meant as a second condition",
  why: `A comma in a selector adds nodes, so \`role = agent, rack = a\` selects every agent and every node in rack a. In Kubernetes, the same text selects only the nodes that have both labels.

To configure the nodes that match both terms, put one \`on\` block inside the other, or inside the role. To select the nodes that match either, declare a group for one of the terms.`,
  bad: `
node m[1..3] at 10.0.0.[1..3] { rack = a }
node a[1..2] at 10.0.1.[1..2] { rack = a  role = agent }
agents on role = agent, rack = a
                        ^^^^^^^^ adds nodes`,
  good: ["agent, rack = a", "agent { on rack = a { gc_delay = 3d } }"],
  ...fromWords,
});

export const settingMisplaced = declare<Words>({
  code: "setting-misplaced",
  severity: "information",
  title: "setting in a block that accepts any key",
  why: `A node's block, and the sections \`attributes\`, \`resources\`, \`environment\` and \`users\`, accept names of your choice. A setting that is written there by mistake becomes a label, an attribute, a resource, a variable or a user, and the daemon keeps its default. For example, the label \`cpus\` doesn't limit what an agent offers.

The name may be intentional, so this message is only a notice. It isn't shown if the real setting has the same value, or if a value refers to the label.`,
  bad: `
agents on m[1..3] { attributes { work_dir = "/data/mesos" } }
                                 ^^^^^^^^ a setting of agents
masters on m[1..3] { work_dir = "/data/master" }`,
  good: ['attributes { work_dir = "/data/mesos" }', 'work_dir = "/data/mesos"'],
  ...fromWords,
});

export const settingOverridden = declare<Words>({
  code: "setting-overridden",
  severity: "warning",
  title: "setting that is overridden for every service",
  why: `A version in a role's block takes precedence over one in a node's block, which takes precedence over the cluster block. If every service has an inner value, the outer one has no effect: after you raise it to install a security fix, the hosts keep running the old version.

The same order applies to \`packaging\`, \`init\`, \`user\` and \`prefix\`. For these settings, and for a version that node blocks or \`on\` blocks override, as in a staged upgrade, the message is only a notice. It isn't shown if the values are equal, or if they are in different files.`,
  bad: `
cluster c { versions { zookeeper = 3.8.7 } }
                       ^^^^^^^^^ no service uses this value
ensemble main on m[1..3] { packaging = tarball  version = 3.9.7 }`,
  good: ["  version = 3.9.7", ""],
  ...fromWords,
});

export const unknownDeclaration = declareError<{
  readonly keyword: string;
  readonly nearest: string | undefined;
  readonly known: readonly string[];
  /** Where the keyword belongs, if it is that of a section. */
  readonly advice?: string | undefined;
}>({
  code: "unknown-declaration",
  title: "unknown declaration",
  why: `Each declaration starts with a keyword. Silently ignoring an unknown one could drop hosts from the cluster: a misspelled \`agents\` block would produce a cluster with masters and no agents.`,
  bad: `
master on m[1..3]
^^^^^^ did you mean \`masters\`?`,
  good: ["master", "masters"],
  message: ({ keyword }) => `unknown declaration \`${keyword}\``,
  label: ({ nearest }) => didYouMean(nearest, "unknown declaration"),
  help: ({ known, advice }) => advice ?? `available declarations: ${known.join(", ")}`,
});

export const unknownName = declareError<{
  /** The kind of name: `node or group`, `variable`, `ensemble`, `framework`. */
  readonly what: string;
  /** The scope that lacks the name, such as `node m1`. Defaults to the cluster file. */
  readonly of?: string | undefined;
  readonly names: readonly string[];
  readonly nearest: string | undefined;
  readonly advice?: string | undefined;
}>({
  code: "unknown-name",
  title: "unknown name",
  why: `Names must be declared: nodes with \`node\`, \`$NAME\` with \`let\` or \`-D\`, and the first part of \`main/mesos\` with \`ensemble\`. Ignoring an unknown name could leave a host without configuration, or pass an empty value to a daemon.`,
  bad: `
node master[1..3] at 10.0.0.[1..3]
ensemble main on master[1..3]
masters on master[1..2], mester3
                         ^^^^^^^ did you mean \`master3\`?`,
  good: ["mester3", "master3"],
  message: ({ what, names, of }) => {
    const shown = names.slice(0, 5).map((name) => `\`${name}\``);
    const more = names.length > 5 ? ` and ${names.length - 5} more` : "";
    return of === undefined
      ? `unknown ${what} ${shown.join(", ")}${more}`
      : `${of} has no ${what} ${shown.join(", ")}${more}`;
  },
  label: ({ nearest }) => didYouMean(nearest, "not declared"),
  help: ({ advice }) => advice,
});

export const directiveReserved = declareError<Words>({
  code: "directive-reserved",
  title: "systemd directive that mesosc manages",
  why: `A \`service\` section accepts systemd directives such as \`MemoryMax\`, except those that mesosc generates or relies on. Some have a setting of their own, which works with every init system, and which checks and rollouts take into account. The others would bypass the guard that protects the data, or change how a rollout starts and stops the service.`,
  bad: `
masters on m[1..3] { service { LimitNOFILE = 65536 } }
                               ^^^^^^^^^^^ reserved`,
  good: ["LimitNOFILE", "open_files"],
  ...fromWords,
});

export const unknownSetting = declareError<{
  readonly key: string;
  /** The block that contains the key: `the cluster block`, `service`. */
  readonly place: string;
  readonly nearest: string | undefined;
  /** The fix, if there is a better one than the most similar name. */
  readonly advice?: Help | undefined;
  /** What the block accepts, for a key that belongs nowhere else. */
  readonly accepted?: string;
  /** Set if the key is known, but was written as a section. */
  readonly isSetting?: boolean;
}>({
  code: "unknown-setting",
  title: "unknown setting",
  why: `Each block accepts only the settings that its declaration uses. \`cluster\` and \`node\` take settings that all daemons share, a role takes the options of its daemon, and a section has its own keys. mesosc rejects unknown settings, because they would have no effect. If another block accepts the key, the message names that block.`,
  bad: `
cluster c { packging = mesosphere }
            ^^^^^^^^ did you mean \`packaging\`?`,
  good: ["packging", "packaging"],
  message: ({ key, place, isSetting = false }) =>
    isSetting ? `\`${key}\` is a setting, not a section` : `unknown setting \`${key}\` in ${place}`,
  label: ({ nearest, isSetting = false }) => (isSetting ? "takes a value" : didYouMean(nearest, "unknown setting")),
  help: ({ advice, accepted }) => advice ?? accepted,
});

/** `what` is the kind of declaration, such as `let` or `node`. */
export const unusedDeclaration = declare<Words & { readonly what: string }>({
  code: "unused-declaration",
  severity: "warning",
  title: "unused declaration",
  why: `An unused declaration is either a leftover or a sign that a selector matches the wrong nodes. mesosc generates no files for a node without a role, so its agent is missing from the cluster, and no host reports an error.

To keep a node declared without a role, such as a host that is being repaired, leave it out with \`except\`.`,
  bad: `
node m[1..3] at 10.0.0.[1..3]
node spare   at 10.0.0.9
     ^^^^^ no role`,
  good: `
node m[1..3] at 10.0.0.[1..3]
node spare   at 10.0.0.9
agents on spare`,
  ...fromWords,
});

export const versionNewer = declare<Words>({
  code: "version-newer",
  severity: "warning",
  title: "version newer than the data in mesosc",
  why: `mesosc has no data about this version, and assumes that it behaves like the newest known version of the same series, or else like the newest known version. Paths, image tags and plans use the version that you wrote.

The assumption usually holds for a patch release. mesosc can't report options that the new version removed, defaults that it changed, or upgrade steps that it requires. An unknown option is passed to the daemon as a string, with this warning, but an unknown value of a known option is still an error. Read the release notes.

For a newer operating system, mesosc assumes the init system, cgroups version and packages of the newest known version of the distribution. If its ZooKeeper package is newer, set that version in \`versions\`.`,
  bad: `
cluster c { versions { zookeeper = 3.8.40 } }
                                   ^^^^^^ treated like zookeeper 3.8.8
ensemble main on m[1..3] { packaging = tarball }`,
  good: ["3.8.40", "3.8.4"],
  ...fromWords,
});

/** `name` is the version in the cluster file, and `like` the known version whose data applies. */
export function treatedLike(name: string, like: string): Words {
  return {
    message: `${name} is newer than the data in this version of mesosc`,
    label: `treated like ${like}`,
    help: "check the number and read the release notes, or upgrade mesosc",
  };
}
