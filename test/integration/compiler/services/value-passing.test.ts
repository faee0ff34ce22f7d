// Every value reaches its process unchanged, through service scripts, the shell, environment files, option files and
// the packages' wrappers. A value that can't be passed unchanged must be an error in the cluster file.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { isPrintable } from "../../../../src/compiler/catalog/types/text.ts";
import type { CompileResult } from "../../../../src/surfaces/library/api.ts";
import { compile } from "../../../helpers/library.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { hostileTexts } from "../../../helpers/hostile-text.ts";
import { runOverRoot } from "../../../helpers/overlay.ts";
import { waitTimeout } from "../../../helpers/timeouts.ts";
import { literal } from "../../../helpers/valid-cluster.ts";
import { lacks } from "../../../helpers/needs.ts";
import { environmentArgs } from "../../simulators/frameworks/environment.ts";
import { readJavaCommand } from "../../simulators/frameworks/jvm.ts";
import { readOptions } from "../../simulators/frameworks/options.ts";
import { installSimulators } from "../../simulators/install.ts";
import { loadFlags } from "../../simulators/mesos/flags.ts";
import { optionsOf } from "../../simulators/shared/options.ts";
import { resolverUnder } from "../../simulators/shared/settings.ts";

interface Case {
  readonly shell: "bash" | "dash";
  readonly mesos: readonly [packaging: "mesosphere" | "apache" | "tarball", release: string];
  readonly marathon: readonly [packaging: "mesosphere" | "tarball", release: string];
  readonly chronos: readonly [packaging: "mesosphere" | "tarball", release: string];
  /** Set if the node has other instances of these daemons, which use the packages' own files. */
  readonly instances?: "further";
}

const cases: readonly Case[] = [
  {
    shell: "dash",
    mesos: ["mesosphere", "0.23.0"],
    marathon: ["mesosphere", "0.10.0"],
    chronos: ["mesosphere", "2.4.0"],
  },
  { shell: "bash", mesos: ["apache", "1.11.0"], marathon: ["mesosphere", "1.4.13"], chronos: ["tarball", "3.0.2"] },
  { shell: "dash", mesos: ["tarball", "1.11.0"], marathon: ["tarball", "1.11.24"], chronos: ["mesosphere", "3.0.2"] },
  { shell: "bash", mesos: ["mesosphere", "1.4.3"], marathon: ["mesosphere", "1.5.8"], chronos: ["tarball", "2.1.0"] },
  { shell: "bash", mesos: ["tarball", "1.1.0"], marathon: ["tarball", "1.4.13"], chronos: ["mesosphere", "2.5.1"] },
  {
    shell: "dash",
    mesos: ["mesosphere", "1.4.3"],
    marathon: ["mesosphere", "1.4.13"],
    chronos: ["mesosphere", "3.0.2"],
    instances: "further",
  },
  {
    shell: "bash",
    mesos: ["tarball", "1.1.0"],
    marathon: ["tarball", "1.4.13"],
    chronos: ["tarball", "2.5.1"],
    instances: "further",
  },
];

const services = ["zookeeper", "mesos-master", "mesos-agent", "marathon", "chronos"] as const;
type ServiceName = (typeof services)[number];

/** The sections of a cluster file that hold a service's values, with their opening and closing text. */
const sections = {
  options: ["", ""],
  attributes: ["attributes {", "}"],
  environment: ["environment {", "}"],
  jvm: ["jvm { options = [", "] }"],
} as const;
type Section = keyof typeof sections;

interface Place {
  readonly service: ServiceName;
  readonly section: Section;
  readonly name: string;
}

/** A value on a line of its own. */
interface Assignment extends Place {
  readonly text: string;
}

const placesIn = (service: ServiceName, section: Section, names: readonly string[]): readonly Place[] =>
  names.map((name) => ({ service, section, name }));

