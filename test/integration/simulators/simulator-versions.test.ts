// Every version accepts the command line that results from the compiled files and the packages' wrappers.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { compile, type CompileResult } from "../../../src/surfaces/library/api.ts";
import { reveal } from "../../../src/support/secret.ts";
import { contentsOf, temporaryFolder } from "../../helpers/folder.ts";
import { targets } from "../../helpers/init.ts";
import { environmentArgs } from "./frameworks/environment.ts";
import { checkFiles, readJavaCommand } from "./frameworks/jvm.ts";
import { readOptions } from "./frameworks/options.ts";
import { installSimulators, type InstallOptions } from "./install.ts";
import { loadFlags } from "./mesos/flags.ts";
import { installNode } from "./harness/node.ts";
import { makeProcesses } from "./harness/processes.ts";
import { optionsOf } from "./shared/options.ts";
import { isFrom } from "./shared/versions.ts";
import { resolverUnder, type PathResolver, type Versions } from "./shared/settings.ts";
import { stated } from "../../helpers/statements.ts";

/** Replaces the daemon, and prints its arguments and environment, separated by NUL. */
const printArguments = `#!/bin/sh\nfor word; do printf '%s\\0' "$word"; done\nprintf '\\0'\nenv -0\n`;

interface Shown {
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly place: PathResolver;
}

type MesosPackaging = InstallOptions["packaging"]["mesos"];

type Installed = Pick<InstallOptions, "versions" | "packaging">;

const folder = temporaryFolder({}, afterAll);

/**
 * Most versions get the same files and scripts as another one, apart from the version number. Each such set starts
 * once.
 */
const started = new Map<string, Promise<Shown>>();

