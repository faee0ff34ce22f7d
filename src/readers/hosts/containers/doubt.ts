// The reasons for which a container's settings can differ from what its files show. Checks ask `lint/certainty.ts`.

export interface Doubt {
  readonly cause: DoubtCause;
  /** Completes a sentence about the container: "it has its own command". */
  readonly reason: string;
  /** For the cause `script`, the variables and options that the script may set. `server.N` is the list, and `myid` the ID. */
  readonly names?: ReadonlySet<string>;
  /** For the cause `script`, the variables that the script reads. */
  readonly reads?: ReadonlySet<string>;
}

export type DoubtCause =
  /** The image is built, or only resembles one that mesosc has data on. */
  | "guessed-image"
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

export type Certainty = "known" | "guessed" | "unknown";

/** What a doubt leaves of a value that the user's files set, and of one that is absent or the image's default. */
export const effects: Readonly<Record<DoubtCause, { readonly written: Certainty; readonly unset: Certainty }>> = {
  script: { written: "known", unset: "known" },
  "unread-variables": { written: "known", unset: "unknown" },
  base: { written: "guessed", unset: "guessed" },
  "edited-configuration": { written: "guessed", unset: "guessed" },
  "guessed-image": { written: "guessed", unset: "unknown" },
  "unread-options": { written: "guessed", unset: "unknown" },
  "unread-script": { written: "unknown", unset: "unknown" },
  "unread-configuration": { written: "unknown", unset: "unknown" },
};

export function hidesDefaults({ cause }: Doubt): boolean {
  return effects[cause].unset === "unknown";
}
