// The reasons for which a container's settings can differ from what its files show. Checks ask `lint/certainty.ts`.

export interface Uncertainty {
  readonly cause: UncertaintyCause;
  /** Completes a sentence about the container: "it has its own command". */
  readonly reason: string;
  /** For the cause `script`, the variables and options that the script may set. `server.N` is the list, and `myid` the ID. */
  readonly settingsWritten?: ReadonlySet<string>;
  /** For the cause `script`, the variables that the script reads. */
  readonly variablesRead?: ReadonlySet<string>;
}

export type UncertaintyCause =
  /** The image is built, or only resembles one that mesosc has data on. */
  | "assumed-image"
  /** A start script whose whole text is available. */
  | "script"
  /** A start script that edits the configuration file with `sed`, so any value in that file can be a placeholder. */
  | "edited-configuration"
  | "unread-script"
  /** The configuration file is missing from the checked files, or a script writes it. */
  | "unread-configuration"
  /** A missing `env_file`, or an `envFrom` of a Secret. It can set only the variables that aren't set explicitly. */
  | "unread-variables"
  /** Mounts or options that the files don't show, as with `volumes_from` or in a patch for Kustomize. */
  | "unread-options"
  /** A manifest that Kustomize can still change. */
  | "base";

export type Certainty = "known" | "assumed" | "unknown";

/** `explicit` applies to a value that the user's files set, and `unset` to one that is absent or the image's default. */
export const certaintyByCause: Readonly<
  Record<UncertaintyCause, { readonly explicit: Certainty; readonly unset: Certainty }>
> = {
  script: { explicit: "known", unset: "known" },
  "unread-variables": { explicit: "known", unset: "unknown" },
  base: { explicit: "assumed", unset: "assumed" },
  "edited-configuration": { explicit: "assumed", unset: "assumed" },
  "assumed-image": { explicit: "assumed", unset: "unknown" },
  "unread-options": { explicit: "assumed", unset: "unknown" },
  "unread-script": { explicit: "unknown", unset: "unknown" },
  "unread-configuration": { explicit: "unknown", unset: "unknown" },
};

export function makesDefaultsUnknown({ cause }: Uncertainty): boolean {
  return certaintyByCause[cause].unset === "unknown";
}