/** Compiles a cluster, installs the scripts, and starts services whose daemons only print how they were started. */
async function compiled(others: Partial<Versions>, mesos: MesosPackaging, roles: string) {
  const versions = { mesos: "0.23.0", marathon: "0.10.0", chronos: "2.4.0", ...others };
  const pins = Object.entries(versions).map(([daemon, version]) => `${daemon} = ${version}`);
  const text = `cluster c { os = debian12  cgroups = ${mesos === "aventer" ? "v2" : "v1"}  packaging = ${mesos}
    versions { zookeeper = 3.8.0  ${pins.join("  ")} } }
    node m1 at 10.0.0.1
    node a1 at 10.0.0.2
    ensemble main on m1 { packaging = debian }
    ${roles}`;
  const result = await compile({ source: { text: stated(text) }, folder, environment: { LOGIN: "a:b" } });
  expect(result.diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  const frameworks = mesos === "tarball" ? "tarball" : "mesosphere";
  const installed: Installed = { versions, packaging: { mesos, marathon: frameworks, chronos: frameworks } };
  const scripts = scriptsOf(installed);
  const nodes = [...result.nodes()];
  return (name: string, service: string): Promise<Shown> => {
    const files = nodes.find(({ node }) => node === name)?.files.map(({ path, content }) => [path, reveal(content)]);
    const all = JSON.stringify([service, files, scripts]);
    const key = Object.entries(versions).reduce((rest, [daemon, version]) => rest.replaceAll(version, daemon), all);
    const shown = started.get(key) ?? startService(result, installed, name, service);
    started.set(key, shown);
    return shown;
  };
}

/** The scripts from the packages or tarballs, without the options of the simulated daemons. */
function scriptsOf(installed: Installed): readonly (readonly string[])[] {
  const tree = mkdtempSync(join(folder, "scripts-"));
  installSimulators(new Map(), { ...installed, tree, root: "" });
  const scripts = Object.entries(contentsOf(tree)).filter(([path]) => !path.endsWith("settings.json"));
  rmSync(tree, { recursive: true });
  return scripts;
}

async function startService(
  result: CompileResult,
  installed: Installed,
  name: string,
  service: string,
): Promise<Shown> {
  const {
    versions,
    packaging: { mesos },
  } = installed;
  const out = join(mkdtempSync(join(folder, "started-")), "out");
  await result.write(out);
  const node = installNode(makeProcesses(), new Map(), join(out, name), installed);
  const prefix =
    mesos === "tarball" ? `opt/mesos-${versions.mesos}/sbin` : mesos === "aventer" ? "usr/bin" : "usr/sbin";
  const agent = isFrom(versions.mesos, "1.0.0") ? [`${prefix}/mesos-agent`] : [];
  for (const path of [`${prefix}/mesos-master`, `${prefix}/mesos-slave`, ...agent, "usr/local/bin/java"])
    writeFileSync(join(node.root, path), printArguments);
  const running = node.startService(service);
  expect([await running.end, running.output()]).toEqual([0, expect.stringContaining("\0\0")]);
  const [words = "", variables = ""] = running.output().split(/\0\0(.*)/s);
  const environment = variables.split("\0").map((entry) => entry.split(/=(.*)/s, 2));
  const place = resolverUnder(node.root);
  return { args: words.split("\0"), environment: Object.fromEntries(environment) as Record<string, string>, place };
}

const versionsOf = (daemon: string): readonly string[] => targets.daemons.get(daemon)?.releases ?? [];

const mesosCases = versionsOf("mesos-master").flatMap((mesos): [string, MesosPackaging][] => {
  if (isFrom(mesos, "1.11.0-0.4.0")) return [[mesos, "aventer"]];
  const apache: [string, MesosPackaging][] = isFrom(mesos, "1.5.0") ? [[mesos, "apache"]] : [];
  return [[mesos, "mesosphere"], [mesos, "tarball"], ...apache];
});

test.for(mesosCases)("Mesos %s from %s", async ([version, packaging]) => {
  const start = await compiled(
    { mesos: version },
    packaging,
    `masters on m1 {
      zk_session_timeout = 20s  cluster = "the big one"  quiet = true  log_dir = "/var/log/mesos"
      recovery_${isFrom(version, "1.0.0") ? "agent" : "slave"}_removal_limit = "50%"
      ${isFrom(version, "0.20.0") ? "acls = { permissive: false }" : ""}
    }
    agents on a1 {
      attributes { rack = "a"  generation = 3 }  resources { cpus = 8  mem = 30GB  ports = [31000..32000, 40000..40100] }
      registration_backoff_factor = 30s  gc_delay = 2d  strict = false
    }`,
  );
  const flagsOf = async (node: string, service: string, daemon: string) =>
    loadFlags({ version, options: optionsOf(daemon, version), ...(await start(node, service)) });
  const master = await flagsOf("m1", "mesos-master", "mesos-master");
  expect(["zk", "quorum", "cluster", "quiet"].map((name) => master.text(name))).toEqual([
    ...["zk://10.0.0.1:2181/mesos", "1", "the big one", "true"],
  ]);
  const isRenamed = packaging === "aventer" || (packaging === "tarball" && isFrom(version, "1.0.0"));
  const agent = await flagsOf("a1", isRenamed ? "mesos-agent" : "mesos-slave", "mesos-agent");
  expect(["master", "strict", "attributes"].map((name) => agent.text(name))).toEqual([
    ...["zk://10.0.0.1:2181/mesos", "false", expect.stringMatching(/^(?:rack:a;generation:3|generation:3;rack:a)$/)],
  ]);
  expect(agent.text("resources")).toMatch(/cpus:8.*mem:30720/);
});

describe.each(["mesosphere", "tarball"] as const)("from %s", (packaging) => {
  test.for(versionsOf("marathon"))("Marathon %s", async (marathon) => {
    const hasToggles = isFrom(marathon, "0.13.0");
    const start = await compiled(
      { marathon, mesos: isFrom(marathon, "1.3.0") ? "1.11.0" : "0.23.0" },
      packaging,
      `masters on m1
      framework marathon on m1 { failover_timeout = 7d  checkpoint = ${String(!hasToggles)}  framework_name = "batch"
        local_port_min = 11000  http_credentials = secret("env:LOGIN")  mesos_user = root }`,
    );
    const { args, environment, place } = await start("m1", "marathon");
    const java = readJavaCommand(args);
    if (packaging === "tarball" || isFrom(marathon, "1.5.0")) checkFiles(java, environment, place);
    const own = environmentArgs(marathon, environment);
    const options = readOptions(optionsOf("marathon", marathon), [...own, ...java.args]);
    const names = ["master", "zk", "failover_timeout", "checkpoint", "local_port_min", "http_credentials"];
    expect([java.mainClass, ...names.map(options)]).toEqual([
      ...["mesosphere.marathon.Main", "zk://10.0.0.1:2181/mesos", "zk://10.0.0.1:2181/marathon", "604800"],
      ...[String(!hasToggles), "11000", "a:b"],
    ]);
  });

  test.for(versionsOf("chronos"))("Chronos %s", async (chronos) => {
    const start = await compiled(
      { chronos, mesos: "1.11.0" },
      packaging,
      "masters on m1\nframework chronos on m1 { failover_timeout = 7d  mesos_task_mem = 256  mail_ssl = true  zk_path = /chronos  chronos.user = root }",
    );
    const { args } = await start("m1", "chronos");
    const options = readOptions(optionsOf("chronos", chronos), readJavaCommand(args).args);
    const names = ["master", "zk_hosts", "zk_path", "http_port", "mail_ssl"];
    expect([...names.map(options), Number(options("mesos_task_mem"))]).toEqual([
      ...["zk://10.0.0.1:2181/mesos", "10.0.0.1:2181", "/chronos", "4400", "true", 256],
    ]);
  });
});