const numbered = (prefix: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${String(index)}`);

const secrets = ["http_credentials", "ssl_keystore_password", "mail_password"];

/** Options that accept any string, and an equal number of variables, attributes and system properties. */
const places: readonly Place[] = [
  ...placesIn("mesos-master", "options", ["cluster"]),
  ...placesIn("mesos-agent", "options", ["docker_registry", "cgroups_root"]),
  ...placesIn("marathon", "options", [
    ...["framework_name", "http_realm", "env_vars_prefix", "mesos_authentication_principal", "mesos_user"],
    ...["http_credentials", "ssl_keystore_password"],
  ]),
  ...placesIn("chronos", "options", [
    ...["mesos_framework_name", "cluster_name", "http_realm", "mail_from", "mail_user", "graphite_group_prefix"],
    ...["mail_password", "ssl_keystore_password"],
  ]),
  ...placesIn("mesos-agent", "attributes", numbered("a", 30)),
  ...services.flatMap((service) => placesIn(service, "environment", numbered("V", 60))),
  ...placesIn("marathon", "jvm", numbered("p", 20)),
  ...placesIn("chronos", "jvm", numbered("p", 20)),
];

interface ClusterFile {
  readonly text: string;
  /** The secrets. */
  readonly environment: Readonly<Record<string, string>>;
  /** The value on each line. */
  readonly lines: readonly (Assignment | undefined)[];
}

function clusterFileOf(each: Case, given: readonly Assignment[]): ClusterFile {
  const { mesos, marathon, chronos, instances } = each;
  const named = (name: string): string => (instances === undefined ? "" : name);
  const taskUser = given.some(({ name }) => name === "mesos_user") ? "" : "mesos_user = root";
  const roles: Readonly<Record<ServiceName, string>> = {
    zookeeper: "ensemble main on m1 { packaging = tarball  user = zookeeper",
    "mesos-master": `masters on m1 { packaging = ${mesos[0]}`,
    "mesos-agent": `agents${named(" a")} on m1 { packaging = ${mesos[0]}  work_dir = "/var/lib/agent"`,
    marathon: `framework marathon${named(" as b")} on m1 { packaging = ${marathon[0]}  ${taskUser}`,
    chronos: `framework chronos${named(" as c")} on m1 { packaging = ${chronos[0]}  zk_path = /chronos${named("-c")}  chronos.user = root`,
  };
  const versions = `versions { mesos = ${mesos[1]}  marathon = ${marathon[1]}  chronos = ${chronos[1]} }`;
  const lines: { readonly text: string; readonly value?: Assignment }[] = [
    { text: `cluster c { os = debian7  ${versions} }` },
    { text: "node m1 at 10.0.0.1" },
    ...(instances === undefined ? [] : firstInstances(each).map((text) => ({ text }))),
  ];
  for (const service of services) {
    lines.push({ text: roles[service] });
    for (const [section, [before, after]] of Object.entries(sections)) {
      const values = given.filter((value) => value.service === service && value.section === section);
      if (values.length === 0) continue;
      lines.push({ text: before }, ...values.map((value) => ({ text: lineOf(value), value })), { text: after });
    }
    lines.push({ text: "}" });
  }
  return {
    text: lines.map(({ text }) => text).join("\n"),
    environment: Object.fromEntries(given.map((value) => [variableOf(value), value.text])),
    lines: lines.map(({ value }) => value),
  };
}

const firstInstances = ({ mesos, marathon, chronos }: Case): readonly string[] => [
  `agents on m1 { packaging = ${mesos[0]}  port = 5052  environment { V0 = first } }`,
  `framework marathon on m1 { packaging = ${marathon[0]}  http_port = 8081  environment { V0 = first }  mesos_user = root }`,
  `framework chronos on m1 { packaging = ${chronos[0]}  http_port = 4500  environment { V0 = first }  zk_path = /chronos  chronos.user = root }`,
];

function lineOf(value: Assignment): string {
  const { section, name, text } = value;
  if (section === "jvm") return `${literal(`-D${name}=${text}`)},`;
  return `${name} = ${secrets.includes(name) ? `secret("env:${variableOf(value)}")` : literal(text)}`;
}

const variableOf = ({ service, name }: Place): string => `${service}_${name}`.replaceAll("-", "_");

/** Compiles the cluster without the values that are errors. */
async function compileAccepted(
  each: Case,
  given: readonly Assignment[],
): Promise<{ readonly compiled: CompileResult; readonly accepted: readonly Assignment[] }> {
  const { text, environment, lines } = clusterFileOf(each, given);
  const compiled = await compile({ source: { text }, environment });
  const errors = compiled.diagnostics.filter(({ severity }) => severity === "error");
  if (errors.length === 0) return { compiled, accepted: given };
  const refused = new Set(errors.map(({ range }) => lines[range.start.line - 1]));
  expect(errors.filter(({ range }) => lines[range.start.line - 1] === undefined)).toEqual([]);
  return compileAccepted(
    each,
    given.filter((value) => !refused.has(value)),
  );
}

/** Replaces a daemon, and writes its arguments and environment to files named after the service. */
const recorder = (name: string, before = ""): string => `#!/bin/sh
${before}
name=${name}
for word; do case $word in mesosphere.marathon.Main | */marathon-assembly-*.jar) name=marathon ;; *.scheduler.Main) name=chronos ;; esac; done
env -0 >"/received/$name.env"
printf '%s\\0' "$@" >"/received/$name.new"
mv "/received/$name.new" "/received/$name.args"
exec sleep 600
`;

/** Adds the packages' start scripts to the node's files, with stub daemons that record how they were started. */
function install({ mesos, marathon, chronos }: Case, tree: string, zkServer: string): void {
  installSimulators(new Map(), {
    tree,
    root: "",
    versions: { mesos: mesos[1], marathon: marathon[1], chronos: chronos[1] },
    packaging: { mesos: mesos[0], marathon: marathon[0], chronos: chronos[0] },
  });
  const sbin = mesos[0] === "tarball" ? `/opt/mesos-${mesos[1]}/sbin` : "/usr/sbin";
  const executables = {
    [`${sbin}/mesos-master`]: recorder("mesos-master"),
    [`${sbin}/mesos-slave`]: recorder("mesos-agent"),
    [`${sbin}/mesos-agent`]: recorder("mesos-agent"),
    "/usr/local/bin/java": recorder("java"),
    [zkServer]: recorder("zookeeper", ". /etc/zookeeper/conf/zookeeper-env.sh"),
  };
  for (const [path, text] of Object.entries(executables)) {
    mkdirSync(dirname(tree + path), { recursive: true });
    rmSync(tree + path, { force: true });
    writeFileSync(tree + path, text, { mode: 0o755 });
  }
}

/** $1: the files of the node; $2: the shell for sh; others: the scripts. */
const startAll = `
rm -rf "$root/etc/zookeeper"
cp -a --remove-destination "$1/." "$root"
ln -sf "$2" "$root/bin/sh"
mkdir "$root/received"
chmod 777 "$root/received"
tree=$1
shift 2
for name; do
  (chroot "$root" "/etc/init.d/$name" start >"$tree/output.$name" 2>&1 || cat "$tree/output.$name") &
done
wait
# A wrapper takes some time before it executes the daemon.
for tenth in $(seq ${String(waitTimeout / 100)}); do
  [ "$(ls "$root/received" | grep -c 'args$')" -lt $# ] || break
  sleep 0.1
done
cp -a "$root/received" "$tree/received"
`;

/** Looks up the values that a daemon received. */
type Received = Readonly<Partial<Record<Section, (name: string) => string | undefined>>>;

/** Parses options like the daemon itself. */
function readReceived(tree: string, service: ServiceName, { mesos, marathon, chronos }: Case): Received {
  const read = (kind: string): string[] =>
    readFileSync(join(tree, "received", `${service}.${kind}`), "utf8")
      .split("\0")
      .slice(0, -1);
  const args = read("args");
  const variables = Object.fromEntries(
    read("env").map((line) => [line.slice(0, line.indexOf("=")), line.slice(line.indexOf("=") + 1)]),
  );
  const environment = (name: string): string | undefined => variables[name];
  if (service === "zookeeper") return { environment };
  if (service === "mesos-master" || service === "mesos-agent") {
    const [, version] = mesos;
    const options = optionsOf(service, version);
    const flags = loadFlags({ version, options, args, environment: variables, place: resolverUnder(tree) });
    const items = (flags.text("attributes") ?? "").replaceAll(/\s/g, "").split(";");
    const pairs = new Map(items.map((item) => item.split(/:(.*)/s, 2) as [string, string]));
    return { environment, options: (name) => flags.text(name), attributes: (name) => pairs.get(name) };
  }
  const [, version] = service === "marathon" ? marathon : chronos;
  const java = readJavaCommand(args);
  const own = service === "marathon" ? environmentArgs(version, variables) : [];
  const options = readOptions(optionsOf(service, version), [...own, ...java.args]);
  return { environment, options, jvm: (name) => java.properties.get(name) };
}

describe.skipIf(lacks("namespaces", "start-stop-daemon", "dash"))("values reach their process", async () => {
  // In full, these are 11,640 values.
  const batches = await fc.sample(hostileTexts(isPrintable, places.length), runs(6));

  test.each(
    cases.flatMap((each) =>
      batches.map((texts, batch) => [each.mesos.join(" "), each.marathon.join(" "), batch, each, texts] as const),
    ),
  )("with Mesos %s and Marathon %s, round %i", async (_, __, ___, each, texts) => {
    const given = places.map((place, index): Assignment => ({ ...place, text: texts[index] ?? "" }));
    const { compiled, accepted } = await compileAccepted(each, given);
    expect(accepted.length).toBeGreaterThan(given.length * 0.8);
    const out = temporaryFolder();
    await compiled.write(out);
    const tree = join(out, "m1");
    const [node] = compiled.nodes();
    install(each, tree, String(node?.services.find(({ name }) => name === "zookeeper")?.command[0]));
    const all = node?.services.map(({ name }) => name) ?? [];
    const names = all.filter((name) => !all.some((other) => /^-[abc]$/.test(other.replace(name, ""))));
    const { stdout, stderr } = await runOverRoot(startAll, tree, each.shell, ...names);
    expect(stdout + stderr).toBe("");
    const arrived = new Map(services.map((service) => [service, readReceived(tree, service, each)]));
    const altered = accepted.flatMap((value) => {
      const found = arrived.get(value.service)?.[value.section]?.(value.name);
      // By definition, a final newline is not part of a secret.
      const expected = secrets.includes(value.name) ? value.text.replace(/\n$/, "") : value.text;
      return found === expected ? [] : [{ ...value, found }];
    });
    expect(altered).toEqual([]);
  });
});
