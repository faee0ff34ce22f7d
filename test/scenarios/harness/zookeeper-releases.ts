// The ZooKeeper versions that scenarios run besides Debian's 3.8.0.
import { lacks } from "../../helpers/needs.ts";
import { installed, maven } from "../../integration/compiler/clients/products.ts";
import type { Release } from "../../integration/runtime/backup/ensemble.ts";

const versions = lacks("mvn") ? [] : ["3.4.14", "3.5.10", "3.6.4", "3.9.4", "3.10.0"];

/** Undefined if the download failed. */
export function releaseOf(version: string): Release | undefined {
  const home = installed("zookeeper-server", `${maven} -Dzookeeper=${version}`, "zookeeper-server.pom.xml");
  return home === undefined ? undefined : { version, classPath: [`${home}/*`] };
}

export const otherReleases: readonly Release[] = versions.flatMap((version) => releaseOf(version) ?? []);
