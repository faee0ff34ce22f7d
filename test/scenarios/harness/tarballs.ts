// Assembles ZooKeeper's tarball from the JARs in Maven Central and the start scripts in Debian's package.
import { copyFileSync, globSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { assert } from "vitest";
import { compareVersions } from "../../../src/compiler/catalog/version.ts";
import { installZooKeeperTarball } from "../../e2e/boot/zookeeper-tarball.ts";
import { installed, maven } from "../../integration/compiler/clients/products.ts";

/** Writes the tarball's files to a new directory. */
export function unpackTarball(home: string, version: string): void {
  // Maven doesn't find the metrics provider of the newest versions.
  const properties = `-Dzookeeper=${version} -Dprovider=3.9.4`;
  const server = installed("zookeeper-metrics", `${maven} ${properties}`, "zookeeper-metrics.pom.xml");
  const libraries = installed("zookeeper-tarball", `${maven} -DexcludeTransitive`, "zookeeper-tarball.pom.xml");
  const netty = compareVersions(version, "3.10.0") < 0 ? libraries : installed("netty", maven, "netty.pom.xml");
  assert(server !== undefined && libraries !== undefined && netty !== undefined, "the JARs can't be downloaded");
  installZooKeeperTarball(dirname(home), basename(home));
  for (const debianJar of globSync(`${home}/{,lib/}*.jar`)) rmSync(debianJar);
  for (const folder of [server, libraries, netty])
    for (const jar of globSync(`${folder}/*.jar`)) copyFileSync(jar, join(home, "lib", basename(jar)));
}
