// Builds targets from the files of target directories. Options are parsed on first use.
import type { MessageFacts } from "../catalog/message.ts";
import { isNumeric } from "../catalog/number-range.ts";
import type { OptionFacts } from "../catalog/option.ts";
import type { Shape, Shapes } from "../catalog/shape.ts";
import type { Source } from "../text/source.ts";
import type {
  ClientFacts,
  InitManifest,
  InitTarget,
  Platform,
  DaemonManifest,
  DaemonTarget,
  Targets,
  VariableSet,
} from "./target.ts";
import { isInitManifest, type OptionRow, type RawTarget, type RawTargets } from "./target-files.ts";

/** The files must be valid and in the current format: either built in, or validated and converted by `loadTargets`. */
export function linkTargets(raw: RawTargets): Targets {
  const daemons = new Map<string, DaemonTarget>();
  const inits = new Map<string, InitTarget>();
  const variables = new Map(raw.variables.map((source) => [variableSetName(source), linkVariables(source)]));
  const shapes = linkShapes(raw.shapes);
  for (const target of raw.targets) {
    const manifest = JSON.parse(target.manifest.text) as InitManifest | DaemonManifest;
    if (isInitManifest(manifest))
      inits.set(manifest.name, {
        ...manifest,
        templates: templatesOf(target),
        guard: raw.guard,
        log: raw.log,
        backup: raw.backup,
        firewall: raw.firewall,
        source: target.manifest,
      });
    else daemons.set(manifest.name, linkDaemon(manifest, target, variables, shapes));
  }
  const platforms = raw.platforms.flatMap((source) => linkPlatform(JSON.parse(source.text) as Platform));
  const clients = lazy(() => {
    const all = raw.clients.map((source) => JSON.parse(source.text) as ClientFacts);
    return new Map(all.map((client) => [client.name, client]));
  });
  return {
    daemons,
    inits,
    platforms: new Map(platforms.map((platform) => [platform.name, platform])),
    variables,
    get clients() {
      return clients();
    },
  };
}

function linkPlatform(platform: Platform): readonly Platform[] {
  const { aliases = {} } = platform;
  const systems = [platform.name, ...(platform.systems ?? [])];
  return [platform, ...Object.entries(aliases).map(([name, title]) => ({ ...platform, name, title, systems }))];
}

/** `libprocess` for `targets/variables/libprocess.json`. */
export function variableSetName({ name }: Source): string {
  return name.slice(name.lastIndexOf("/") + 1).replace(/\.\w+$/, "");
}

/** Calls `make` on first use, and caches the result. */
function lazy<Made extends object>(make: () => Made): () => Made {
  let made: Made | undefined;
  return () => (made ??= make());
}

/** Reads the source on first use. */
function linkVariables(source: Source): VariableSet {
  const known = lazy(() => new Map((JSON.parse(source.text) as OptionFacts[]).map((facts) => [facts.name, facts])));
  return {
    get known() {
      return known();
    },
  };
}

const manifestDefaults = {
  images: [],
  derived: {},
  ports: [],
  leaks: [],
  rollout: { restart: "leader-last", until: "it serves again", added: "last", removed: "last" },
  status: { asks: [] },
  features: {},
  stateDirectories: [],
  runtimeDirectories: [],
  statePaths: [],
  identity: [],
  traits: {},
  authenticates: [],
  authenticatedPorts: [],
  taskAccess: [],
  contracts: {},
  cgroups: [],
  requiredCgroups: [],
  logDirectories: [],
  java: [],
  dependencies: [],
  freeVariables: [],
  notProperties: [],
  otherProperties: {},
  extraProperties: [],
  inLogs: [],
  fileUrls: {},
} as const satisfies Partial<DaemonTarget>;

function linkDaemon(
  manifest: DaemonManifest,
  raw: RawTarget,
  sets: ReadonlyMap<string, VariableSet>,
  shapes: Shapes,
): DaemonTarget {
  const options = lazy(() => {
    const rows = raw.options.flatMap(({ text }) => JSON.parse(text) as OptionRow[]);
    return new Map(rows.map((row) => [row.name, linkOption(row, manifest, shapes)]));
  });
  const optionNames = lazy(() => namesOf(options()));
  const messages = lazy(() => raw.messages.flatMap(({ text }) => JSON.parse(text) as MessageFacts[]));
  return {
    ...manifestDefaults,
    ...manifest,
    program: manifest.program ?? manifest.name,
    defaultRelease: manifest.defaultRelease ?? manifest.assumedRelease ?? manifest.releases.at(-1) ?? "",
    requiresVersion: manifest.defaultRelease === undefined && manifest.releases.length > 1,
    variables: (manifest.variables ?? []).map(({ from, prefix, program }) => ({
      prefix,
      program,
      get known() {
        return sets.get(from)?.known ?? new Map();
      },
    })),
    get options() {
      return options();
    },
    get optionNames() {
      return optionNames();
    },
    templates: templatesOf(raw),
    get messages() {
      return messages();
    },
    source: raw.manifest,
  };
}

function linkShapes(sources: readonly Source[]): Shapes {
  const all = lazy(
    () => new Map(sources.flatMap(({ text }) => Object.entries(JSON.parse(text) as Record<string, Shape>))),
  );
  return { get: (name) => all().get(name) };
}

export function templatesOf(raw: RawTarget): InitTarget["templates"] {
  return new Map(raw.templates.map((template) => [template.name, template]));
}

function namesOf(options: ReadonlyMap<string, OptionFacts>): readonly string[] {
  return [...options.values()].flatMap(({ name, aliases = [] }) => [name, ...aliases.map((alias) => alias.name)]);
}

/** Adds the environment variable, the shapes and the daemon's defaults for numbers to a freshly parsed row. */
function linkOption(
  row: OptionRow,
  { environmentPrefix: prefix, fileUrls = {}, numbers }: DaemonManifest,
  shapes: Shapes,
): OptionFacts {
  const { environment = prefix === undefined ? null : prefix + variableName(row.name) } = row;
  if (environment !== null) row.environment = environment;
  else if (row.environment === null) delete row.environment;
  if (row.shape !== undefined || row.type === "resources") row.shapes = shapes;
  if ((fileUrls[row.name] ?? fileUrls["*"]) !== undefined) row.takesFileUrl = true;
  return (numbers !== undefined && isNumeric(row) ? { ...numbers, ...row } : row) as OptionFacts;
}

function variableName(name: string): string {
  return name.toUpperCase().replaceAll(/[^A-Z0-9_]/g, "_");
}
