// The generated variables that select a Java and pass it the required options, and how `import` reads them.
import { expect, test } from "vitest";
import { inVersionRange } from "../../../../src/compiler/catalog/version.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { sectionsOf } from "../../../../src/compiler/link/values/language-settings.ts";
import type { CheckedCluster } from "../../../../src/compiler/model/cluster.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { fewOf } from "../../../helpers/fuzz.ts";
import { importAgain } from "../../../helpers/import-again.ts";
import { targets } from "../../../helpers/init.ts";
import { productVersions } from "../../../../src/compiler/targets/facts/product-versions.ts";

const addOpens = "--add-opens=java.base/java.lang=ALL-UNNAMED";

/** A cluster in which only the node `x` runs the role. */
function clusterWith(system: string, role: string, settings: string): CheckedCluster {
  const required = role === "framework chronos" ? 'zk_path = "/chronos"' : "";
  const { checked, diagnostics } = analysisOf(`cluster c { ${system} }
node m[1..3] at 10.0.0.[1..3]
node x at 10.0.0.9
ensemble main on m*
masters on m* { zk = main/mesos }
${role} on x { ${settings}  ${required} }
`);
  if (checked === undefined) throw new Error(diagnostics.map(({ code }) => code.code).join(", "));
  return checked;
}

/** The values that the files of `x` assign to a variable, without quotes. */
function assigned(cluster: CheckedCluster, name: string): readonly string[] {
  const files = [...generate(cluster).nodes()].find(({ node }) => node === "x")?.files ?? [];
  const assignment = new RegExp(`(?<=^(?:export )?${name}=).*`, "gm");
  const values = files.flatMap(({ content }) => reveal(content).match(assignment) ?? []);
  return values
    .map((value) => value.replace(/^(["'])(.*)\1$/, "$2"))
    .filter((value) => !value.startsWith("/usr/local/"));
}

test.each([
  ["debian12", "", [addOpens]],
  ["rhel10", "", [addOpens]],
  ["ubuntu26.04", "packaging = tarball", [addOpens]],
  ["debian11", "", []],
  ["centos7", "", []],
  ["debian11", "jvm { version = 17 }", [addOpens]],
  ["debian12", "jvm { version = 8 }", [addOpens]],
  ["debian12", 'jvm { home = "/opt/jdk8" }', []],
  ["debian12", 'environment { JAVA_HOME = "/opt/jdk8" }', []],
  ["centos7", 'jvm { home = "/opt/java" }', [addOpens]],
  ["debian12", "version = 1.5.15", []],
  [
    "debian12",
    'ssl_keystore_path = "/etc/key.jks"',
    [`${addOpens} --add-exports=java.base/sun.security.util=ALL-UNNAMED`],
  ],
  ["debian12", `jvm { options = ["${addOpens}"] }`, []],
  ["debian12", 'jvm { options = ["--add-opens", "java.base/java.lang=ALL-UNNAMED"] }', []],
  ["debian12", `environment { JAVA_OPTS = "-Xmx1g ${addOpens}" }`, []],
  ["debian12", 'environment { JDK_JAVA_OPTIONS = "-Da=b" }', [`-Da=b ${addOpens}`]],
  ["debian12", `environment { JDK_JAVA_OPTIONS = "${addOpens} -Da=b" }`, [`${addOpens} -Da=b`]],
])("JDK_JAVA_OPTIONS of Marathon on %s with {%s}, also after an import", async (os, settings, expected) => {
  const cluster = clusterWith(`os = ${os}`, "framework marathon", settings);
  expect(assigned(cluster, "JDK_JAVA_OPTIONS")).toEqual(expected);
  const { comparison, text } = await importAgain(cluster);
  expect(
    comparison?.flatMap(({ differences }) => differences),
    text,
  ).toEqual([]);
});

test("the options are not on the command line, where Java 8 would reject them, nor in an imported file", async () => {
  const cluster = clusterWith("os = debian12", "framework marathon", "jvm { heap = 1GB }");
  expect(assigned(cluster, "JAVA_OPTS")).toEqual(["-Xmx1024m"]);
  expect((await importAgain(cluster)).text).not.toContain("add-opens");
});

/** The oldest and the newest version of each layout of each JVM daemon, except container images and custom installations. */
const deployments = [...targets.daemons.values()]
  .filter((target) => sectionsOf(target).includes("jvm"))
  .flatMap((target) =>
    Object.entries(target.packagings).flatMap(([packaging, layouts]) =>
      layouts.flatMap((layout) => {
        if (layout.isImage === true || layout.launch !== undefined) return [];
        const releases = productVersions(target, layout)?.map(({ release }) => release) ?? target.releases;
        const own = releases.filter((release) => inVersionRange(layout, release));
        const versions = layout.ofPlatform === true ? [""] : [own[0], own.at(-1)].map((each) => `version = ${each}`);
        const title = target.role === "ensemble" ? "ensemble other" : `framework ${target.name}`;
        return versions.map((version) => [title, `packaging = ${packaging}  ${version}`] as const);
      }),
    ),
  );

test.each(fewOf(deployments))(
  "home of %s with {%s} is generated and imported under each init system",
  async (role, settings) => {
    for (const system of ["os = debian12", "os = debian12  init = sysv", "os = ubuntu14.04"]) {
      const cluster = clusterWith(system, role, `${settings}  jvm { home = "/opt/java" }`);
      expect(assigned(cluster, "JAVA_HOME")).toEqual(["/opt/java"]);
      const { comparison, text } = await importAgain(cluster);
      expect(
        comparison?.flatMap(({ differences }) => differences),
        text,
      ).toEqual([]);
      expect(text).toContain('jvm { home = "/opt/java" }');
      expect(text).not.toContain("environment");
    }
  },
);

test.each([
  ["framework marathon", "version = 1.4.13  packaging = tarball", true],
  ["framework marathon", "version = 0.10.1", true],
  ["framework chronos", "version = 2.4.0", true],
  ["framework marathon", "version = 0.11.0", false],
  ["framework chronos", "version = 2.5.0", false],
])("home of %s with {%s} is first on the PATH: %s", (role, settings, isOnPath) => {
  const paths = assigned(clusterWith("os = debian12", role, `${settings}  jvm { home = "/opt/java/" }`), "PATH");
  expect(paths.map((path) => path.split(":")[0])).toEqual(isOnPath ? ["/opt/java/bin"] : []);
});
