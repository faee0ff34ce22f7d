// The work of checking a file grows linearly with its size, for every kind of content.
import { join } from "node:path";
import { expect, test } from "vitest";
import { runAsync } from "../../helpers/installed.ts";
import { basicSettings } from "../../helpers/daemon-files.ts";

/** Counts executed code blocks, because elapsed time would depend on the machine and its load. */
const counter = join(import.meta.dirname, "../../helpers/count-work.mjs");

const base = `cluster c
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3]
masters on m[1..3]
`;

/** Repeats a text with the numbers from 0. */
function many(size: number, text: (index: string) => string, joint = ""): string {
  return Array.from({ length: size }, (_, index) => text(String(index))).join(joint);
}

const grown: readonly (readonly [string, (size: number) => string])[] = [
  ["nodes", (size) => `${base}${many(size, (index) => `node s${index} at "s${index}.example.com"\n`)}agents on s*\n`],
  ["groups of groups", (size) => `${base}group g0 = m1\n${many(size, (index) => `group g${index}x = g0, g0\n`)}`],
  [
    "groups in a chain",
    (size) => `${base}group g0 = m1\n${many(size, (index) => `group g${String(Number(index) + 1)} = g${index}\n`)}`,
  ],
  ["unknown settings", (size) => `${base}agents on m2 {\n${many(size, (index) => `  setting${index} = 1\n`)}}\n`],
  ["one setting repeated", (size) => `${base}agents on m2 {\n${"  gc_delay = 1d\n".repeat(size)}}\n`],
  ["narrowings", (size) => `${base}agents on m[1..3] {\n${"  on m2 { gc_delay = 1d }\n".repeat(size)}}\n`],
  ["frameworks", (size) => `${base}${many(size, (index) => `framework marathon as f${index} on m1\n`)}`],
  [
    "entries of a map",
    (size) => `${base}agents on m2 { attributes {\n${many(size, (index) => `  a${index} = 1\n`)}} }\n`,
  ],
  [
    "items of a list",
    (size) =>
      `${base}agents on m2 { resources { ports = [${many(size, (index) => `${String(10_000 + 2 * Number(index))}..${String(10_000 + 2 * Number(index))}`, ", ")}] } }\n`,
  ],
  ["allow comments", (size) => `${base}${"# mesosc: allow masters-single because\n".repeat(size)}`],
  ["broken lines", (size) => `${base}${"masters on { = \n".repeat(size)}`],
  ["unterminated strings", (size) => `${base}${'let a = "x${\n'.repeat(size)}`],
  ["duplicate names", (size) => `${base}${"node m1 at 10.0.0.1\n".repeat(size)}`],
  [
    "lets of lets",
    (size) => `${base}let v0 = "x"\n${many(size, (index) => `let v${String(Number(index) + 1)} = "\${v${index}}"\n`)}`,
  ],
];

/** By how much the work grows from 50 to 400 items. The first source absorbs one-time initialization. */
async function measureGrowth(first: string, cases: typeof grown): Promise<readonly (readonly [string, number])[]> {
  const sources = [first, ...cases.flatMap(([, text]) => [text(50), text(400)])];
  const { stdout } = await runAsync(process.execPath, [counter], JSON.stringify(sources));
  const [, ...work] = JSON.parse(stdout) as readonly number[];
  return cases.map(([name], index) => {
    const [small = 0, large = 0] = work.slice(2 * index, 2 * index + 2);
    return [name, Math.round(large / small)] as const;
  });
}

test("eight times the input takes about eight times the work", async () => {
  const growth = await measureGrowth(base, grown);
  expect(growth).toHaveLength(14);
  // Quadratic work would be 64 times as much.
  expect(growth.filter(([, times]) => !(times < 30))).toEqual([]);
});

const master = "services:\n  m:\n    image: mesosphere/mesos-master:1.7.1\n";

/** All names have the same length, because the search for a similar option costs more for a longer name. */
const nameFor = (size: number, index: string): string => `${String(size).padStart(3, "0")}x${index.padStart(3, "0")}`;

const grownDaemonFiles: typeof grown = [
  // Each size has names of its own, because lookups are cached.
  ["unknown keys", (size) => basicSettings + many(size, (index) => `k${nameFor(size, index)}=1\n`)],
  [
    "keys that are set twice",
    (size) => basicSettings + many(size, (index) => `t${nameFor(size, index)}=1\nt${nameFor(size, index)}=2\n`),
  ],
  ["one key repeated", (size) => basicSettings + many(size, (index) => `maxClientCnxns=${index}\n`)],
  [
    "server lines",
    (size) => basicSettings + many(size / 2, (index) => `server.${Number(index) + 1}=h${index}:2888:3888\n`),
  ],
  ["variables", (size) => `${master}    environment:\n${many(size, (index) => `      MESOS_V${size}X${index}: x\n`)}`],
  ["flags", (size) => `${master}    command:\n${many(size, (index) => `      - --f${size}x${index}=x\n`)}`],
];

test("the work for a daemon's own file grows linearly too", async () => {
  const growth = await measureGrowth(`${basicSettings}unknown=1\n`, grownDaemonFiles);
  // A large linear part would hide quadratic work under a higher limit.
  expect(growth.filter(([, times]) => !(times <= 10))).toEqual([]);
});
