// The launcher creates a code cache on first use, and runs correctly whatever has happened to that cache.
import { execFile } from "node:child_process";
import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";

const root = join(import.meta.dirname, "../../..");
const nobody = 65_534;

/** Preloaded, to report what the launcher passes to V8, and whether V8 accepts it. */
const observer = `
const vm = require("node:vm");
vm.Script = class extends vm.Script {
  constructor(source, options) {
    super(source, options);
    const outcome = options.cachedData === undefined ? "uncached" : this.cachedDataRejected ? "rejected" : "cached";
    require("node:fs").writeSync(1, outcome + "\\n");
  }
};`;

function createUser() {
  const folder = temporaryFolder({
    "observer.cjs": observer,
    "c.mesos": "cluster c { os = debian12 }\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z*\n",
  });
  const [home, tmp] = [join(folder, "home"), join(folder, "tmp")];
  for (const path of [home, tmp]) fs.mkdirSync(path);
  fs.chmodSync(tmp, 0o1777);
  const directory = join(home, ".cache/mesosc/code");

  /** Rejects unless the command succeeds. */
  async function run({ words = ["check", "c.mesos"], env = {}, node = process.execPath, from = root, ids = {} } = {}) {
    const command = ["--require", "./observer.cjs", join(from, "dist/mesosc.js"), ...words];
    const options = { cwd: folder, env: { HOME: home, TMPDIR: tmp, ...env }, ...ids };
    const { stdout } = await promisify(execFile)(node, command, options);
    return stdout.split("\n")[0];
  }
  const caches = () => fs.readdirSync(directory).map((name) => join(directory, name));
  return { folder, home, tmp, directory, run, caches };
}

test("the first run creates a private cache, which the second one uses without writing", async () => {
  const { run, caches, directory } = createUser();
  expect(await run()).toBe("uncached");
  const [cache = ""] = caches();
  const { ino, mode } = fs.statSync(cache);
  expect([mode & 0o777, fs.statSync(directory).mode & 0o777]).toEqual([0o600, 0o700]);
  expect(await run()).toBe("cached");
  expect(fs.statSync(cache).ino).toBe(ino);
  expect(fs.readdirSync(join(root, "dist")).filter((name) => /\.(cache|cjs)$/.test(name))).toEqual(["program.cjs"]);
});

test("concurrent first runs leave one usable cache", async () => {
  const { run, caches } = createUser();
  await Promise.all(Array.from({ length: 6 }, () => run()));
  expect(caches()).toHaveLength(1);
  expect(await run()).toBe("cached");
});

test.each<[string, (bytes: Buffer) => Buffer]>([
  ["is empty", () => Buffer.alloc(0)],
  ["is truncated", (bytes) => bytes.subarray(0, bytes.length >> 1)],
  ["has a block of zeros", (bytes) => bytes.fill(0, 100_000, 104_096)],
  ["has one flipped bit", (bytes) => bytes.fill(bytes.readUInt8(100_000) ^ 1, 100_000, 100_001)],
])("a cache that %s never reaches V8, and is replaced", async (_, damage) => {
  const { run, caches } = createUser();
  await run();
  for (const cache of caches()) fs.writeFileSync(cache, damage(fs.readFileSync(cache)));
  expect([await run(), await run()]).toEqual(["uncached", "cached"]);
});

test("a cache that can't be written doesn't fail the command", async () => {
  const { run, caches } = createUser();
  await run();
  const [cache = ""] = caches();
  fs.rmSync(cache);
  fs.mkdirSync(cache);
  expect(await run()).toBe("uncached");
  expect(caches()).toEqual([cache]);
});

test("a cache from other V8 flags is replaced", async () => {
  const { run } = createUser();
  await run({ env: { NODE_OPTIONS: "--jitless" } });
  expect([await run(), await run()]).toEqual(["rejected", "cached"]);
});

