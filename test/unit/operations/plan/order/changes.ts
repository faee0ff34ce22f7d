// Changes of a small cluster. A topic has several variants, and a change goes from one variant to another.

export const roles = ["main", "masters", "agents", "marathon", "chronos"] as const;
export type RoleName = (typeof roles)[number];

/** By option, or `environment NAME`, as written in a cluster file. */
export type Settings = Readonly<Record<string, string>>;
/** A role that is `null` isn't in the cluster file. */
export type Configuration = Readonly<Partial<Record<RoleName, Settings | null>>>;

export interface Change {
  readonly name: string;
  readonly topic: string;
  readonly before: Configuration;
  readonly after: Configuration;
}

type Variants = Readonly<Record<string, Configuration>>;

export const secrets = {
  A: "password-a",
  B: "password-b",
  F: "password-f",
  G: "password-g",
  ZK: "zk://mesos:password-zk@10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/mesos",
};

const declarations: Readonly<Record<RoleName, string>> = {
  main: "ensemble main on m*",
  masters: "masters on m*",
  agents: "agents on a*",
  marathon: "framework marathon on a*",
  chronos: "framework chronos on a*",
};

const defaults: Configuration = {
  main: { version: "3.8.4", packaging: "tarball" },
  masters: { version: "1.8.1" },
  agents: { version: "1.8.1" },
  marathon: { version: "1.7.236", mesos_user: "root" },
  chronos: { version: "3.0.2", packaging: "tarball", zk_path: "/chronos", "chronos.user": "root" },
};

export function clusterFile(configuration: Configuration): string {
  const blocks = roles.flatMap((role) => {
    const settings = configuration[role];
    if (settings === null) return [];
    const lines = Object.entries({ ...defaults[role], ...settings }).map(([name, value]) => `${name} = ${value}`);
    const variables = lines.flatMap((line) => /^environment (.*)/.exec(line)?.[1] ?? []);
    const options = lines.filter((line) => !line.startsWith("environment "));
    return `${declarations[role]} {\n${options.join("\n")}\nenvironment {\n${variables.join("\n")}\n}\n}`;
  });
  const nodes = ["node m[1..3] at 10.0.0.[1..3]", "node a[1..2] at 10.0.1.[1..2]"];
  return ["cluster c { os = centos7 }", ...nodes, ...blocks].join("\n");
}

const strict: Settings = {
  "environment LIBPROCESS_SSL_ENABLED": "true",
  "environment LIBPROCESS_SSL_KEY_FILE": '"/key.pem"',
  "environment LIBPROCESS_SSL_CERT_FILE": '"/cert.pem"',
};
const tlsModes = { off: {}, downgrade: { ...strict, "environment LIBPROCESS_SSL_SUPPORT_DOWNGRADE": "true" }, strict };
type TlsMode = keyof typeof tlsModes;

/** The modes of the masters, the agents, Marathon and Chronos. */
function tls(...all: readonly string[]): Variants {
  return Object.fromEntries(
    all.map((modes) => {
      const [masters, agents, marathon, chronos] = modes.split("/").map((mode) => tlsModes[mode as TlsMode]);
      return [modes, { masters, agents, marathon, chronos } as Configuration];
    }),
  );
}

function allTlsModes(): readonly string[] {
  const modes = Object.keys(tlsModes);
  return modes.flatMap((masters) => {
    const compatible = modes.filter((mode) => ![`off strict`, `strict off`].includes(`${masters} ${mode}`));
    const withOneMore = (known: readonly string[]): readonly string[] =>
      known.flatMap((each) => compatible.map((mode) => `${each}/${mode}`));
    return withOneMore(withOneMore(withOneMore([masters])));
  });
}

/** `a:B` is the principal `a` with the secret `B`. */
function credential(text: string): string {
  const [principal = "", secret = principal.toUpperCase()] = text.split(":");
  return `{ principal: ${principal}, secret: secret("env:${secret}") }`;
}

