// Collects service definitions for the tests with real init systems: from every example on every kind of operating
// system, and from generated clusters with hostile values.
import * as fc from "fast-check";
import { inVersionRange } from "../../src/compiler/catalog/version.ts";
import { generate } from "../../src/compiler/generate/generate.ts";
import type { NodeTree, Service } from "../../src/compiler/generate/tree.ts";
import { reveal } from "../../src/support/secret.ts";
import { analysisOf, type Given } from "./analyze.ts";
import { languageExamples, goldenCaseInputs } from "./corpus.ts";
import { isFull, runs } from "./fuzz.ts";
import { packagingSettings, platformNamed, platformsWith, requiredSettings, targets } from "./init.ts";
import { withEveryLine } from "./every-line.ts";
import { validCluster } from "./valid-cluster.ts";
import { productVersions } from "../../src/compiler/targets/facts/product-versions.ts";

export interface Definition {
  /** The cluster file and node, for messages. */
  readonly from: string;
  readonly flavour: string;
  readonly path: string;
  readonly text: string;
  /** The service that it defines; undefined if it disables the service of a package. */
  readonly service: Service | undefined;
}

const definitionPath: Readonly<Record<string, RegExp>> = {
  systemd: /^\/etc\/systemd\/system\/([\w.-]+)\.service$/,
  upstart: /^\/etc\/init\/([\w.-]+)\.(?:conf|override)$/,
  sysv: /^\/etc\/(?:rc\.d\/)?init\.d\/([\w.-]+)$/,
};

/** The distinct definitions under `init` that `reader` reads, including those of `generated` random clusters. */
export async function definitionsUnder(init: string, generated: number, reader = init): Promise<readonly Definition[]> {
  const found = new Map<string, Definition>();
  const addNode = (from: string, flavour: string, { files, services, node }: NodeTree): void => {
    for (const { kind, path, content } of files) {
      const name = definitionPath[reader]?.exec(path)?.[1];
      const key = `${flavour} ${reveal(content)}`;
      if (kind === "link" || name === undefined || found.has(key)) continue;
      const service = services.find((each) => each.name === name);
      found.set(key, { from: `${from}: ${node}`, flavour, path, text: reveal(content), service });
    }
  };
  const add = (from: string, files: Readonly<Record<string, string>>, given: Given): "compiled" | "refused" => {
    const { checked } = analysisOf(files, given);
    if (checked === undefined) return "refused";
    const flavours = new Map(checked.nodes.map(({ name, platform }) => [name, platform.inits[init]]));
    for (const tree of generate(checked).nodes()) {
      const flavour = flavours.get(tree.node);
      if (flavour !== undefined) addNode(from, flavour, tree);
    }
    return "compiled";
  };
  for (const [from, text] of packagedClusters(init)) {
    if (add(from, { "cluster.mesos": text }, {}) === "refused") throw new Error(`${from} does not compile:\n${text}`);
  }
  const examples = [...goldenCaseInputs(), ...languageExamples()];
  const platforms = platformsWith(init);
  for (const [turn, os] of platforms.entries()) {
    // The examples are distributed over the operating systems. With FUZZ, each system gets all of them.
    const own = examples.filter((_, index) => isFull || index % platforms.length === turn);
    const variants = new Map(own.map((each) => [moved(each.files, os, init), each]));
    const results = [...variants].map(([text, { name, files, given }]) =>
      add(`${name} on ${os}`, { ...files, [Object.keys(files)[0] ?? ""]: text }, given),
    );
    // Some examples use packages that this operating system does not have.
    const compiled = results.filter((answer) => answer === "compiled").length;
    const least = isFull ? 10 : 10 / platforms.length;
    if (compiled < least) throw new Error(`only ${String(compiled)} examples compile on ${os} with ${init}`);
  }
  (await fc.sample(validCluster(init), runs(generated))).forEach((text, index) => {
    const answer = add(`generated ${String(index)}`, { "cluster.mesos": text }, {});
    if (answer === "refused") throw new Error(`does not compile:\n${text}`);
  });
  return [...found.values()];
}

/** Scripts that cover each line, ignoring comments, names, numbers and paths. shellcheck takes 0.3 s per script. */
export function differentScripts(scripts: readonly string[]): readonly string[] {
  return withEveryLine(scripts, (script) =>
    script
      .replaceAll(/^ *# (?!shellcheck).*/gm, "")
      .replaceAll(/(?<=\w[ =])[\w./:,-]+|(?<= )\/[\w./-]+/g, "word")
      .split("\n"),
  );
}

/** A labeled cluster file for each daemon in each packaging, on one operating system of each kind. */
export function packagedClusters(init: string): readonly (readonly [from: string, text: string])[] {
  return platformsWith(init).flatMap((os) =>
    [...targets.daemons.values()].flatMap((daemon) =>
      Object.entries(daemon.packagings).flatMap(([packaging, layouts]) => {
        const layout = layouts.findLast(({ families }) => families?.includes(platformNamed(os).family) ?? true);
        if (layout === undefined) return [];
        const releases = productVersions(daemon, layout)?.map((each) => each.release) ?? daemon.releases;
        const release = releases.findLast((each) => inVersionRange(layout, each)) ?? "";
        const version = layout.ofPlatform === true ? "" : `version = ${release}`;
        const master = daemon.options.has("MESOS_MASTER") ? 'MESOS_MASTER = "10.0.0.1:5050"' : "";
        const block = `{ ${packagingSettings(daemon, packaging)}  ${version}  ${master}  ${requiredSettings(daemon)} }`;
        const own = (kind: string): string => (daemon.role === kind ? block : "");
        const others = { agents: "agents", framework: `framework ${daemon.name}`, ensemble: "", masters: "" }[
          daemon.role
        ];
        const text = `cluster c { os = ${os}  cgroups = v2  init = ${init} }
node m[1..3] at 10.0.0.[1..3]
node x at 10.0.0.9
ensemble main on m[1..3] ${own("ensemble")}
masters on m[1..3] ${own("masters")}
${others === "" ? "" : `${others} on x ${block}`}
`;
        return [[`${daemon.title} (${packaging}) on ${os}`, text] as const];
      }),
    ),
  );
}

/** The main file, changed to another operating system and init system. It loses the settings that only Debian 12's ZooKeeper needs. */
function moved(files: Readonly<Record<string, string>>, os: string, init: string): string {
  const text = (Object.values(files)[0] ?? "").replaceAll(
    /\b(?:os|init)\s*=\s*[\w.]+|\bzookeeper += 3\.8\.0|\bforceSnapshotSync += true/g,
    "",
  );
  return text.replace(
    /\bcluster\s+([\w.-]+)(\s*\{)?/,
    (_, name: string, brace?: string) =>
      `cluster ${name} { os = ${os}  init = ${init} ${brace === undefined ? "}" : ""}`,
  );
}
