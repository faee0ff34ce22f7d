// The files of target directories, and the types of their content. targets/schemas/ has a schema for each type.
import type { MessageFacts } from "../catalog/message.ts";
import type { OptionFacts } from "../catalog/option.ts";
import type { Shape, Shapes } from "../catalog/shape.ts";
import type { Source } from "../text/source.ts";
import type {
  BackupSource,
  ClientFacts,
  FirewallSource,
  GuardSource,
  LogSource,
  InitManifest,
  Platform,
  DaemonManifest,
  Template,
} from "./target.ts";

/** A directory with a manifest: a daemon or an init system. */
export interface RawTarget {
  readonly manifest: Source;
  /** `options/*.json`. */
  readonly options: readonly Source[];
  /** `*.hbs`. */
  readonly templates: readonly Template[];
  /** `messages.json`, if there is one. */
  readonly messages: readonly Source[];
}

/** All files of a target directory, sorted by path and not yet parsed. */
export interface RawTargets {
  readonly targets: readonly RawTarget[];
  /** `platforms/*.json`: one operating system each. */
  readonly platforms: readonly Source[];
  /** `variables/*.json`: the environment variables of a library, which apply to every daemon that uses it. */
  readonly variables: readonly Source[];
  /** `shapes/*.json`: the fields of JSON options. */
  readonly shapes: readonly Source[];
  /** `clients/*.json`: ZooKeeper clients, such as Kafka. */
  readonly clients: readonly Source[];
  /** `guard/`. Only the built-in one is used. */
  readonly guard: GuardSource;
  readonly log: LogSource;
  /** `backup/`. Only the built-in one is used. */
  readonly backup: BackupSource;
  /** `firewall/`. Only the built-in one is used. */
  readonly firewall: FirewallSource;
}

/** An option as declared in a file, with its data for all versions. */
export type OptionRow = Omit<OptionFacts, "environment" | "shapes" | "takesFileUrl"> & {
  /**
   * The environment variable that sets the option; null if there is none.
   * @pattern ^[A-Za-z_][A-Za-z0-9_]*$
   * @expects the name of an environment variable, or null
   */
  environment?: string | null;
  /** @hidden */
  shapes?: Shapes;
  /** @hidden */
  takesFileUrl?: boolean;
};

export function isInitManifest(manifest: unknown): manifest is InitManifest {
  return typeof manifest === "object" && manifest !== null && "flavours" in manifest;
}

/** @expects a list of options */
export type OptionsFile = readonly OptionRow[];

/** @expects a list of messages */
export type MessagesFile = readonly MessageFacts[];

/**
 * @propertyNames { "pattern": "^[a-z][a-z0-9-]*$", "expects": "a lowercase name such as \"rate-limit\"" }
 * @expects an object with a shape for each name
 */
export type ShapesFile = Readonly<Record<string, Shape>>;

/** The type that each schema describes. */
export interface SchemaTypes {
  readonly program: DaemonManifest;
  readonly init: InitManifest;
  readonly options: OptionsFile;
  readonly platform: Platform;
  readonly client: ClientFacts;
  readonly shapes: ShapesFile;
  readonly messages: MessagesFile;
}
