// Import marks each unsafe value that it keeps, and every default that it can turn off is either marked or known to be harmless.
import { assert, expect, test } from "vitest";
import { exampleIssuedFiles } from "../../../../src/compiler/checks/tls/example-certificate.ts";
import { optionKey } from "../../../../src/compiler/link/values/language-settings.ts";
import type { DaemonTarget } from "../../../../src/compiler/targets/target.ts";
import { findUnsafeValues } from "../../../../src/readers/import/report/unsafe-values.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { importAgain } from "../../../helpers/import-again.ts";
import { targets } from "../../../helpers/init.ts";

const clusterFile = (roles: string, address = "10.0.0.[1..3]"): string =>
  `cluster c { os = debian12  firewall = none }\nnode m[1..3] at ${address}\n${roles}\n`;

const current = "packaging = tarball  version = 3.9.7";
const ensemble = (settings = ""): string => `ensemble main on m* { ${current}  ${settings} }`;
const framework = (declaration: string): string => `${ensemble()}\nmasters on m*\nframework ${declaration}`;
const master = 'MESOS_MASTER = "10.0.0.1:5050"';

/** The line below each `TODO`, except for the firewall's. */
async function markedLines(source: string): Promise<readonly string[]> {
  const { checked } = analysisOf(source, { otherFiles: exampleIssuedFiles });
  assert(checked !== undefined);
  const { text, unsafeValues, comparison } = await importAgain(checked);
  expect(comparison?.flatMap(({ differences }) => differences)).toEqual([]);
  const lines = [...text.matchAll(/^ *# TODO: .*; .*\n(?=(?: *#.*\n)* *(.*))/gm)].map(([, line = ""]) => line);
  expect(lines).toHaveLength(unsafeValues);
  expect(lines[0]).toBe("firewall = none");
  return lines
    .slice(1)
    .map((line) => line.replaceAll(/ +/g, " "))
    .toSorted();
}

test.each([
  [ensemble(), []],
  [ensemble("user = root"), ["user = root"]],
  [ensemble("autopurge.purgeInterval = 0"), ["autopurge.purgeInterval = 0"]],
  [ensemble("snapshotSizeFactor = 0.33"), ["snapshotSizeFactor = 0.33"]],
  ["ensemble main on m* { forceSnapshotSync = true }", ["forceSnapshotSync = true"]],
  ["ensemble main on m* { forceSnapshotSync = false }", ["forceSnapshotSync = false"]],
  [ensemble("environment { JMXLOCALONLY = unset }"), ["environment { JMXLOCALONLY = unset }"]],
  [ensemble("environment { JMXPORT = 9010 }"), ["environment { JMXPORT = 9010 }"]],
  [ensemble("environment { JMXPORT = 9010  JMXAUTH = true }"), []],
  [ensemble("tls = true"), []],
  [ensemble("tls = true  clientPort = 2181"), ["secureClientPort = 2281"]],
  [framework("marathon on m1 { version = 1.9.109  mesos_user = nobody }"), []],
  [framework("marathon on m1 { version = 1.9.109  mesos_user = root }"), ["mesos_user = root"]],
  [framework("chronos as batch on m1 { jvm { version = 8 }  chronos.user = root }"), ["chronos.user = root"]],
  [framework("mesos-dns on m1 { resolvers = [8.8.8.8] }"), ["resolvers = "]],
  [
    framework(`m3s on m1 { ${master}  FRAMEWORK_USER = root  K3S_TOKEN = unset  DS_MYSQL_PASSWORD = unset }`),
    ["DS_MYSQL_PASSWORD = unset", "FRAMEWORK_USER = root", "K3S_TOKEN = unset"],
  ],
])("import of %j marks %j", async (roles, settings) => {
  const lines = await markedLines(clusterFile(roles));
  expect(lines).toEqual(settings.map((setting): unknown => expect.stringContaining(setting)));
});

test("import marks a port that isn't bound to a loopback node's address", async () => {
  const source = clusterFile(`ensemble main on m1 { ${current}  clientPortAddress = unset }`);
  const lines = await markedLines(source.replace(/^node .*/m, "node m1 at 127.0.0.1"));
  expect(lines).toEqual([expect.stringContaining("clientPortAddress = unset")]);
});

/** The defaults of mesosc that import can turn off without a `TODO`, by reason. */
const unmarked = {
  "locates the data or the other daemons": `dataDir clientPort work_dir webui_dir zk zk_hosts zk_path master quorum
    hostname http_port FRAMEWORK_HOSTNAME FRAMEWORK_NAME quorumListenOnAllIPs`,
  "only affects whether the daemon starts, and it runs": "tickTime initLimit syncLimit systemd_enable_support",
  "only affects where the start script looks for files": "ZOOCFGDIR ZOO_LOG_DIR LOG_DIR",
  "follows from `users` or `tls`, which import doesn't write":
    "authProvider.sasl sessionRequireClientSASLAuth fips-mode executor_environment_variables",
  "is reported by `instances-interfere`":
    "runtime_dir cgroups_root docker_kill_orphans fetcher_cache_dir docker_store_dir appc_store_dir docker_volume_checkpoint_dir",
};

/** The settings with which a daemon runs without mesosc's defaults, and the settings that they require. */
function* overridesOf(target: DaemonTarget): Iterable<readonly [name: string, settings: string]> {
  for (const [name, derivation] of Object.entries(target.derived)) {
    if (target.options.get(name)?.unsafeDefault !== undefined) continue;
    // Older versions are unsafe whatever this option's value is.
    const version =
      name === "snapshotSizeFactor" ? "3.9.7" : typeof derivation === "object" ? derivation.until : undefined;
    yield [name, `${name} = unset  ${version === undefined ? "" : `version = ${version}  packaging = tarball`}`];
  }
  for (const { name, unsafeDefault } of target.options.values()) {
    const value = name === "log_dir" ? "unset" : unsafeDefault?.keep;
    if (unsafeDefault !== undefined) yield [name, `${optionKey(target, name)} = ${value}`];
  }
  for (const [packaging, layouts] of Object.entries(target.packagings)) {
    for (const [name, value] of layouts.flatMap(({ service }) => Object.entries(service.environment ?? {}))) {
      // The service needs its own paths, such as that of libmesos.
      if (value !== "{libmesos}") yield [name, `packaging = ${packaging}  environment { ${name} = unset }`];
    }
  }
}

test("no other default can be turned off without a TODO", () => {
  const missing = new Set<string>();
  for (const target of targets.daemons.values()) {
    const role = { ensemble: "ensemble other", framework: `framework ${target.name}` }[target.role as string];
    for (const [name, settings] of overridesOf(target)) {
      const { cluster } = analysisOf(clusterFile(`${role ?? target.role} on m* { ${settings} }`));
      assert(cluster !== undefined);
      const lines = findUnsafeValues(cluster).map(({ span }) => span.source.text.slice(span.start));
      const isMarked = lines.some((rest) => rest.startsWith("unset") || rest.split(" ")[0]?.endsWith(name));
      if (!isMarked) missing.add(name);
    }
  }
  const listed = Object.values(unmarked).flatMap((names) => names.split(/\s+/));
  expect([...missing].toSorted()).toEqual(listed.toSorted());
});
