// Combinations of an operating system, an init system, packagings and versions that work together.
import type { Framework, Settings, Stack } from "./model.ts";
import type { Random } from "./random.ts";

/** `hasPackage` is set if the system has a ZooKeeper package that Mesos can use. */
const systems = [
  { os: "debian12", inits: ["systemd", "sysv"], hasPackage: true },
  { os: "debian11", inits: ["systemd", "sysv"], hasPackage: true },
  { os: "debian9", inits: ["systemd", "sysv"], hasPackage: true },
  { os: "ubuntu22.04", inits: ["systemd"], hasPackage: true },
  { os: "ubuntu14.04", inits: ["upstart", "sysv"], hasPackage: false },
  { os: "centos6", inits: ["upstart", "sysv"], hasPackage: false },
  { os: "centos7", inits: ["systemd"], hasPackage: false },
  { os: "rhel9", inits: ["systemd"], hasPackage: false },
];

const usual = ["mesosphere", "tarball", "custom"];

/** `packagings` are those of Mesos. */
const releases = [
  { zookeeper: "3.4.14", mesos: "0.28.3", marathon: "1.1.5", chronos: "2.5.1", packagings: usual },
  { zookeeper: "3.6.4", mesos: "1.4.3", marathon: "1.4.13", chronos: "3.0.2", packagings: usual },
  { zookeeper: "3.8.7", mesos: "1.9.0", marathon: "1.9.109", chronos: "3.0.2", packagings: usual },
  {
    zookeeper: "3.9.5",
    mesos: "1.11.0",
    marathon: "1.11.24",
    chronos: "3.0.2",
    packagings: [...usual, "apache", "apache", "apache"],
  },
  { zookeeper: "3.8.7", mesos: "1.11.0-0.7.1", marathon: "1.11.24", chronos: "3.0.2", packagings: ["aventer"] },
];

const java8 = '{ home: "/opt/java-8" }';

function customJava(daemon: string): Settings {
  return { packaging: "custom", jvm: `{ home: "/opt/java-8", classpath: ["/opt/${daemon}/lib/*"] }` };
}

/** For nodes that differ from the rest of their cluster. */
export function generateSystem(random: Random): Settings {
  const { os, inits } = random.pick(systems);
  return { os, init: random.pick(inits) };
}

export function generateStack(random: Random): Stack {
  const { os, inits, hasPackage } = random.pick(systems);
  const release = random.pick(releases);

  const zookeepers: Settings[] = [
    { packaging: "tarball", version: release.zookeeper, jvm: java8 },
    { ...customJava("zookeeper"), version: release.zookeeper },
    { packaging: "container", version: release.zookeeper },
    { packaging: random.pick(["confluent", "kafka", "bigtop"]), version: "3.8.4", jvm: java8 },
    { packaging: random.pick(["confluent", "kafka", "bigtop"]), version: "3.8.4", jvm: java8 },
  ];
  if (hasPackage) zookeepers.push({}, { packaging: "debian" });

  const packaging = random.pick(release.packagings);
  const mesos = (daemon: string): Settings =>
    packaging === "custom" ? { packaging, service: `{ executable: "/opt/mesos/sbin/${daemon}" }` } : { packaging };
  const framework = (daemon: string): Settings =>
    random.pick([{ packaging: "mesosphere", jvm: java8 }, { packaging: "tarball", jvm: java8 }, customJava(daemon)]);

  // Both require Mesos 1.6.
  const recent: readonly Framework[] = /^1\.(9|11)\./.test(release.mesos) ? ["mesos-compose", "m3s"] : [];
  const versions = `{ mesos: ${release.mesos}, marathon: ${release.marathon}, chronos: ${release.chronos} }`;
  return {
    cluster: { os, init: random.pick(inits), versions },
    frameworks: ["marathon", "chronos", "mesos-dns", ...recent],
    roles: {
      ensemble: random.pick(zookeepers),
      masters: mesos("mesos-master"),
      agents: mesos("mesos-agent"),
      marathon: framework("marathon"),
      chronos: framework("chronos"),
      "mesos-dns": { packaging: "aventer", version: "0.10.1" },
      "mesos-compose": { packaging: "binary", version: "1.2.0" },
      m3s: { packaging: "binary", version: "0.6.0" },
    },
  };
}
