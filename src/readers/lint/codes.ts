// The diagnostics that only a daemon's own files can have, because a cluster file states these facts just once.
import { declare, fromWords, type Words } from "../../compiler/diagnostics/code.ts";

export const fileUnrecognized = declare<Words>({
  code: "file-unrecognized",
  severity: "error",
  allowable: false,
  isAboutFile: true,
  title: "file that mesosc can't check",
  why: `\`mesosc check\` recognizes a file by its content. It accepts a cluster file, ZooKeeper's configuration under any name, a Compose file, a Kubernetes manifest or a script that runs a supported image, and the option files of Mesos and its frameworks.

If the search of a directory finds something that it can't read, such as a broken link named \`prod.mesos\`, this is a warning, so \`--strict\` fails. The search reads a linked cluster file only if the target is named \`*.mesos\` too, because a commit could otherwise make an error quote any file. To check such a link, name it on the command line.`,
  bad: { "zoo.cfg": "Ask Jane for the real file." },
  good: ["Ask Jane for the real file.", "dataDir=/var/lib/zookeeper\nclientPort=2181"],
  complete: true,
  ...fromWords,
});

export const composeInvalid = declare<Words>({
  code: "compose-invalid",
  severity: "error",
  title: "service that Compose rejects",
  why: `Compose validates the whole project before it starts any container. mesosc reports the common mistakes in the services of ZooKeeper, Mesos and its frameworks: a colon in a list of variables, a misspelled or misplaced key, a value of the wrong type, an invalid port or variable reference, a repeated container name, and an undeclared volume, network or service. \`docker compose config\` validates everything else.

A missing declaration is only a warning if the project may run with another file, which can have that declaration.`,
  bad: {
    "compose.yaml": `
services:
  zk:
    image: zookeeper:3.9.4
    environment:
      - ZOO_AUTOPURGE_PURGEINTERVAL: 24
        ^^^^^^^^^^^^^^^^^^^^^^^^^^^ Compose rejects this, and starts no service`,
  },
  good: [": 24", "=24"],
  complete: true,
  ...fromWords,
});

export const textMisread = declare<Words>({
  code: "text-misread",
  severity: "error",
  title: "text that ZooKeeper reads differently than it looks",
  why: `ZooKeeper reads \`zoo.cfg\` and its dynamic file as Java properties in ISO-8859-1. A byte order mark, a non-breaking space or an invisible character becomes part of a key or a value, and a file in UTF-16 has no valid keys at all.

A backslash starts an escape sequence, so each backslash of a Windows path has to be doubled, or replaced with a slash. At the end of a line, it joins the next line to the value.

The diagnostic is an error if the server fails as a result, and otherwise a warning.`,
  bad: {
    "zoo.cfg": `
dataDir=C:\\users\\zk
          ^^ starts a Unicode escape
clientPort=2181
autopurge.purgeInterval=24`,
  },
  good: ["C:\\users\\zk", "C:/users/zk"],
  complete: true,
  ...fromWords,
});

export const myidWrong = declare<Words>({
  code: "myid-wrong",
  severity: "error",
  title: "missing or incorrect server ID",
  why: `A server of an ensemble finds its own \`server.N\` line by the number in the file \`myid\` in its data directory. Container images write that file from a variable. Without the file, or with a number that isn't in the list, the server exits at once. With the number of another host's line, it tries to listen on that host's address, and never joins the ensemble.

A standalone server takes its client port from the line with its ID too. The official image writes only \`server.1\` by default, so with any other ID, the server runs without a client port.`,
  bad: {
    myid: `
7
^ not in the server list`,
    "zoo.cfg": `
tickTime=2000
initLimit=10
syncLimit=5
dataDir=/var/lib/zookeeper
clientPort=2181
autopurge.purgeInterval=24
server.1=z1:2888:3888
server.2=z2:2888:3888
server.3=z3:2888:3888`,
  },
  good: ["7", "3"],
  complete: true,
  ...fromWords,
});

const settings = "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\nautopurge.purgeInterval=24";

export const serverListMismatch = declare<Words>({
  code: "server-list-mismatch",
  severity: "error",
  title: "servers with different server lists",
  why: `Each server counts votes by its own \`server.N\` lines. If the lists differ, the servers disagree about what a majority is, so two of them can lead at the same time and lose each other's writes. A server with a wrong address or port for a peer can't follow that peer, which goes unnoticed until the peer is elected.

A server's own line may have a different address, such as 0.0.0.0. A host name and an IP address aren't compared, because they may be the same host.

In a Compose file, a list must also match the services. A container with its own network can't reach another one at \`localhost\`, and a short name that the file doesn't declare usually doesn't resolve. Neither does the name of a service on a different network.

In Kubernetes, a pod of a StatefulSet has the name POD.SERVICE.NAMESPACE.svc.DOMAIN, where SERVICE is the headless Service in \`serviceName\`. The name resolves without its last parts, but not without the Service.`,
  bad: {
    "z2/zoo.cfg": `
${settings}
server.1=z1:2888:3888
server.2=z2:2888:3888
server.3=z4:2888:3888
         ^^^^^^^^^^^^ differs`,
    "z1/zoo.cfg": `
${settings}
server.1=z1:2888:3888
server.2=z2:2888:3888
server.3=z3:2888:3888`,
  },
  good: ["z4", "z3"],
  complete: true,
  ...fromWords,
});

