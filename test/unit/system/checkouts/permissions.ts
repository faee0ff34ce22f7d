// The table of what each command may do, which is in the manual, and the command lines that exercise its rows.
import { readFileSync } from "node:fs";
import { join } from "node:path";

export interface Permission {
  /** Such as `check --fix`, or `library write`. */
  readonly command: string;
  readonly writes: string;
  readonly starts: string;
  readonly connects: string;
}

const page = readFileSync(join(import.meta.dirname, "../../../../docs/reference/trust.md"), "utf8");
const rows = (page.match(/^\|.*/gm) ?? []).slice(2).map((line) =>
  line
    .split("|")
    .slice(1, -1)
    .map((cell) => cell.trim()),
);

export const permissions: readonly Permission[] = rows.flatMap(
  ([names = "", writes = "", starts = "", connects = ""]) =>
    [
      ...names
        .replace("the library, except `write`", "`library read`")
        .replace("the library's `write`", "`library write`")
        .matchAll(/`(.+?)`/g),
    ].map(([, command = ""]) => ({ command, writes, starts, connects })),
);

/** For each command that contacts no host. They run in the project of untrusted-checkouts.slow.test.ts. */
export const commandLines: Readonly<Record<string, readonly string[]>> = {
  check: ["check", "check cluster.mesos", "check out", "check --daemon-files . ../hosts"],
  explain: ["explain myid-changed cluster.mesos"],
  why: ["why zk1:zoo.cfg"],
  lsp: ["lsp"],
  plan: ["plan", "plan --since HEAD", "plan prod/cluster.mesos --since HEAD"],
  "plan --check": ["plan --check"],
  "certs --check": ["certs --check"],
  "compile --check": ["compile --check", "compile --format snapshot -o cluster.snap --check"],
  "fmt --check": ["fmt --check"],
  export: ["export"],
  ports: ["ports"],
  graph: ["graph"],
  init: ["init"],
  import: ["import out"],
  "client-config": ["client-config --for kafka"],
  "preflight --script": ["preflight --script zk1"],
  completion: ["completion bash", "complete-words -- why "],
  "restore --dry-run": ["restore --dry-run ../backup.tar"],
  "library read": ["library read"],
  compile: ["compile", "compile --force --format tree"],
  "library write": ["library write"],
  "plan --installed": ["plan --installed zookeeper=3.8.0"],
  "compile --format snapshot": ["compile --format snapshot -o cluster.snap --force"],
  "graph -o": ["graph -o cluster.svg"],
  "init -o": ["init -o new.mesos"],
  "import -o": ["import ../hosts -o new.mesos", "import ../hosts -o prod/new.mesos"],
  fmt: ["fmt", "fmt **/*.mesos"],
  "check --fix": ["check --fix ."],
  certs: ["certs", "certs --renew zk1"],
};
