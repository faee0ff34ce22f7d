// The releases in fixtures/released, and the comparison of a broken promise with the list of exceptions.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect } from "vitest";
import { version as currentVersion } from "../../src/support/version.ts";
import { mesosc, type Outcome } from "../helpers/cli.ts";
import { temporaryFolder } from "../helpers/folder.ts";
import { run } from "../helpers/installed.ts";
import { exceptions, type Rule } from "./exceptions.ts";
import { addRequiredSettings } from "./old-defaults.ts";
import { environment } from "./record/projects.ts";

export const root = join(import.meta.dirname, "../..");

/** For example, `cluster-tree` is `cluster.mesos` compiled as a tree. */
export const outputPattern = /^(\w+)-(tree|tar|ansible)$/;

export class Release {
  readonly folder: string;
  readonly version: string;
  readonly #entries: Record<string, readonly string[]> = {};

  constructor(commit: string) {
    this.folder = join(root, "fixtures/released", commit);
    this.version = this.text("version").trim();
  }

  has(artifact: string): boolean {
    return existsSync(join(this.folder, artifact));
  }

  text(artifact: string): string {
    return readFileSync(join(this.folder, artifact), "utf8");
  }

  json(artifact: string): unknown {
    const bytes = readFileSync(join(this.folder, artifact));
    return JSON.parse(String(artifact.endsWith(".gz") ? gunzipSync(bytes) : bytes));
  }

  /** The entries at the top of an archive. */
  list(archive: string): readonly string[] {
    return (this.#entries[archive] ??= [...new Set(tar("-tzf", join(this.folder, archive)).match(/^[^/\n]+/gm))]);
  }

  /** Old manifests have no digests of secrets, so the times matter. `tar` keeps them. `only` omits the other outputs. */
  unpack(archive = "outputs.tar.gz", only?: string) {
    const folder = temporaryFolder();
    const omitted = this.list(archive).filter(
      (entry) => only !== undefined && entry !== only && outputPattern.test(entry),
    );
    const excludes = omitted.map((entry) => `--exclude=${entry}`);
    tar("-xzf", join(this.folder, archive), "--no-same-owner", "--anchored", ...excludes, "-C", folder);
    addRequiredSettings(folder);
    const call = (words: readonly string[], more = {}): Promise<Outcome> =>
      mesosc(words, { folder, environment: { ...environment, ...more } });
    return { folder, call };
  }

  /** Fails for a finding without an exception, and for an exception without a finding. */
  expectOnlyExceptions(rule: Rule, findings: readonly string[]): void {
    const listed = exceptions.filter(
      (each) => each.rule === rule && (each.versions ?? [previous.version]).includes(this.version),
    );
    const patterns = listed.flatMap((each) => each.findings);
    const matches = (finding: string, pattern: string | RegExp): boolean =>
      typeof pattern === "string" ? finding === pattern : pattern.test(finding);
    expect
      .soft(
        {
          broken: [...new Set(findings)].filter((finding) => !patterns.some((pattern) => matches(finding, pattern))),
          obsoleteExceptions: patterns.filter((pattern) => !findings.some((finding) => matches(finding, pattern))),
        },
        `${rule} of ${this.version}; see test/releases/exceptions.ts`,
      )
      .toEqual({ broken: [], obsoleteExceptions: [] });
  }
}

function tar(...words: readonly string[]): string {
  const { status, stdout, stderr } = run("tar", words);
  if (status !== 0) throw new Error(stderr);
  return stdout;
}

export const releases: readonly Release[] = readdirSync(join(root, "fixtures/released"))
  .map((commit) => new Release(commit))
  .sort((left, right) => left.version.localeCompare(right.version, "en", { numeric: true }));

/** For `describe.each` and `test.each`. artifacts.test.ts requires a reason for each release that this omits. */
export function releasesWith(artifact: string): readonly (readonly [string, Release])[] {
  return releases.filter((each) => each.has(artifact)).map((each) => [each.version, each]);
}

/** Interfaces are compared with this release only. Stored data is tested for all of them. */
export const previous = releases.findLast((each) => each.version !== currentVersion) as Release;

export function releaseOf(version: string): Release {
  const found = releases.find((each) => each.version === version);
  if (found === undefined) throw new Error(`fixtures/released has no release ${version}`);
  return found;
}
