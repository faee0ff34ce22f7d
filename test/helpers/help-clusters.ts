// Clusters in which help once led to an error, and which no example of a code resembles.
import type { Texts } from "./apply-remedy.ts";
import type { CorpusEntry } from "./corpus.ts";

const mesos = `node m[1..3] at 10.0.0.[1..3]
node a1 at 10.0.1.1
ensemble main on m*
agents on a1
`;

function file(text: string): Texts {
  return { "cluster.mesos": text };
}

function ensemble(settings: string, rest = "", cluster = "os = debian12"): Texts {
  return file(`cluster c { ${cluster} }\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z* { ${settings} }\n${rest}`);
}

function agents(settings: string): Texts {
  return file(`cluster c { versions { mesos = 1.11.0 } }\n${mesos.trimEnd()} { ${settings} }\nmasters on m*`);
}

function chronos(settings: string): Texts {
  return file(`cluster c { versions { chronos = 2.5.1  mesos = 0.28.3 } }\n${mesos}masters on m*
framework chronos on m1, m2 { ${settings}  zk_path = /chronos  chronos.user = root }`);
}

function domains(ofMasters: string, ofAgents: string): string {
  return `cluster c { versions { mesos = 1.11.0 } }\n${mesos.trimEnd()} { ${ofAgents} }\nmasters on m* { ${ofMasters} }`;
}

function domain(zone: string): string {
  return `domain = { fault_domain: { region: { name: north }, zone: { name: ${zone} } } }`;
}

/** Clusters whose help depends on the previous compile. */
export const changedHelpClusters: readonly CorpusEntry[] = [
  {
    name: "removed fault domains",
    files: file(domains("", "")),
    given: { previous: domains(domain("n1"), domain("n2")) },
  },
  {
    name: "removed fault domains that differed between masters",
    files: file(domains("", "")),
    given: { previous: domains(`${domain("n1")}  on m3 { ${domain("n3")} }`, domain("n2")) },
  },
];

export const helpClusters: Readonly<Record<string, Texts>> = {
  "the default Marathon with Mesos 0.23": file(
    `cluster c { versions { mesos = 0.23.0 } }\n${mesos}masters on m*\nframework marathon on m1, m2 { mesos_user = root }`,
  ),
  "TLS for a Marathon that is too old": file(
    `cluster c { versions { marathon = 0.8.2 } }\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m*\nframework marathon on m1, m2 { tls = true  master = "zk://10.9.0.1:2181/mesos"  mesos_user = root }`,
  ),
  "a TLS client of ZooKeeper 3.4": ensemble(
    "",
    "client kafka at 10.3.0.0/24 { tls = true }",
    "os = debian11  firewall = none",
  ),
  "a client port in the server lines of ZooKeeper 3.4": ensemble("advertiseClientPort = true", "", "os = debian11"),
  "several addresses with ZooKeeper 3.4": ensemble('otherPeerAddresses = ["${node.name}.b"]', "", "os = debian11"),
  "peer authentication with ZooKeeper 3.4.5": ensemble('peer_users { q = secret("env:PASSWORD") }', "", "os = debian8"),
  "peer authentication with ZooKeeper 3.5.3": ensemble(
    'version = 3.5.3  packaging = tarball  peer_users { q = secret("env:PASSWORD") }',
  ),
  "a boolean for Docker's executable": agents("docker = true"),
  "a kernel without nftables": file(`cluster c { os = centos6 }\n${mesos}masters on m*`),
  "partial authentication": file(`cluster c { versions { mesos = 1.11.0 } }\n${mesos}masters on m* {
  authenticate_frameworks = true
  credentials = [{ principal: batch, secret: secret("env:PASSWORD") }]
}`),
  "a ZooKeeper that the system packages": file(`cluster c { os = ubuntu24.04  versions { mesos = 1.11.0 } }
${mesos}masters on m*
framework marathon on m1, m2 { mesos_user = root }`),
  "a firewall for host names": file(`cluster c
node z[1..3] at "z[1..3].example.com"
ensemble main on z* { tls = true }
client clickhouse { tls = false }`),
  "a user of an ensemble that Mesos uses": file(`cluster c\n${mesos}masters on m*
client app { zk = main/app  user = app }`),
  "a series that the system doesn't package": ensemble("version = 3.9"),
  "a series in the cluster block": ensemble("", "", "os = debian12  versions { zookeeper = 3.8 }"),
  "an observer that should vote": file(`cluster c
node z[1..4] at 10.0.0.[1..4]
ensemble main on z* { observers = z4  on z4 { peerType = participant } }`),
  "a client without addresses": file(`cluster c { firewall = nftables }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { initLimit = 20000 }
client solr`),
  "a read-only file system": file(`cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { service { ProtectSystem = strict } }`),
  "nested options": ensemble("autopurge { snapRetainCount = 10  purgeInterval = 1 }"),
  "a client's property": ensemble("zookeeper.session.timeout.ms = 30000", "client kafka { zk = main/ }"),
  "limits in milliseconds": ensemble("initLimit = 30000  syncLimit = 10000"),
  "a large initial heap": ensemble('packaging = tarball  version = 3.9.3  jvm { options = ["-Xms4g"] }'),
  "a version of Confluent Platform": ensemble("packaging = confluent  version = 7.6.1"),
  "a version of Kafka": ensemble("packaging = kafka  version = 2.8.1"),
  "TLS with an old package": ensemble("tls = true", "", "os = ubuntu22.04  install = true"),
  "metrics with an old package": ensemble("metrics = true", "", "os = ubuntu22.04"),
  "an observer that leaves four voters": file(`cluster c
node z[1..5] at 10.0.0.[1..5]
ensemble main on z* { observers = z5 }`),
  "images without isolators": agents("containerizers = [mesos]  image_providers = docker"),
  "GPUs without isolators": agents("isolation = [gpu/nvidia]"),
  "a principal without a secret or credentials": file(`cluster c { versions { marathon = 0.15.7  mesos = 0.28.3 } }
${mesos}masters on m*
framework marathon on m1, m2 { mesos_authentication_principal = p  mesos_user = root }`),
  "a user that the ensemble lacks": ensemble("", "client ops { uses = [main]  user = ops }"),
  "a user that isn't among the ensemble's": ensemble(
    'users { app = secret("env:PASSWORD") }',
    "client ops { user = ops }",
  ),
  "TLS that the ensemble lacks": ensemble("", "client ops { uses = [main]  tls = true  session_timeout = 30s }"),
  "a CNI option that Docker disables": agents('containerizers = docker  network_cni_config_dir = "/etc/cni"'),
  "misplaced metrics with Debian's package": ensemble("", "", "os = debian12  metrics = true"),
  "metrics as a label": file(`cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3] { metrics = true }
ensemble main on z*`),
  "Chronos and masters without credentials": chronos(
    'mesos_authentication_principal = p  mesos_authentication_secret_file = "/s"',
  ),
  "Chronos without a principal": chronos('mesos_authentication_secret_file = secret("env:PASSWORD")'),
  "an agent's credential that the masters lack": agents(
    'credential = { principal: p, secret: secret("env:USER_AND_PASSWORD") }',
  ),
  "an amended cluster": {
    "staging.mesos": `include "production.mesos"
amend cluster staging { os = centos6 }
amend node z[1..3] at 10.1.0.[1..3]
amend client app at 10.31.0.0/24`,
    "production.mesos": `cluster production { os = debian12  firewall = nftables }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z*
client app at 10.30.0.0/24 { zk = main/app }`,
  },
};
