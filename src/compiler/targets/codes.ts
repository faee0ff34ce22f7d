// The diagnostics about invalid targets.
import { declareError } from "../diagnostics/code.ts";

export interface TargetInvalid {
  readonly problem: string;
  readonly label?: string | undefined;
  /** A similar name that exists. */
  readonly nearest?: string | undefined;
}

export const targetInvalid = declareError<TargetInvalid>({
  code: "target-invalid",
  title: "invalid target definition",
  why: `A directory given with --targets adds frameworks, init systems or operating systems. target.json describes the generated files and how the daemon is started, and options/*.json lists the options of each version. mesosc validates these files first, because a misspelled key in a manifest could silently omit a file on every node.

mesosc ignores an invalid target completely, so it does not compile a cluster that uses it.`,
  bad: {
    "targets/singularity/target.json": `
{
  "name": "singularity",
  "title": "Singularity",
  "role": "framework",
  "releases": ["1.5.0"],
  "packaging": {},
  ^^^^^^^^^^^ unknown key
  "packagings": {
    "tarball": [
      {
        "files": [],
        "service": { "name": "singularity", "description": "Singularity", "command": ["{prefix}/bin/singularity"] }
      }
    ]
  },
  "defaultPackaging": { "*": "tarball" }
}`,
  },
  good: ['  "packaging": {},\n', ""],
  complete: true,
  message: ({ problem }) => problem,
  label: ({ label }) => label,
  help: ({ nearest }) => (nearest === undefined ? undefined : `did you mean ${JSON.stringify(nearest)}?`),
});