test("an old cache gains the functions that its first run didn't call", async () => {
  const { run, caches, folder } = createUser();
  fs.writeFileSync(join(folder, "broken.mesos"), "{");
  await expect(run({ words: ["check", "broken.mesos"] })).rejects.toMatchObject({ code: 1 });
  const [cache = ""] = caches();
  const { size } = fs.statSync(cache);
  fs.utimesSync(cache, 0, 0);
  expect([await run(), await run()]).toEqual(["cached", "cached"]);
  expect(fs.statSync(cache).size).toBeGreaterThan(size);
});

test("a mistyped command leaves no cache, and the oldest caches are removed", async () => {
  const { run, caches, directory } = createUser();
  await expect(run({ words: ["chek"] })).rejects.toMatchObject({ code: 2 });
  expect(caches()).toEqual([]);
  const old = Array.from({ length: 30 }, (_, index) => join(directory, `${index}.cache`));
  for (const [index, path] of old.entries()) {
    fs.writeFileSync(path, "");
    fs.utimesSync(path, index, index);
  }
  await run();
  expect(old.filter((path) => fs.existsSync(path))).toEqual(old.slice(7));
});

test("NODE_DISABLE_COMPILE_CACHE turns the cache off", async () => {
  const { run, home, tmp } = createUser();
  await run({ env: { NODE_DISABLE_COMPILE_CACHE: "1" } });
  expect([...fs.readdirSync(home), ...fs.readdirSync(tmp)]).toEqual([]);
});

test("XDG_CACHE_HOME moves the cache, unless it is a relative path", async () => {
  const { run, folder } = createUser();
  await run({ env: { XDG_CACHE_HOME: "elsewhere" } });
  expect(fs.existsSync(join(folder, "elsewhere"))).toBe(false);
  await run({ env: { XDG_CACHE_HOME: join(folder, "elsewhere") } });
  expect(fs.readdirSync(join(folder, "elsewhere/mesosc/code"))).toHaveLength(1);
});

describe.skipIf(lacks("root"))("with other users", () => {
  test.each<[string, (directory: string) => void]>([
    ["is writable by everyone", (directory) => fs.chmodSync(directory, 0o1777)],
    ["is writable by its group", (directory) => fs.chmodSync(directory, 0o770)],
    ["belongs to another user", (directory) => fs.chownSync(directory, nobody, nobody)],
    ["is below a writable one", (directory) => fs.chmodSync(join(directory, "../../.."), 0o777)],
    ["is in one of another user", (directory) => fs.chownSync(dirname(directory), nobody, nobody)],
    [
      "is a link",
      (directory) => {
        fs.renameSync(directory, `${directory}.moved`);
        fs.symlinkSync(`${directory}.moved`, directory);
      },
    ],
  ])("no cache is read from a directory that %s", async (_, expose) => {
    const { run, directory, tmp } = createUser();
    await run();
    expose(directory);
    expect(await run()).toBe("uncached");
    // That run fell back to the temporary directory, where the same rule applies.
    expect(await run()).toBe("cached");
    fs.chownSync(join(tmp, "mesosc-code-0"), nobody, nobody);
    expect(await run()).toBe("uncached");
  });

  test("another user's cache in a private directory is replaced", async () => {
    const { run, caches } = createUser();
    await run();
    for (const cache of caches()) fs.chownSync(cache, nobody, nobody);
    expect([await run(), await run()]).toEqual(["uncached", "cached"]);
  });

  test("root creates nothing in another user's home", async () => {
    const { run, home } = createUser();
    fs.chownSync(home, nobody, nobody);
    await run();
    expect(fs.readdirSync(home)).toEqual([]);
  });

  test("a user who can write neither to the installation nor to a home directory gets a cache", async () => {
    const { run, folder } = createUser();
    fs.chmodSync(folder, 0o755);
    // The checkout and Node may be in directories that only root can enter.
    for (const path of ["dist", "targets"]) fs.cpSync(join(root, path), join(folder, path), { recursive: true });
    fs.copyFileSync(process.execPath, join(folder, "node"));
    const options = { node: join(folder, "node"), from: folder, ids: { uid: nobody, gid: nobody } };
    expect([await run(options), await run(options)]).toEqual(["uncached", "cached"]);
  });
});
