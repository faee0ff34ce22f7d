// The certificate directories of each release stay valid, and their keys stay in one place.
import { X509Certificate } from "node:crypto";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { mesosc } from "../helpers/cli.ts";
import { contentsOf, temporaryFolder } from "../helpers/folder.ts";
import { run } from "../helpers/installed.ts";
import { changedSettings, keepOldDefaults } from "./old-defaults.ts";
import { withTls } from "./record/projects.ts";
import { releaseOf, releasesWith, type Release } from "./releases.ts";

/** Also sets the clock to the day of the recording. */
function unpacked(release: Release) {
  const project = release.unpack("certificates.tar.gz");
  keepOldDefaults(join(project.folder, "cluster.mesos"), release.version);
  const { validFrom } = new X509Certificate(readFileSync(join(project.folder, "certs/c/ca.pem")));
  vi.setSystemTime(Date.parse(validFrom) + 7_200_000);
  onTestFinished(() => void vi.useRealTimers());
  return project;
}

test.each(releasesWith("certificates.tar.gz"))("the certificates of %s need no change", async (_, release) => {
  const { folder, call } = unpacked(release);
  const before = contentsOf(folder);
  expect(await call(["certs"])).toMatchObject({
    exitCode: 0,
    messages: expect.stringContaining("up to date") as string,
  });
  expect(contentsOf(folder)).toEqual(before);
  expect(changedSettings((await call(["plan", "--format", "json"])).results)).toEqual([]);
});

describe("after 0.5.0 has replaced the CA of a project with secrets/", () => {
  /** That version replaces the links in certs/ with files, and ignores secrets/. */
  async function split() {
    const project = unpacked(releaseOf("0.5.0"));
    const other = temporaryFolder({ "cluster.mesos": withTls });
    await mesosc(["certs"], { folder: other });
    expect(run("cp", ["-a", join(other, "secrets"), project.folder]).status).toBe(0);
    return { ...project, other, read: (path: string) => readFileSync(join(project.folder, path), "utf8") };
  }

  test("certs moves the keys there, and archives the superseded ones", async () => {
    const { folder, call, read } = await split();
    const [current, superseded] = [read("certs/c/ca.key"), read("secrets/certs/c/ca.key")];
    const checked = await call(["certs", "--check"]);
    expect(checked).toMatchObject({ exitCode: 0, messages: expect.stringContaining("has 6 private files") as string });
    expect((await call(["certs"])).messages).toContain("Moved 6 private files from certs/c to secrets/certs/c.");
    expect([read("secrets/certs/c/ca.key"), read("secrets/certs/c/previous/1/ca.key")]).toEqual([current, superseded]);
    const isKey = (content: string) => content.includes("PRIVATE KEY");
    expect(Object.values(contentsOf(join(folder, "certs"))).filter(isKey)).toEqual([]);
    expect(await call(["certs"])).toMatchObject({
      exitCode: 0,
      messages: expect.stringContaining("up to date") as string,
    });
    expect(changedSettings((await call(["plan", "--format", "json"])).results)).toEqual([]);
  });

  test("keys that a later renewal has superseded don't replace those in secrets/", async () => {
    const { folder, other, call, read } = await split();
    writeFileSync(join(folder, "certs/c/nodes/z1.crt"), readFileSync(join(other, "certs/c/nodes/z1.crt")));
    const before = read("secrets/certs/c/nodes/z1.pem");
    expect((await call(["certs"])).messages).toContain("has a newer certificate");
    expect(read("secrets/certs/c/nodes/z1.pem")).toBe(before);
  });
});

test("the key of an offline CA stays where the operator put it", async () => {
  const folder = temporaryFolder({ "cluster.mesos": withTls });
  await mesosc(["certs"], { folder });
  renameSync(join(folder, "secrets/certs/c/ca.key"), join(folder, "certs/c/ca.key"));
  expect(await mesosc(["certs", "--renew", "z1"], { folder })).toMatchObject({ exitCode: 0 });
  expect(contentsOf(join(folder, "secrets/certs/c"))).not.toHaveProperty(["ca.key"]);
});
