// Every release is recorded completely, and every exception applies to a release.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { version } from "../../src/support/version.ts";
import { exceptions } from "./exceptions.ts";
import { previous, releases, releasesWith, root } from "./releases.ts";

const interfaces = ["schemas.json", "flags.json", "commands.json", "variables.json", "consumer.ts", "strict.json.gz"];
const archives = {
  "outputs.tar.gz": [
    "cluster-tree",
    "secrets-tar",
    "secrets-ansible",
    "secrets-ansible.deployed",
    "clients-ansible",
    "clients-ansible.deployed",
    "imported",
  ],
  "certificates.tar.gz": ["certs", "out.deployed"],
};

const versions = releases.map((each) => each.version);

test("each earlier version in the changelog has one directory", () => {
  const published = readFileSync(join(root, "CHANGELOG.md"), "utf8").match(/(?<=^## )[\d.]+(?=, \d)/gm) ?? [];
  const earlier = (all: readonly string[]) => all.filter((each) => each !== version);
  expect(earlier(versions)).toEqual(earlier(published).toReversed());
});

test.each(releasesWith("version"))("%s has all its data", (_, release) => {
  const missing = ["snapshots.json.gz"].filter((name) => !release.has(name));
  for (const [archive, entries] of Object.entries(archives)) {
    const found = release.has(archive) ? release.list(archive) : undefined;
    missing.push(...(found === undefined ? [archive] : entries.filter((entry) => !found.includes(entry))));
  }
  release.expectOnlyExceptions("artifacts", missing);
});

test("no release before the previous one keeps its interfaces", () => {
  const kept = releases
    .slice(0, releases.indexOf(previous) + 1)
    .filter((each) => interfaces.some((name) => each.has(name)));
  expect(kept.map((each) => each.version)).toEqual([previous.version]);
});

test("exceptions name recorded releases, and the upgrade steps have their announcements", () => {
  const guide = readFileSync(join(root, "CHANGELOG.md"), "utf8").replaceAll(/\s+/g, " ");
  expect(exceptions.flatMap((each) => each.versions ?? []).filter((each) => !versions.includes(each))).toEqual([]);
  const announcements = exceptions.flatMap(({ announcement }) => announcement ?? []);
  expect(announcements.filter((text) => !guide.includes(text))).toEqual([]);
  expect(exceptions.filter(({ rule, announcement }) => rule === "restarts" && announcement === undefined)).toEqual([]);
});