function authentication(known: string, required: string, agent?: string, framework?: string): Configuration {
  const flags = required.split(" ").flatMap((each) => (each === "" ? [] : [[`authenticate_${each}`, "true"] as const]));
  const own = framework && {
    mesos_authentication_principal: "f",
    mesos_authentication_secret_file: `secret("env:${framework}")`,
  };
  return {
    masters: { credentials: `[${known.split(" ").map(credential).join(", ")}]`, ...Object.fromEntries(flags) },
    agents: agent === undefined ? {} : { credential: credential(agent) },
    marathon: own ? { ...own, mesos_authentication: "true" } : {},
    chronos: own ? own : {},
  };
}

function withRoles(known: string | undefined, framework: string, agents: string): Configuration {
  return {
    masters: known === undefined ? {} : { roles: `[${known}]` },
    agents: { resources: `"cpus:1;cpus(${agents}):1"` },
    marathon: { mesos_role: framework },
    chronos: { mesos_role: framework },
  };
}

function acls(role: string): Configuration {
  const rule = `{ principals: { type: ANY }, roles: { values: [${role}] } }`;
  return { masters: { acls: `{ register_frameworks: [${rule}] }` } };
}

function versions(mesos: string, marathon: string): Configuration {
  return { masters: { version: mesos }, agents: { version: mesos }, marathon: { version: marathon } };
}

const topics: Readonly<Record<string, Variants>> = {
  TLS: tls(
    "off/off/off/off",
    "strict/downgrade/strict/strict",
    "downgrade/downgrade/off/strict",
    "strict/strict/strict/strict",
  ),
  authentication: {
    none: {},
    optional: authentication("a f", "", "a", "F"),
    "optional, for frameworks": authentication("f", "", undefined, "F"),
    agents: authentication("a", "agents", "a"),
    "second agent principal": authentication("a b", "agents", "b"),
    all: authentication("a f", "agents frameworks", "a", "F"),
    "other passwords": authentication("a:B f:G", "agents frameworks", "a:B", "G"),
  },
  roles: {
    any: withRoles(undefined, "web", "web"),
    web: withRoles("web", "web", "web"),
    both: withRoles("web, batch", "web", "batch"),
    batch: withRoles("batch", "batch", "batch"),
  },
  ACLs: { none: {}, some: acls("web, batch"), more: acls("web, batch, test") },
  "ZooKeeper authentication": {
    none: {},
    masters: { masters: { zk: 'secret("env:ZK")' } },
    servers: {
      main: {
        "quorum.auth.enableSasl": "true",
        "quorum.auth.learnerRequireSasl": "true",
        "quorum.auth.serverRequireSasl": "true",
        "java.security.auth.login.config": '"/jaas.conf"',
      },
    },
  },
  versions: {
    "0.28": versions("0.28.3", "1.3.6"),
    "1.4": versions("1.4.1", "1.4.13"),
    "1.8": versions("1.8.1", "1.7.236"),
    "1.8, older Marathon": versions("1.8.1", "1.4.13"),
  },
};

function changesOf(topic: string, variants: Variants): readonly Change[] {
  const all = Object.entries(variants);
  return all.flatMap(([from, before]) =>
    all.flatMap(([to, after]) => (from === to ? [] : [{ name: `${topic}: ${from} → ${to}`, topic, before, after }])),
  );
}

export function merge(left: Configuration, right: Configuration): Configuration {
  const settingsOf = (role: RoleName): Settings | null =>
    left[role] === null || right[role] === null ? null : { ...left[role], ...right[role] };
  return Object.fromEntries(roles.map((role) => [role, settingsOf(role)]));
}

export const singleChanges: readonly Change[] = [
  ...Object.entries(topics).flatMap(([topic, variants]) => changesOf(topic, variants)),
  { name: "Chronos is added", topic: "frameworks", before: { chronos: null }, after: {} },
];

/** Between any two valid combinations of TLS modes. */
export const tlsChanges: readonly Change[] = changesOf("TLS", tls(...allTlsModes()));

export const pairedChanges: readonly Change[] = singleChanges.flatMap((first, index) =>
  singleChanges
    .slice(index + 1)
    .filter(({ topic }) => topic !== first.topic)
    .map((second) => ({
      name: `${first.name}; ${second.name}`,
      topic: "pairs",
      before: merge(first.before, second.before),
      after: merge(first.after, second.after),
    })),
);
