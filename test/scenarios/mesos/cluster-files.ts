// The cluster files of the Mesos scenarios: masters on z1 to z3, Marathon on z1 and z2, and agents on z4 and z5.
import assert from "node:assert";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { clusterdVersion, contractVersions, java8Home, packagesOf } from "../../integration/simulators/real-daemons.ts";
import { addresses, controllerAddress, installations, network, nodeRange } from "../harness/cluster-files.ts";

export const daemonVersions = contractVersions;

export const masterAddresses = [addresses.z1, addresses.z2, addresses.z3];
export const marathonAddresses = [addresses.z1, addresses.z2];
export const chronosAddress = addresses.z3;

/** The values that scenarios give to Marathon's `http_credentials`. */
export const credentials = { first: "admin:first-password", second: "admin:second-password" };

/** Additional settings for each block of the cluster file. */
export interface Settings {
  readonly masters?: string;
  readonly agents?: string;
  readonly marathon?: string;
  readonly chronos?: string;
  /** Variables for the environment of masters, agents and frameworks. */
  readonly environment?: string;
  readonly agentEnvironment?: string;
  readonly agentHosts?: readonly ("z4" | "z5")[];
}

const versions = `versions { mesos = ${daemonVersions.mesos}  marathon = ${daemonVersions.marathon}  chronos = ${daemonVersions.chronos} }`;

// The hosts have only cgroup v2, which Apache's Linux launcher doesn't support.
export const launcher = packagesOf(daemonVersions.mesos) === "aventer" ? "" : "launcher = posix";

// Chronos needs Java 8. Unlike a setting of mesosc, this variable works with every build under test.
const java8 = `JAVA_HOME = "${java8Home}"`;

export function clusterFile(settings: Settings = {}): string {
  const { masters = "", agents = "", marathon = "", chronos = "" } = settings;
  const { environment = "", agentEnvironment = "", agentHosts = ["z4", "z5"] } = settings;
  return `cluster c {
  os = debian12
  firewall = none
  ${versions}
}
${nodeRange("1..3")}
${agentHosts.map((name) => `node ${name} at ${addresses[name]}`).join("\n")}
ensemble main on z[1..3] { ${installations.debian}  jvm { heap = 64MB } }
masters on z[1..3] {
  environment { ${environment} }
  ${masters}
}
agents on ${agentHosts.join(", ")} {
  ${launcher}
  resources { cpus = 2  mem = 1GB  disk = 1GB }
  environment { ${environment} ${agentEnvironment} }
  ${agents}
}
framework marathon on z[1..2] {
  jvm { heap = 256MB }
  environment { ${java8} ${environment} }
  ${marathon}
  ${marathon.includes("mesos_user") ? "" : "mesos_user = root"}
}
framework chronos on z3 {
  jvm { heap = 128MB }
  environment { ${java8} ${environment} }
  ${chronos}
  zk_path = /chronos
  chronos.user = root
}
`;
}

export const readmeVersions = { ...contractVersions, mesos: clusterdVersion };

/** The README's Mesos cluster, with Marathon, and with the scenarios' addresses and agents. Its firewall admits the controller. */
export function readmeCluster(): string {
  const readme = readFileSync(join(import.meta.dirname, "../../../README.md"), "utf8");
  const [, source = ""] = /```mesos\n(# file: cluster\.mesos\n[^]*?)```/.exec(readme) ?? [];
  assert.ok(source.includes(`mesos = ${readmeVersions.mesos}`));
  const marathon = "framework marathon on m[1..2] { mesos_user = nobody }";
  return source
    .replaceAll(/ *#.*/g, "")
    .replace(/versions \{ \S+ = \S+/, `$&  marathon = ${readmeVersions.marathon}`)
    .replace("packaging = tarball  version = 3.9.7", installations.tarball)
    .replace(/node m\[.*/, `node m[1..3] at ${network}.[1..3]`)
    .replace(/node a\[.*/, `node a[1..2] at ${network}.[4..5]`)
    .replace(/^client operators at \S+ (.*)\]/m, `${marathon}\nclient operators at ${controllerAddress} $1, marathon]`);
}
