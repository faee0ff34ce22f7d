// `mesosc backups` and the backup checks of `status`, from the listings of hosts. test/integration/operations/ssh.test.ts runs the real script.
import { chmodSync, cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Ajv } from "ajv";
import { expect, test } from "vitest";
import backupsSchema from "../../../../../src/operations/backup/backups.schema.generated.json" with { type: "json" };
import { isOverdue, parseListing } from "../../../../../src/operations/backup/listing.ts";
import statusSchema from "../../../../../src/operations/status/status.schema.generated.json" with { type: "json" };
import { temporaryFolder } from "../../../../helpers/folder.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { problemLines, unwrapped } from "../../../../helpers/status-output.ts";

const cluster = `cluster c { os = debian12 }
node m[1..3] at 127.9.9.[1..3]
ensemble main on m* {
  backup { to = "/my backups" }
}
`;

const now = Date.parse("2020-01-09T12:00:00Z");
const minutesAgo = (minutes: number): string => new Date(now - minutes * 60_000).toISOString().replace(".000", "");

interface Listed {
  readonly every?: number;
  /** In minutes. */
  readonly ages?: readonly number[];
  readonly head?: string;
}

function listing({ every = 60, ages = [], head = "" }: Listed): string {
  const properties = "daemon=zookeeper\ncluster=c\nensemble=main\nnode=m\nversion=3.8.0\nzxid=0x1\nreason=scheduled";
  const archives = ages.map((age) => `\narchive=${age}.tar\nsize=2000000\n${properties}\ntime=${minutesAgo(age)}\n`);
  return `format=1\nnow=${minutesAgo(0)}\nevery=${every * 60}\nto=/my backups\n${head}\n${archives.join("")}`;
}

const since = (minutes: number): string => `scheduled_since=${minutesAgo(minutes)}`;
const failed = `last_run=${minutesAgo(5)}\nlast_result=failed\nlast_error=the disk is full.`;

test.each<[string, Listed, boolean]>([
  ["late by one interval", { ages: [500, 120] }, false],
  ["late by more", { ages: [121] }, true],
  ["a short interval", { every: 1, ages: [11] }, false],
  ["a daily backup, an hour late", { every: 1440, ages: [1500] }, false],
  ["a daily backup, three hours late", { every: 1440, ages: [1620] }, true],
  ["a new schedule", { ages: [900], head: since(30) }, false],
  ["a schedule that never ran", { head: since(121) }, true],
  ["no schedule and no backup", {}, true],
  ["a clock that was set back", { ages: [500, -900], head: since(-900) }, true],
])("overdue: %s", (_, listed, expected) => {
  const parsed = parseListing("m1", listing(listed));
  expect("unknown" in parsed ? parsed : isOverdue(parsed)).toBe(expected);
});

/** The fake `ssh` connects to nothing. It prints the listing with the name of the address, or fails like `ssh`. */
function backups(listings: Readonly<Record<string, string>>, ...flags: readonly string[]) {
  const ssh = `#!/bin/sh
while [ "$1" != -- ]; do shift; done
[ -f "$2" ] || { echo "ssh: connect to host $2 port 22: No route to host" >&2; exit 255; }
echo 'mesosc: start of output'; cat "$2"`;
  const folder = temporaryFolder({ "c.mesos": cluster, "bin/ssh": ssh, ...listings });
  chmodSync(join(folder, "bin/ssh"), 0o755);
  return mesosc(["backups", ...flags], { folder, environment: { PATH: `${folder}/bin:${process.env["PATH"]}` } });
}

const listings = {
  "127.9.9.1": `${listing({ ages: [70, 10] })}\narchive=cut.tar\nsize=0\ndamaged=true\n`,
  "127.9.9.2": listing({ ages: [200], head: failed }),
};

test("lists each archive of a shared directory once, including those of former node names", async () => {
  const shared = listing({ ages: [30, 20, 10] })
    .replace("node=m\n", "node=m2\n")
    .replace("node=m\n", "node=m3\n");
  const archives = async (...flags: readonly string[]) =>
    (await backups({ "127.9.9.1": shared, "127.9.9.2": shared }, ...flags)).results.match(/m\d:.*\.tar/g);
  expect(await archives()).toEqual(["m2:/my backups/30.tar", "m1:/my backups/20.tar", "m1:/my backups/10.tar"]);
  expect(await archives("--node", "m2")).toEqual(["m2:/my backups/30.tar", "m2:/my backups/10.tar"]);
});

test("lists the archives of all hosts by time, quoted for the shell", async () => {
  expect(await backups(listings)).toEqual({
    exitCode: 1,
    results: `Ensemble main:
TAKEN       REASON     VERSION  SIZE    VERIFIED  ARCHIVE
3h 20m ago  scheduled  3.8.0    2.0 MB  unknown   'm2:/my backups/200.tar'
1h 10m ago  scheduled  3.8.0    2.0 MB  unknown   'm1:/my backups/70.tar'
10m ago     scheduled  3.8.0    2.0 MB  unknown   'm1:/my backups/10.tar'

m1  zookeeper  2 backups in /my backups, the last 10m ago
m1  zookeeper  2 backups not verified: saved without a load check
m1  zookeeper  damaged: m1:/my backups/cut.tar
m2  zookeeper  1 backup in /my backups, the last 3h 20m ago (overdue)
m2  zookeeper  the last run failed: the disk is full
m2  zookeeper  1 backup not verified: saved without a load check
m3  zookeeper  unknown: connect to host 127.9.9.3 port 22: No route to host
`,
    messages: "cannot list the backups of m3: check the address, and that the host is up and accepts SSH connections\n",
  });
  expect((await backups(listings, "--node", "m1")).exitCode).toBe(0);
});

