// Compares the projects that mesosc resolves with the output of the real `docker compose config`, which needs no engine.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { listServices, resolveProject, selectedBy } from "../../../../src/readers/hosts/containers/compose/compose.ts";
import type { ContainerSpec } from "../../../../src/readers/hosts/containers/container-spec.ts";
import { createNodeFiles, storeOf } from "../../../../src/readers/hosts/files/node-files.ts";
import { unknownMarker } from "../../../../src/readers/hosts/syntax/shell-words.ts";
import { toText } from "../../../../src/readers/hosts/syntax/traced.ts";
import { acceptedKeys, rejectedKeys, serviceWithKeys } from "../../../helpers/compose-keys.ts";
import { seed } from "../../../helpers/fuzz.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { fromConda } from "../../compiler/clients/products.ts";
import { generatedProject, type GeneratedProject } from "./generate.ts";

const home = fromConda("docker-compose", "5.5.1");

interface RealService {
  readonly image: string;
  readonly environment?: Readonly<Record<string, string>>;
  readonly command?: readonly string[] | null;
  readonly ports?: readonly { readonly target: number; readonly published?: string }[];
  readonly volumes?: readonly { readonly source?: string; readonly target: string }[];
}

/** The properties that are compared, with sorted ports and volumes. */
interface Summary {
  readonly image: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly command: readonly string[];
  readonly ports: readonly string[];
  readonly volumes: readonly string[];
}

/** Undefined if Compose rejects the project. */
function runCompose({ files, named }: GeneratedProject): Readonly<Record<string, Summary>> | undefined {
  const words = [...named.flatMap((file) => ["--file", file]), "--project-name", "test", "config", "--format", "json"];
  const cwd = temporaryFolder(files);
  const { status, stdout } = spawnSync(join(home ?? "", "bin/docker-compose"), words, {
    cwd,
    env: { HOME: cwd },
    encoding: "utf8",
  });
  if (status !== 0) return undefined;
  // The output is a Compose file again, so it escapes each dollar sign.
  const { services } = JSON.parse(stdout.replaceAll("$$", "$")) as { services: Record<string, RealService> };
  return Object.fromEntries(Object.entries(services).map(([name, service]) => [name, summarizeReal(service)]));
}

function summarizeReal({ image, environment = {}, command, ports = [], volumes = [] }: RealService): Summary {
  return {
    image,
    environment,
    command: command ?? [],
    ports: ports.map(({ published = "", target }) => `${published}:${target}`).sort(),
    volumes: volumes.map(({ source = "", target }) => describeVolume(source, target)).sort(),
  };
}

/** Compose makes a relative source absolute, so only its last part is compared. */
function describeVolume(source: string, target: string): string {
  return `${source.replace(/.*\//, "")}:${target.replace(/\/$/, "")}`;
}

function runReader({ files, named }: GeneratedProject): Readonly<Record<string, Summary>> {
  const tree = createNodeFiles(
    storeOf(Object.entries(files).map(([path, content]) => ({ kind: "file", path: `/${path}`, content }))),
  );
  const project = resolveProject(named, tree);
  if (project === undefined) return {};
  const active = selectedBy({ options: new Map(), services: [] }, project);
  const services = listServices(project, tree).flatMap(({ compose }) => compose?.spec ?? []);
  return Object.fromEntries(
    services.filter(({ name }) => active.has(name)).map((facts) => [facts.name, summarize(facts)]),
  );
}

function summarize({ image, variables, command, ports = [], mounts = [] }: ContainerSpec): Summary {
  return {
    image,
    // A variable of the shell is unknown to mesosc, and Compose runs without any here.
    environment: Object.fromEntries(
      variables.map(({ origin, text }) => [origin.name.text, text.replaceAll(unknownMarker, "")]),
    ),
    command: command.map(toText),
    ports: ports.map(({ published = "", target }) => `${published}:${target.text}`).sort(),
    volumes: mounts.map(({ source = "", target }) => describeVolume(source, target.text)).sort(),
  };
}

describe.skipIf(home === undefined)("docker compose config", async () => {
  const projects = await fc.sample(generatedProject, { numRuns: 120, seed });

  test.each(projects.map((project, index) => [index, project] as const))(
    "resolves project %i like mesosc",
    (_, project) => {
      expect(runReader(project), JSON.stringify(project)).toEqual(runCompose(project));
    },
  );

  test.each(rejectedKeys)("rejects %j", (keys) => {
    expect(runCompose({ files: { "compose.yaml": serviceWithKeys(keys) }, named: [] })).toBeUndefined();
  });

  test.each(acceptedKeys)("accepts %j", (keys) => {
    expect(runCompose({ files: { "compose.yaml": serviceWithKeys(keys) }, named: [] })).toBeDefined();
  });
});
