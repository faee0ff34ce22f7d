// After an interrupted compile, the next command finds either the old or the new output, and cleans up.
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, rmSync, utimesSync, watch, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import fc from "fast-check";
import { beforeAll, describe, expect, test } from "vitest";
import { locate } from "../../../src/compiler/emit/output-folder.ts";
import { mesosc, type Outcome } from "../../helpers/cli.ts";
import { temporaryFolder, contentsOf } from "../../helpers/folder.ts";
import { runs } from "../../helpers/fuzz.ts";
import { lacks } from "../../helpers/needs.ts";

const executable = join(import.meta.dirname, "../../../dist/mesosc.js");

/** All nodes change with `-D path`. */
const clusterWith = (agents: number): string => `cluster c { os = debian12 }
let path = "a"
node m[1..3] at 10.0.0.[1..3]
node s[1..${agents}] at 10.0.1.[1..${agents}]
ensemble main on m[1..3]
masters on m[1..3] { zk = "zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/\${path}"  credentials = [{ principal: "m", secret: secret("env:SECRET") }] }
agents on s*
framework marathon on m[1..3] { mesos_authentication_secret_file = secret("env:SECRET")  mesos_authentication_principal = "m"  mesos_authentication = true }
`;
const cluster = clusterWith(2);
/** Writing it takes long enough to be interrupted. */
const largeCluster = clusterWith(37);
const environment = { ...process.env, SECRET: "never-tell", NO_COLOR: "1" };

type Format = "tree" | "tar";

function words(format: Format, path: string): readonly string[] {
  return ["compile", "c.mesos", "-o", "out", "--format", format, "-D", `path=${path}`];
}

/** A compile that isn't interrupted doesn't need a separate process. */
function compile(folder: string, format: Format, path: string): Promise<Outcome> {
  return mesosc(words(format, path), { folder, environment });
}

/** A hash of a directory, except for what depends on its random key; undefined if it doesn't exist. */
function digestOf(folder: string): string | undefined {
  if (!existsSync(folder)) return undefined;
  const contents = Object.entries(contentsOf(folder)).filter(([path]) => path !== ".mesosc.key");
  // The digests of secrets, and the times of secret files in archives, followed by a checksum.
  const text = JSON.stringify(contents).replaceAll(
    /\\"(?:hmac|secret)\\":\\"[\w:]+\\"|[0-7]{11} [0-7]{6} \\u0000/g,
    "",
  );
  return createHash("sha256").update(text).digest("hex");
}

/** The value of `path` for each possible output, by hash. */
const completeOutputs: Record<Format, Map<string | undefined, string>> = { tree: new Map(), tar: new Map() };

beforeAll(async () => {
  for (const text of [cluster, largeCluster]) {
    for (const format of ["tree", "tar"] as const) {
      const folder = temporaryFolder({ "c.mesos": text }, () => {});
      for (const path of ["a", "b"]) {
        expect(await compile(folder, format, path)).toMatchObject({ exitCode: 0 });
        completeOutputs[format].set(digestOf(join(folder, "out")), path);
      }
      rmSync(folder, { recursive: true });
    }
  }
});

/** Expects that the next compile succeeds and leaves nothing but its output. */
async function expectRecovery(folder: string, format: Format, path: string): Promise<void> {
  const { exitCode, messages } = await compile(folder, format, path);
  expect([exitCode, messages.match(/^error.*/gm)]).toEqual([0, null]);
  expect(completeOutputs[format].get(digestOf(join(folder, "out")))).toBe(path);
  expect(readdirSync(folder).sort()).toEqual(["c.mesos", "out"]);
}

/** Starts a compile and kills it some milliseconds after it created its first file. */
async function killed(folder: string, format: Format, path: string, milliseconds: number): Promise<boolean> {
  const watcher = watch(join(folder, "out"));
  const child = spawn(process.execPath, [executable, ...words(format, path)], {
    cwd: folder,
    env: environment,
    stdio: "ignore",
  });
  const exited = once(child, "exit");
  const kill = (): void => {
    if (milliseconds < 1) child.kill("SIGKILL");
    else setTimeout(() => child.kill("SIGKILL"), milliseconds);
  };
  watcher.once("change", kill);
  const [, signal] = (await exited) as [number | null, NodeJS.Signals | null];
  watcher.close();
  return signal === "SIGKILL";
}

