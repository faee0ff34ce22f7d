// The context that all steps of linking share.
import type { Version } from "../catalog/version.ts";
import type { Role } from "../model/cluster.ts";
import type { Targets } from "../targets/target.ts";
import type { Source, Span } from "../text/source.ts";
import type { Declarations } from "./names/declarations.ts";
import type { Findings } from "./names/findings.ts";
import type { Nodes } from "./nodes/nodes.ts";
import type { Selectors } from "./nodes/selectors.ts";
import type { Block, Entry } from "./values/blocks.ts";
import type { CertificateReader } from "./values/certificate-files.ts";
import type { Resolver } from "./values/resolve.ts";
import type { KnownEnsemble } from "./values/zk.ts";

/** The block that a deployment setting is in. An override is an `on` block. */
export type Level = "override" | "role" | "node" | "cluster";

/** For each setting that a service could read, the settings that the services use instead. A setting in use has itself. */
export type Precedence = Map<Entry, Map<Entry, Level>>;

export interface LinkContext extends Pick<Findings, "report" | "note"> {
  readonly targets: Targets;
  readonly resolver: Resolver;
  readonly certificates: CertificateReader;
  /** Makes a path absolute, if the file that has it is on a disk. */
  readonly resolvePath: (path: string, from: Source) => string;
  readonly selectors: Selectors;
  readonly cluster: { readonly name: string; readonly span: Span; readonly block: Block };
  /** `--as mesos=1.11.0`: versions that override the cluster file, by product name. */
  readonly versions: ReadonlyMap<string, Version>;
  /** The files of the complete cluster that this one amends, if there is one. */
  readonly baseSources: ReadonlySet<Source> | undefined;
  /** Filled in while the roles are linked. */
  readonly precedence: Precedence;
}

/** Clients are linked last, and can refer to any node or role. */
export interface ClientContext extends LinkContext {
  readonly declarations: Declarations;
  readonly nodes: Nodes;
  readonly roles: readonly Role[];
  readonly ensembles: ReadonlyMap<string, KnownEnsemble>;
}
