// The cluster files and command lines that a release is recorded with.

/** The secrets of `clusters` and `withTls`. */
export const environment = { AGENT_PASSWORD: "opensesame", TOKEN: "swordfish" };

const shop = `cluster shop { os = debian12  firewall = none  versions { mesos = 1.9.0  marathon = 1.8.222 } }

node m[1..3] at 10.1.0.[1..3]
node s1 at 10.1.1.1

ensemble main on m[1..3]
`;

export const clusters = {
  "cluster.mesos": `${shop}masters on m[1..3]
agents on s1 { work_dir = "/data/mesos"  attributes { zone = north } }
framework marathon on m[1..2] { mesos_user = root }
`,
  "secrets.mesos": `${shop}masters on m[1..3] {
  authenticate_agents = true
  credentials = [{ principal: agent, secret: secret("env:AGENT_PASSWORD") }]
}
agents on s1 { credential = { principal: agent, secret: secret("env:AGENT_PASSWORD") } }
framework marathon on m[1..2] { environment { TOKEN = secret("env:TOKEN") }  mesos_user = root }
`,
  "clients.mesos": `cluster prod { os = debian12  firewall = nftables }

node zk[1..3] at 10.0.0.[11..13]

ensemble main on zk* {
  users { solr = secret("env:TOKEN") }
  peer_users { quorum = secret("env:AGENT_PASSWORD") }
  backup { to = "/backup/zookeeper" }
}

client solr at 10.30.0.0/24 { zk = main/solr }
`,
};

export const withTls = `cluster c { os = debian13  firewall = none }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { packaging = tarball  version = 3.9.3  tls = true }
client solr { zk = main/solr }
`;

const ensemble = (settings: string): string => `let p = secret("env:TOKEN")
cluster c { os = debian12  firewall = none  install = true }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { ${settings} }
`;

/** Unusual files that are correct, although a release has warned about them. */
export const correctClusters = [
  `${shop}masters on m[1..3]\nagents on s1 { gc_delay = 10m }\n`,
  ...[
    'version = 3.9.3  packaging = debian  software { packages = ["zookeeper=3.9.3-1"] }',
    "version = 3.9.7  packaging = tarball",
    'service { ExecStartPre = "/bin/systemctl --no-ask-password start x" }',
    'service { ExecStartPre = "/usr/bin/docker run -u nobody:nogroup busybox true" }',
    'service { ExecStartPre = "/usr/bin/fetch --credentials creds.json" }',
    'jvm { options = ["-Djavax.net.ssl.trustStorePassword=${p}"] }',
  ].map((settings) => ensemble(settings).replace(/^let .*\n(?![^]*\$\{p\})/, "")),
];

export const good = `cluster c { os = debian12  firewall = none  versions { mesos = 1.11.0 } }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3]
masters on m[1..3]
`;
const bad = good.replace("cluster c", "cluster b").replace(/masters.*/, "masters on m[1..3] { quorum = 1  prot = 3 }");
const unwise = `let release = 1.9.0
cluster w { os = debian12  firewall = none  versions { mesos = $release } }
node m1 at 10.0.0.1
ensemble main on m1
masters on m1 # mesosc: allow masters-single a test
`;

/** The files that `commandLines` use. */
export const project = {
  "good.mesos": good,
  "warn.mesos": unwise,
  "bad.mesos": bad,
  "ugly.mesos": "cluster c{os=debian12}\n",
  "s/warn.mesos": unwise,
  "s/attic/bad.mesos": bad,
  "s/mesosc.json":
    '{ "severities": { "framework-single": "off", "ensemble-single": "error" }, "exclude": ["attic/**"] }',
};

/** They run in this order, and contact no host. */
export const commandLines = [
  "check --format json bad.mesos",
  "check --format json --as mesos=1.11.0 warn.mesos",
  "check --format sarif bad.mesos",
  "check --strict s",
  "compile good.mesos --format ansible",
  "compile good.mesos --format snapshot -o good.snap",
  "compile warn.mesos -o warn",
  "compile warn.mesos -o warn --check -D release=1.11.0",
  "plan warn.mesos --from warn --check",
  "plan warn.mesos --from warn -D release=1.11.0 --check --format json",
  "plan warn.mesos --from warn -D release=1.11.0 --format markdown",
  "import warn -o imported/cluster.mesos",
  "import --collector",
  "explain quorum-wrong --format json",
  "explain mesos-master quorum --format json",
  "export good.mesos",
  "ports good.mesos --format json",
  "certs good.mesos --check --format json",
  "client-config good.mesos --for kafka",
  "graph good.mesos -o picture.svg",
  "why m1:/etc/mesos/zk good.mesos",
  "fmt --check ugly.mesos",
  "init --nodes 10.0.0.[11..13]",
  "completion bash",
];

/** The paths of all keys: `diagnostics`, `diagnostics[].code`. */
export function keysIn(value: unknown, path = ""): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => keysIn(item, `${path}[]`));
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, item]) => {
    const own = path === "" ? key : `${path}.${key}`;
    return [own, ...keysIn(item, own)];
  });
}