const service = "services:\n  zk:\n    image: zookeeper:3.9\n    environment: { ZOO_AUTOPURGE_PURGEINTERVAL: 24 }";

export const dataNotPersisted = declare<Words>({
  code: "data-not-persisted",
  severity: "warning",
  title: "data that is lost with its container",
  why: `ZooKeeper needs both its snapshots, in \`dataDir\`, and its transaction log, in \`dataLogDir\`. With only the snapshots, a new container lacks all writes since the last one. With only the log, recent versions refuse to start.

Docker and containerd mount an anonymous volume at each \`VOLUME\` of an image, even inside a volume of yours. A new pod, or \`docker compose down\` followed by \`up\`, replaces that volume with an empty one. So mount the data directories themselves, and not their parent. A new volume starts empty too: if the server has already run, stop it and copy its files with \`docker cp\` first.

A single server without volumes isn't reported, and an ensemble without volumes in one Compose project gets only a notice. Both get a warning if a Kafka broker keeps its own data in a volume, because that broker refuses to start with an empty ZooKeeper.`,
  bad: {
    "compose.yaml": `
${service}
    volumes: [./data:/data]
                     ^^^^^ a new container loses all writes since the last snapshot`,
  },
  good: ["./data:/data", "./data:/data, ./log:/datalog"],
  complete: true,
  ...fromWords,
});

export const endpointUnavailable = declare<Words>({
  code: "endpoint-unavailable",
  severity: "warning",
  title: "published port or health check that misses the server",
  why: `Docker and Kubernetes forward a port whether or not anything listens on it, so the mistake shows only when a client's connection is closed. In \`2182:2181\`, the second number is the container's port, which must be one of the server's. If the client port is published too, a port without a recognizable purpose gets only a notice.

A health check with a wrong port fails even if the server is healthy, so the services that wait for it never start, and Kubernetes restarts the pod. The same happens if the check expects an answer to a four-letter word that \`4lw.commands.whitelist\` lacks. A check that ignores the answer passes instead, but tests only that the port is open. \`srvr\` is always enabled, and its answer has \`Mode\` once the server accepts clients.

A readiness probe such as \`zkServer.sh status\` succeeds only with a quorum. By default, a StatefulSet starts its second pod only when the first is ready, and a Service resolves only ready pods, so the quorum never forms. The same happens in Compose if too many servers wait for a peer with \`condition: service_healthy\`.`,
  bad: {
    "compose.yaml": `
${service}
    ports: ["2182:2182"]
                  ^^^^ nothing listens on this port`,
  },
  good: ["2182:2182", "2182:2181"],
  complete: true,
  ...fromWords,
});

export const addressNotLocal = declare<Words>({
  code: "address-not-local",
  severity: "warning",
  title: "address that a container can't bind",
  why: `A server listens for the other servers on the address in its own \`server.N\` line. A container with its own network doesn't have the addresses of its host, so the server logs "Cannot assign requested address" and never joins the ensemble. With \`quorumListenOnAllIPs=true\`, it listens on all addresses instead, and every server can have the same list.

The same applies to \`clientPortAddress\`, and to the address after the semicolon in a server's line.`,
  bad: {
    "compose.yaml": `
services:
  zk:
    image: zookeeper:3.9
    volumes: [./data:/data, ./log:/datalog]
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: 24
      ZOO_MY_ID: 1
      ZOO_SERVERS: >-
        server.1=10.0.0.1:2888:3888;2181
                 ^^^^^^^^ the server can't join the ensemble
        server.2=10.0.0.2:2888:3888;2181
        server.3=10.0.0.3:2888:3888;2181`,
  },
  good: ["ZOO_MY_ID: 1", "ZOO_MY_ID: 1\n      ZOO_CFG_EXTRA: quorumListenOnAllIPs=true"],
  complete: true,
  ...fromWords,
});

export const connectionStringWrong = declare<Words>({
  code: "connection-string-wrong",
  severity: "warning",
  title: "connection string that doesn't match the servers",
  why: `A client tries the servers in its connection string until one answers. A wrong port, an unknown name or a repeated server therefore goes unnoticed while the remaining servers are up, and causes downtime when they aren't.

Containers reach each other by the name of a service and at the container's own port. A published port applies only on the host, and \`localhost\` is the client's own container. A name that can be outside the project, such as one with a domain or on an external network, isn't reported.`,
  bad: {
    "compose.yaml": `
${service}
    ports: ["2182:2181"]
  solr:
    image: solr:9
    environment: { ZK_HOST: "zk:2182" }
                             ^^^^^^^ a published port applies only on the host`,
  },
  good: ["zk:2182", "zk:2181"],
  complete: true,
  ...fromWords,
});
