// Input that exceeds a limit is rejected quickly, and the docs state the same limits as the code.
import { readFileSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { pack } from "tar-stream";
import { buffer } from "node:stream/consumers";
import { expect, test } from "vitest";
import { maxTokens } from "../../../grammar/tokens.ts";
import * as limits from "../../../src/support/limits.ts";
import { mesosc } from "../../helpers/cli.ts";
import { analysisOf } from "../../helpers/analyze.ts";
import { temporaryFolder } from "../../helpers/folder.ts";

const base = "cluster c\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m[1..3]\nmasters on m[1..3]\n";
const many = (count: number, text: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => text(index)).join("");
const first = (messages: string): string => messages.split("\n")[0] ?? "";

test("the docs state the same limits as the code", () => {
  const page = readFileSync(join(import.meta.dirname, "../../../docs/reference/limits.md"), "utf8");
  const documented = [...page.matchAll(/\| ([\d,]+)(?: ([MG])B)?[^|]*\|$/gm)].map(
    ([, number = "", unit]) => Number(number.replaceAll(",", "")) * ({ M: 1e6, G: 1e9 }[unit ?? ""] ?? 1),
  );
  const byNumber = (left: number, right: number): number => left - right;
  expect(documented.sort(byNumber)).toEqual([...Object.values(limits), maxTokens].sort(byNumber));
});

test.each([
  ["nodes", `${base}node a[1..50000]\nnode b[1..50000]\n`, "the cluster has more than 100,000 nodes"],
  [
    "missing includes",
    base + many(100_000, (index) => `include "x${index}.mesos"\n`),
    "more than 1,000 included files are missing",
  ],
  ["tokens", "a ".repeat(maxTokens + 1), "the file is too long: it has more than 1,000,000 tokens"],
])("too many %s", async (_, text, message) => {
  const { exitCode, messages, results } = await mesosc(["check", "-"], { input: text });
  expect(exitCode).toBe(1);
  expect(results + messages).toContain(message);
});

test("a chain of includes is accepted up to the limit, and rejected beyond it", async () => {
  const chain = (length: number): Record<string, string> =>
    Object.fromEntries(
      Array.from({ length }, (_, index) => [
        `${index}.mesos`,
        index === length - 1 ? base : `include "${index + 1}.mesos"\n`,
      ]),
    );
  const check = async (length: number) => mesosc(["check", "0.mesos"], { folder: temporaryFolder(chain(length)) });
  expect((await check(limits.maxIncludeDepth + 1)).exitCode).toBe(0);
  const { results, messages } = await check(5000);
  expect(first(results + messages)).toBe("error[limit-exceeded]: includes are nested more than 100 levels deep");
});

test("a large file is not read", async () => {
  const folder = temporaryFolder({ "large.mesos": "", "c.mesos": `${base}include "large.mesos"\n` });
  truncateSync(join(folder, "large.mesos"), 3e9);
  expect((await mesosc(["check", "large.mesos"], { folder })).messages).toMatch(
    /large\.mesos: it is larger than 64 MB/,
  );
  const { results, messages } = await mesosc(["check", "c.mesos"], { folder });
  expect(results + messages).toContain("cannot include `large.mesos`: it is larger than 64 MB");
});

test.each([
  ["deep", "[".repeat(200_000), "nested more than 1000 levels deep"],
  ["long", `{"severities":{"${"x".repeat(5_000_000)}":"off"}}`, "the file has more than 4 MB"],
])("a %s mesosc.json", async (_, settings, message) => {
  const folder = temporaryFolder({ "c.mesos": base, "mesosc.json": settings });
  const { exitCode, results, messages } = await mesosc(["check", "c.mesos"], { folder });
  expect(exitCode).toBe(1);
  expect(results + messages).toContain(message);
});

test("thousands of errors and ranges are processed quickly", () => {
  const lines = many(20_000, () => 'include ""\n') + many(20_000, (index) => `node m1x${index % 2} at 10.0.1.1\n`);
  expect(analysisOf(base + lines).diagnostics.length).toBeGreaterThan(1000);
  const ports = many(20_000, (index) => `${10_000 + 2 * index}..${10_000 + 2 * index},`);
  const { diagnostics } = analysisOf(`${base}agents on m2 { resources { ports = [${ports}] } }\n`);
  expect(diagnostics.map(({ code }) => code.code)).toContain("value-too-long");
});

/** One file as a gzip member of an archive. Members can be concatenated. */
async function packed(name: string, content: string | Buffer): Promise<Buffer> {
  const archive = pack();
  archive.entry({ name }, content);
  archive.finalize();
  // Without the two empty blocks at the end.
  return gzipSync((await buffer(archive)).subarray(0, -1024), { level: 1 });
}

test("binaries in the archive of a whole host don't count toward the size limit", async () => {
  const unit = "[Service]\nExecStart=/usr/sbin/mesos-master --quorum=1 --ip=10.0.0.1 --zk=zk://10.0.0.9:2181/mesos\n";
  const program = await packed("usr/bin/program", Buffer.alloc(4e6));
  const parts = [
    ...Array.from({ length: Math.ceil(limits.maxArchiveSize / 4e6) + 1 }, () => program),
    await packed("etc/systemd/system/mesos-master.service", unit),
    await packed("etc/systemd/system/multi-user.target.wants/mesos-master.service", unit),
    gzipSync(Buffer.alloc(1024)),
  ];
  const folder = temporaryFolder({ "m1.tgz": Buffer.concat(parts) });
  expect((await mesosc(["import", "m1.tgz"], { folder })).results).toContain("masters on m1");
});