test.each(["tree", "tar"] as const)(
  "a compile that is killed while writing a %s leaves a whole output",
  async (format) => {
    const folder = temporaryFolder({ "c.mesos": largeCluster });
    expect((await compile(folder, format, "a")).exitCode).toBe(0);
    let current = "a";
    let kills = 0;
    const moments = fc.sample(fc.integer({ min: 0, max: 120 }), runs(50));
    for (const moment of moments) {
      const next = current === "a" ? "b" : "a";
      if (await killed(folder, format, next, moment)) kills++;
      const out = join(folder, "out");
      // Every command starts with this.
      locate(out);
      const found = completeOutputs[format].get(digestOf(out));
      expect(["a", "b"]).toContain(found);
      current = found ?? current;
    }
    expect(kills).toBeGreaterThan(moments.length / 5);
    await expectRecovery(folder, format, "b");
  },
);

test("concurrent compiles write their whole output or report that the directory is busy", async () => {
  const folder = temporaryFolder({ "c.mesos": largeCluster });
  for (let round = 0; round < runs(20).numRuns; round++) {
    const answers = await Promise.all(
      ["a", "b", "a", "b"].map(async (path) => {
        const child = spawn(process.execPath, [executable, ...words("tree", path)], { cwd: folder, env: environment });
        let said = "";
        child.stderr.on("data", (data: Buffer) => (said += data.toString()));
        const [status] = (await once(child, "close")) as [number];
        return { status, said };
      }),
    );
    for (const { status, said } of answers) {
      expect([0, 2]).toContain(status);
      if (status === 2) expect(said).toContain("error[output-busy]");
    }
    expect(answers.some(({ status }) => status === 0)).toBe(true);
    expect(["a", "b"]).toContain(completeOutputs.tree.get(digestOf(join(folder, "out"))));
  }
  await expectRecovery(folder, "tree", "a");
});

/** Runs a shell script in its own mount namespace. `compile FORMAT PATH` prints the exit status and the errors. */
function confined(folder: string, text: string): readonly string[] {
  const script = `set -e; cd "${folder}"
compile() {
  code=0
  "${process.execPath}" "${executable}" compile c.mesos -o "\${OUT:-out}" --format "$1" -D "path=$2" >said 2>&1 || code=$?
  echo "$code $(grep -o 'error\\[[a-z-]*\\]' said | sort -u | tr '\\n' ' ')$(grep -o '(E[A-Z]*)' said | sort -u | tr '\\n' ' ')"
}
${text}`;
  return execFileSync("unshare", ["-m", "sh", "-c", script], { encoding: "utf8", env: environment })
    .trimEnd()
    .split("\n");
}

