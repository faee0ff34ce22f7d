// The hosts and cluster files of the scenarios.

export const network = "10.81.0";
export const controllerAddress = `${network}.254`;

export const addresses = {
  z1: `${network}.1`,
  z2: `${network}.2`,
  z3: `${network}.3`,
  z4: `${network}.4`,
  z5: `${network}.5`,
  z6: `${network}.6`,
};

export type HostName = keyof typeof addresses;

/** Every host has this tarball, beside Debian's package. It isn't in the default place, where scenarios install their own. */
export const labTarball = { version: "3.9.7", prefix: "/opt/zookeeper" };

/** The settings that select each of the two installations. */
export const installations = {
  tarball: `packaging = tarball  version = ${labTarball.version}  prefix = "${labTarball.prefix}"`,
  debian: "forceSnapshotSync = true",
};

function installationNamed(name = "tarball"): keyof typeof installations {
  if (name === "tarball" || name === "debian") return name;
  throw new Error(`ZOOKEEPER=${name}: use tarball or debian`);
}

export const defaultInstallation = installationNamed(process.env["ZOOKEEPER"]);

export interface ClusterOptions {
  /** The settings that select ZooKeeper's packaging and version. */
  readonly installation?: string;
  readonly nodes?: string;
  readonly voters?: string;
  readonly settings?: string;
  readonly jvm?: string;
}

/** Declares the nodes in a range, such as `1..5`. */
export function nodeRange(range: string): string {
  return `node z[${range}] at ${network}.[${range}]`;
}

/** States the IDs that these servers get from their positions, which is required if their numbers have a gap. */
export function positionalIds(names: readonly string[]): string {
  return `ids = { ${names.map((name, index) => `${name}: ${index + 1}`).join(", ")} }`;
}

export const nodesByName = [1, 2, 3].map((id) => `node z${id} at "z${id}.lab.test"`).join("\n");

/** By default, three servers. */
export function clusterFile(options: ClusterOptions = {}): string {
  const { nodes = nodeRange("1..3"), voters = "z*", settings = "", jvm = "" } = options;
  const { installation = installations[defaultInstallation] } = options;
  return `cluster c { os = debian12  firewall = none }
${nodes}
ensemble main on ${voters} {
  ${installation}
  jvm { heap = 64MB  ${jvm} }
  service { restart_delay = 2s }
  ${settings}
}
`;
}

/** A setting that only needs a rolling restart. */
export const harmlessSetting = "autopurge.snapRetainCount = 5";
export const harmlessChange = clusterFile({ settings: harmlessSetting });

/** Java exits at once with this change. */
export const brokenChange = clusterFile({ jvm: 'options = ["-XX:+NoSuchOption"]' });

/** For scenarios about the safeguards that come after preflight. */
export const ignorePreflight = "--set ignore_preflight=all";