test("an unreadable directory or listing is unknown, not empty", async () => {
  const unreadable = listing({ head: "error=/backup is not mounted." });
  const given = { "127.9.9.1": listing({}), "127.9.9.2": unreadable, "127.9.9.3": "format=2\n" };
  const json = JSON.parse((await backups(given, "--format", "json")).results);
  expect(json.services).toMatchObject([
    { unknown: null, backups: [] },
    { unknown: "/backup is not mounted", backups: null },
    { unknown: expect.stringContaining("can't read"), backups: null },
  ]);
  expect(new Ajv({ strict: false }).validate(backupsSchema, json)).toBe(true);
});

/** `status --from`, for hosts with the generated files and these files of the collector. */
async function status(collected: Readonly<Record<string, string>>, text = cluster, ...flags: readonly string[]) {
  const folder = temporaryFolder({ "c.mesos": text });
  await mesosc(["compile"], { folder });
  for (const node of ["m1", "m2", "m3"])
    cpSync(join(folder, "out", node), join(folder, "nodes", node), { recursive: true, verbatimSymlinks: true });
  for (const [node, content] of Object.entries(collected)) {
    const directory = join(folder, "nodes", node, "mesosc");
    mkdirSync(join(directory, "backups"), { recursive: true });
    if (content === "without root") continue;
    writeFileSync(join(directory, "bundles"), "");
    writeFileSync(join(directory, "backups/zookeeper"), content);
  }
  return mesosc(["status", "--from", "nodes", ...flags], { folder });
}

const collected = { m1: listings["127.9.9.1"], m2: listings["127.9.9.2"], m3: "without root" };

test("names the command that takes the first backup", async () => {
  const { results } = await backups({ "127.9.9.1": listing({}) }, "--node", "m1");
  expect(results).toContain("mesosc backups --take");
});

test("status reports failed, overdue and unknown backups", async () => {
  const { exitCode, results } = await status(collected);
  expect(unwrapped(results).replaceAll(/ +/g, " "))
    .toBe(`unknown: \`--from\` doesn't check whether cluster c is serving; 1 of 3 services with backup errors, 1
 unknown

m[1..3] zookeeper - last backup 10m ago 1 unknown, 1 with backup errors

m2 zookeeper the last backup failed 5m ago: the disk is full c.mesos:4
m2 zookeeper backup overdue: the last was 3h 20m ago, but one is due every 1h c.mesos:4
m3 zookeeper backups unknown: the collector didn't run as root (use --sudo), or is from an older version of mesosc c.mesos:4

1 of 3 services with backup errors, 1 unknown
`);
  expect(exitCode).toBe(1);
});

test("status doesn't repeat the outage that made a backup fail, and a later backup supersedes the failure", async () => {
  const head = failed.replace("the disk is full", "zookeeper is not running (nothing listens on port 2181)");
  const [stale, superseded] = [listing({ ages: [10], head }), listing({ ages: [2], head })];
  const { results } = await status({ m1: stale, m2: superseded, m3: listing({ ages: [10] }) });
  expect(problemLines(results)).toEqual([
    expect.stringMatching(/^m1 .* 5m ago: the server was unavailable at the time.*`mesosc backups --take --node m1`/),
  ]);
});

test("status reports corrupt data with its repair, and a backup that couldn't be verified", async () => {
  const unverified = `${listing({ ages: [10] }).trimEnd()}\nloadable=unknown\nload_problem=Java is not installed\n`;
  const corrupt = listing({ ages: [10], head: "corrupt=CRC check failed" });
  const { exitCode, results } = await status({ m1: unverified, m2: corrupt, m3: listing({ ages: [10] }) });
  expect(unwrapped(results).replaceAll(/ +/g, " ").split("\n").slice(-5)).toEqual([
    "m1 zookeeper backup not verified: Java is not installed c.mesos:4",
    "m2 zookeeper corrupt data: CRC check failed; run `mesosc apply --set resync=m2:zookeeper` c.mesos:4",
    "",
    "1 of 3 services with corrupt data, 1 with backup errors",
    "",
  ]);
  expect(exitCode).toBe(1);
});

test("status doesn't call a server corrupt because 0.11 did for a digest", async () => {
  const why = "a digest shows that transactions are missing after 0x4";
  const head = `corrupt=${why}\n${failed.replace("the disk is full", `the data was corrupt: ${why}`)}`;
  const saved = `${listing({ ages: [10] }).trimEnd()}\nloadable=no\nload_problem=${why}\n`;
  const { results } = await status({ m1: saved, m2: listing({ ages: [10], head }), m3: listing({ ages: [10] }) });
  expect(results).not.toMatch(/corrupt|resync/);
  expect(unwrapped(results).match(/either can be wrong/g)).toHaveLength(2);
});

test("the JSON of status has the age of the last backup, if it is known", async () => {
  const json = JSON.parse((await status({ m1: collected.m1 }, cluster, "--format", "json")).results);
  expect(json.services[0].backup).toMatchObject({ lastBackupAgeSeconds: 600, overdue: false });
  expect(json.services[1]).toMatchObject({ notKnown: expect.arrayContaining(["backups"]), problems: [] });
  expect(json.services[1]).not.toHaveProperty("backup");
  expect(new Ajv({ strict: false }).validate(statusSchema, json)).toBe(true);
});

test("a comment allows an overdue backup", async () => {
  const text = cluster.replace('" }', '" }  # mesosc: allow backup-overdue m2 gets a new disk');
  const { exitCode, messages } = await status({ m2: listing({ ages: [200] }) }, text);
  expect([exitCode, messages]).toEqual([0, ""]);
});
