// Generates the files that users keep instead of a cluster file. Each function returns the texts by their paths.

type Files = Readonly<Record<string, string>>;

const settings = "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/var/lib/zookeeper\nclientPort=2181\n";

export function zooCfg(hosts: readonly string[], more = "autopurge.purgeInterval=24\n"): string {
  return settings + more + hosts.map((host, index) => `server.${index + 1}=${host}:2888:3888\n`).join("");
}

function times(count: number, filesOf: (number: number) => Files): Files {
  return Object.assign({}, ...Array.from({ length: Math.round(count) }, (_, index) => filesOf(index + 1))) as Files;
}

/** `etc` is empty for loose directories. `more` has further options of each agent. */
function mesosCluster(hosts: number, etc: string, more: Files = {}): Files {
  const url = "zk://m1:2181,m2:2181,m3:2181/mesos\n";
  const masters = times(3, (id) => ({
    [`m${id}/${etc}zookeeper/conf/zoo.cfg`]: zooCfg(["m1", "m2", "m3"]),
    [`m${id}/${etc}zookeeper/conf/myid`]: `${id}\n`,
    [`m${id}/${etc}mesos/zk`]: url,
    [`m${id}/${etc}mesos-master/quorum`]: "2\n",
    [`m${id}/${etc}mesos-master/work_dir`]: "/var/lib/mesos\n",
  }));
  const agents = times(hosts - 3, (id) => {
    const options = { hostname: `a${id}`, ip: `10.0.${id >> 8}.${id & 255}`, work_dir: "/var/lib/mesos", ...more };
    const files = Object.entries(options).map(([name, value]) => [`a${id}/${etc}mesos-slave/${name}`, `${value}\n`]);
    return { [`a${id}/${etc}mesos/zk`]: url, ...Object.fromEntries(files) };
  });
  return { ...masters, ...agents };
}

function ensemble(number: number): Files {
  const names = [1, 2, 3].map((id) => `e${number}-z${id}`);
  return times(3, (id) => ({ [`${names[id - 1]}/zoo.cfg`]: zooCfg(names), [`${names[id - 1]}/myid`]: `${id}\n` }));
}

function composeProject(number: number): Files {
  const servers = [1, 2, 3].map((id) => `server.${id}=z${id}:2888:3888;2181`).join(" ");
  const services = [1, 2, 3].map(
    (id) =>
      `  z${id}:\n    image: zookeeper:3.9\n    environment:\n      ZOO_MY_ID: ${id}\n      ZOO_SERVERS: ${servers}\n`,
  );
  return { [`project${number}/compose.yaml`]: `services:\n${services.join("")}` };
}

/** Each layout takes the number of hosts. */
export const layouts: Readonly<Record<string, (hosts: number) => Files>> = {
  "one cluster, as trees": (hosts) => mesosCluster(hosts, "etc/"),
  "one cluster, as loose directories": (hosts) => mesosCluster(hosts, ""),
  "the same mistakes on each agent": (hosts) =>
    mesosCluster(hosts, "etc/", { gc_delay: "often", isolaton: "posix/cpu" }),
  "ensembles of three servers": (hosts) => times(hosts / 3, ensemble),
  "Compose files with three servers": (hosts) => times(hosts / 3, composeProject),
};
