// Makes two clusters that differ only in which of two equivalent nodes has an override.
import { electionKey } from "./generate.ts";
import { generateWrongUrl } from "./mistakes.ts";
import { activeRoles, includesHost, type Cluster, type Host, type Kind, type Role, type Settings } from "./model.ts";
import type { Random } from "./random.ts";

/** Values that checks compare with each other, or between nodes. None of them names a node. */
const frameworkValues = {
  http_port: ["80", "5050", "8099"],
  failover_timeout: ["1", "604800"],
  hostname: ["same.example.com"],
  zk_timeout: ["1s", "5m"],
  user: ["root", "nobody"],
};
const httpFrameworkValues = { FRAMEWORK_PORT: ["80", "5050"], FRAMEWORK_ROLE: ["db"], user: ["root", "nobody"] };
const values: Readonly<Record<Kind, Readonly<Record<string, readonly string[]>>>> = {
  ensemble: {
    tickTime: ["100ms", "20s"],
    initLimit: ["1", "100"],
    syncLimit: ["1", "100"],
    minSessionTimeout: ["1s", "60s"],
    maxSessionTimeout: ["2s", "5m"],
    maxClientCnxns: ["1"],
    clientPort: ["80", "2888", "2999"],
    dataDir: ['"/tmp/zookeeper"', '"/etc"'],
    dataLogDir: ['"/var/lib/zookeeper"', '"/txlog"'],
    peerType: ["observer"],
    reconfigEnabled: ["true"],
    standaloneEnabled: ["false"],
    sslQuorum: ["true"],
    oraclePath: ['"/etc/zookeeper/oracle"'],
    "group.1": ['"1:2:3"'],
    "quorum.auth.enableSasl": ["true"],
    metrics: ["true"],
    user: ["root"],
  },
  masters: {
    quorum: ["1", "2", "3"],
    port: ["80", "5051", "5555"],
    registry: ["in_memory"],
    zk_session_timeout: ["1s", "5m"],
    agent_ping_timeout: ["1s", "10m"],
    max_agent_ping_timeouts: ["1", "50"],
    agent_reregister_timeout: ["1m", "1h"],
    authenticate_agents: ["true"],
    authenticate_frameworks: ["true"],
    offer_timeout: ["1s"],
    roles: ["[db]"],
    work_dir: ['"/tmp/mesos"'],
    version: ["1.0.0", "1.11.0"],
  },
  agents: {
    executor_reregistration_retry_interval: ["2s", "10s"],
    executor_reregistration_timeout: ["1s", "15s"],
    executor_registration_timeout: ["1s", "10m"],
    recovery_timeout: ["1s"],
    zk_session_timeout: ["1s", "5m"],
    containerizers: ["[docker]", "[mesos]"],
    isolation: ['["cgroups/cpu"]', '["gpu/nvidia"]'],
    port: ["80", "5050", "31000"],
    work_dir: ['"/tmp/mesos"'],
    user: ["nobody"],
    version: ["1.0.0", "1.11.0"],
  },
  marathon: {
    ...frameworkValues,
    ha: ["false"],
    mesos_role: ["db"],
    task_launch_timeout: ["1s"],
    checkpoint: ["false"],
  },
  chronos: { ...frameworkValues, mesos_role: ["db"], zk_path: ['"/mesos"', '"/other"'] },
  "mesos-dns": { port: ["53", "5050"], httpPort: ["80", "5050"], user: ["root", "nobody"] },
  "mesos-compose": httpFrameworkValues,
  m3s: httpFrameworkValues,
};

/** Undefined if the chosen role has no two equivalent nodes. */
export function overrideTwoWays(original: Cluster, random: Random): readonly [Cluster, Cluster] | undefined {
  const cluster = structuredClone(original);
  const role = random.pick(activeRoles(cluster));
  const [first, ...others] = role.hosts.filter((host) => !isSingledOut(cluster, host));
  const equivalents = others.filter((host) => first !== undefined && areEquivalent(cluster, first, host));
  if (first === undefined || equivalents.length === 0) return undefined;

  if (random.chance(50)) Object.assign(role.settings, chooseSetting(cluster, role, random));
  const settings = {
    ...chooseSetting(cluster, role, random),
    ...(random.chance(40) && chooseSetting(cluster, role, random)),
  };
  const withOverrideOn = (host: Host): Cluster => ({
    ...cluster,
    roles: cluster.roles.map((each) =>
      each === role ? { ...role, overrides: [...role.overrides, { host, settings }] } : each,
    ),
  });
  return [withOverrideOn(first), withOverrideOn(random.pick(equivalents))];
}

function chooseSetting(cluster: Cluster, { kind }: Role, random: Random): Settings {
  if (!["ensemble", "mesos-compose", "m3s"].includes(kind) && random.chance(15))
    return { [electionKey(kind)]: generateWrongUrl(cluster, random, "/mesos") };
  const [key, choices] = random.pick(Object.entries(values[kind]));
  return { [key]: random.pick(choices) };
}

/** Whether a host has an override already, or groups and weights may distinguish its ID. */
function isSingledOut({ roles }: Cluster, host: Host): boolean {
  return roles.some(({ hosts, overrides, settings }) => {
    const hasGroups = Object.keys(settings).some((key) => /^(group|weight)\./.test(key));
    return includesHost(hasGroups ? hosts : [], host) || overrides.some((each) => includesHost([each.host], host));
  });
}

/** Equivalent hosts have the same declaration and the same roles. */
function areEquivalent({ roles }: Cluster, left: Host, right: Host): boolean {
  const lists = roles.flatMap(({ hosts, observers }) => [hosts, observers]);
  return (
    left.subnet === right.subnet && lists.every((hosts) => includesHost(hosts, left) === includesHost(hosts, right))
  );
}
