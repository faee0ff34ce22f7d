// Hosts with installed packages, and with either handwritten configuration or none.
import { cpSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { quickJava8 } from "../../helpers/java.ts";
import { bundleSimulators, javaScript, installSimulators } from "../../integration/simulators/install.ts";
import { installPackageFiles } from "../../integration/simulators/package-files.ts";
import type { Versions } from "../../integration/simulators/shared/settings.ts";
import {
  contractVersions,
  daemonsRoot,
  java8Home,
  linkDaemons,
  packagesOf,
} from "../../integration/simulators/real-daemons.ts";
import { mesosInitWrapper } from "../../integration/simulators/wrappers.ts";
import type { Lab } from "./lab.ts";
import { blankTrees, type Trees } from "./trees.ts";

const defaultVersions: Versions = { mesos: "1.4.1", marathon: "1.4.13", chronos: "2.4.0" };

/** The versions on blank hosts, for the cluster files of end-to-end tests. */
export const versionsInUse: Versions = daemonsRoot === undefined ? defaultVersions : contractVersions;

/** The `java` on the PATH: version 8, or Debian 12's own, which is 17. Java 8 is also at `java8Home`. */
export type DefaultJava = "8" | "system";

/**
 * Installs the packages in the trees of these nodes. Existing configuration is kept. The daemons are the
 * real ones if those are installed in these versions, and simulators otherwise.
 */
export async function installPackages(
  folder: string,
  names: readonly string[],
  versions = defaultVersions,
  java: DefaultJava = "8",
): Promise<void> {
  const root = isDeepStrictEqual(versions, contractVersions) ? daemonsRoot : undefined;
  const bundles = await bundleSimulators();
  const packaging = { mesos: packagesOf(versions.mesos), marathon: "mesosphere", chronos: "mesosphere" } as const;
  const javas = { javaVersion: java === "8" ? 8 : 17, javaHomes: { [java8Home]: 8 } };
  for (const tree of names.map((name) => join(folder, name))) {
    if (root === undefined) installSimulators(bundles, { tree, root: "", versions, packaging, ...javas });
    else installRealDaemons(root, tree, java);
    installPackageFiles(tree, packaging.mesos);
  }
}

/** For tests without Marathon and Chronos. `root` needs no start script. */
export function installRealMesos(root: string, tree: string): void {
  const packages = packagesOf(contractVersions.mesos);
  mkdirSync(`${tree}/usr/bin`, { recursive: true });
  writeFileSync(`${tree}/usr/bin/mesos-init-wrapper`, mesosInitWrapper("", packages), { mode: 0o755 });
  installRealDaemons(root, tree, "system");
  installPackageFiles(tree, packages);
}

function installRealDaemons(root: string, tree: string, java: DefaultJava): void {
  const put = (path: string, text: string, mode: number): void => {
    mkdirSync(dirname(tree + path), { recursive: true });
    writeFileSync(tree + path, text, { mode });
  };
  if (java === "8") put("/usr/local/bin/java", javaScript(`${java8Home}/bin/java`, 8, "/usr/bin/java"), 0o755);
  // Overrides the hosts' java.conf, which has an option that Java 8 rejects.
  put(
    "/etc/systemd/system.conf.d/with-java-8.conf",
    `[Manager]\nDefaultEnvironment="JAVA_TOOL_OPTIONS=${quickJava8}"\n`,
    0o644,
  );
  // Apache's Linux launcher would create freezer cgroups on the test host itself. ClusterD's uses the node's own cgroup v2.
  for (const service of packagesOf(contractVersions.mesos) === "aventer" ? [] : ["mesos-slave", "mesos-agent"])
    put(
      `/usr/lib/systemd/system/${service}.service.d/launcher.conf`,
      "[Service]\nEnvironment=MESOS_LAUNCHER=posix\n",
      0o644,
    );
  linkDaemons(root, tree);
}

export interface PackageChoice {
  readonly versions?: Versions;
  readonly java?: DefaultJava;
}

/**
 * The trees of these nodes. The configuration of a node is a directory with its name in `configured`, if there is one.
 * Such configuration was written for Mesos 1.4.1; blank hosts get `versionsInUse`.
 */
export async function packagedTrees(
  lab: Lab,
  names: readonly string[],
  configured?: string,
  { versions = configured === undefined ? versionsInUse : defaultVersions, java }: PackageChoice = {},
): Promise<Trees> {
  const trees = blankTrees(lab, names);
  for (const name of names) {
    const tree = join(trees.folder, name);
    const own = join(configured ?? "", name, "etc");
    // The node has the operating system of the test host.
    const filter = (path: string): boolean => !path.endsWith("/os-release");
    if (configured !== undefined && existsSync(own))
      cpSync(own, join(tree, "etc"), { recursive: true, verbatimSymlinks: true, filter });
  }
  await installPackages(trees.folder, names, versions, java);
  return trees;
}