describe.skipIf(lacks("namespaces", "util-linux"))("disk errors", () => {
  test.each(["tree", "tar"] as const)("disk full, before and after the first compile of a %s", async (format) => {
    const folder = temporaryFolder({ "c.mesos": cluster });
    const lines = confined(
      folder,
      `mkdir disk; mount -t tmpfs -o size=64k none disk; OUT=disk/out
       compile ${format} a; ls -A disk
       mount -o remount,size=4m none disk; compile ${format} a; cp -a disk/out old
       head -c 8m /dev/zero >disk/fill 2>/dev/null || true
       compile ${format} b; diff -r --no-dereference old disk/out; ls -A disk
       rm disk/fill; mount -o remount,size=32m none disk; compile ${format} b; ls -A disk; cp -a disk/out out; umount disk
       rm -rf disk old said`,
    );
    const full = "2 error[output-unwritable] (ENOSPC) ";
    expect(lines).toEqual([full, "0 ", full, "fill", "out", "0 ", "out"]);
    await expectRecovery(folder, format, "b");
  });

  test.each(["tree", "tar"] as const)(
    "read-only disk: a %s is not changed, and an identical one is not an error",
    async (format) => {
      const folder = temporaryFolder({ "c.mesos": cluster });
      const lines = confined(
        folder,
        `mkdir disk; mount -t tmpfs none disk; OUT=disk/out; compile ${format} a; cp -a disk/out out
       mount -o remount,ro none disk; compile ${format} b; compile ${format} a; diff -r --no-dereference out disk/out
       OUT=disk/other; compile ${format} a; ls -A disk; umount disk; rm -rf disk said`,
      );
      const refused = "2 error[output-unwritable] (EROFS) ";
      expect(lines).toEqual(["0 ", refused, "0 ", refused, "out"]);
      await expectRecovery(folder, format, "b");
    },
  );

  test("another user's directories: nothing is lost, and nothing is left behind", async () => {
    const folder = temporaryFolder({ "c.mesos": cluster });
    // Node and the clone may be in directories that the other user can't enter.
    const copy = temporaryFolder({ node: "" });
    const lines = confined(
      folder,
      `cp -r "${dirname(executable)}" "${join(executable, "../../targets")}" "${copy}"; chmod -R a+rX "${copy}"
       mount --bind "${process.execPath}" "${copy}/node"
       touch said; chmod 755 .; chmod 666 said; chown 12345 c.mesos
       user() { code=0; setpriv --reuid 12345 --regid 12345 --clear-groups -- "${copy}/node" "${copy}/dist/mesosc.js" compile c.mesos -o out -D "path=$1" >said 2>&1 || code=$?
         echo "$code $(grep -o 'error\\[[a-z-]*\\]' said | sort -u | tr '\\n' ' ')$(grep -o '(E[A-Z]*)' said | sort -u | tr '\\n' ' ')"; }
       user a; ls -d out 2>/dev/null || echo none
       compile tree a; chmod 700 out/m1/etc; user b; ls -A | tr '\\n' ' '; echo
       chmod 755 out/m1/etc; rm said`,
    );
    expect(lines.slice(0, 3)).toEqual(["2 error[output-unwritable] (EACCES) ", "none", "0 "]);
    expect(lines[3]).toMatch(/^2 error\[output-unwritable\] \(E\w+\) $/);
    expect(lines[4]).toBe("c.mesos out said");
    await expectRecovery(folder, "tree", "b");
  });
});

test.skipIf(lacks("faketime"))("the output does not depend on the date", async () => {
  const folder = temporaryFolder({ "c.mesos": cluster });
  for (const [time, path] of [
    ["2035-06-01", "a"],
    ["2001-06-01", "b"],
  ] as const) {
    const options = { cwd: folder, env: environment } as const;
    const command = [`${time} 00:00:00`, process.execPath, executable, ...words("tree", path)];
    expect(spawnSync("faketime", command, options).status).toBe(0);
    expect(completeOutputs.tree.get(digestOf(join(folder, "out")))).toBe(path);
  }
  await expectRecovery(folder, "tree", "a");
});

test("after the clock went back, a changed secret is still distinguished from a manual edit", async () => {
  const folder = temporaryFolder({ "c.mesos": cluster });
  const secret = join(folder, "out/m1/etc/marathon/mesos_authentication_secret_file");
  expect((await compile(folder, "tree", "a")).exitCode).toBe(0);
  // Simulates a compile with a clock that was years ahead, followed by one with the right clock.
  const future = new Date("2099-01-01");
  utimesSync(secret, future, future);
  expect((await compile(folder, "tree", "b")).exitCode).toBe(0);
  const other = { ...environment, SECRET: "another" };
  const again = async () => (await mesosc(words("tree", "b"), { folder, environment: other })).exitCode;
  expect(await again()).toBe(0);
  expect(readFileSync(secret, "utf8")).toBe("another");
  writeFileSync(secret, "by hand");
  expect(await again()).toBe(2);
});
