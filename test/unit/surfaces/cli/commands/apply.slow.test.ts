// `mesosc apply`, with a script in place of Python that replays the executor's events. Nothing is contacted.
import { chmodSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Ajv } from "ajv";
import { expect, onTestFinished, test, vi } from "vitest";
import { plain } from "../../../../../src/compiler/diagnostics/palette.ts";
import schema from "../../../../../src/operations/deploy/apply.schema.generated.json" with { type: "json" };
import type {
  ActionEvent,
  ExecutorEvent,
  ReviewEvent,
  StartMessage,
} from "../../../../../src/operations/deploy/protocol.ts";
import { endEvent } from "../../../../../src/operations/rollout/executor.ts";
import { TextDisplay } from "../../../../../src/operations/rollout/display.ts";
import { backupArchive } from "../../../../helpers/backup-archive.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../../helpers/folder.ts";

const source = (settings = ""): string => `let os = debian12
cluster c { os = $os }
node z[1..3] at 127.9.9.[1..3]
ensemble main on z* { ${settings} }`;

/** The Nth run prints runN. A review copies the hosts' records to the state file, and an approved run the new ones. */
const python = `#!/bin/sh
[ "$1" = -V ] && echo Python 3.15.1 && exit
count=0
while read -r start; do
  printf '%s\\n' "$start" >>starts
  project=$(echo tmp/*/out)
  case $start in *approval*) cat "$project"/z?/.services/records >hosts ;; esac
  [ -e hosts ] && cat hosts >"$project.deployed"
  cat "run$count" || exit 3
  count=$((count + 1))
done`;

const step = {
  number: 1,
  action: "restart",
  subject: "zookeeper",
  hosts: ["z1"],
  text: "zookeeper: restart z1",
  brief: "",
  details: [],
};
const finished = endEvent("finished", "Finished.");
const review = (more: Partial<ReviewEvent> = {}): [ReviewEvent, ExecutorEvent] => [
  {
    type: "review",
    hosts: 3,
    health: ["zookeeper: 3 of 3 healthy"],
    lastChange: "",
    steps: [step],
    ...{ unreachable: [], drift: [], clients: [], warnings: [], consents: [], citations: [], formerNames: {} },
    approval: "a1",
    ...more,
  },
  finished,
];
const action = (state: ActionEvent["state"], text: string, host = "z1"): ActionEvent => ({
  ...{ type: "action", phase: "step", step: 1, subject: "zookeeper", details: [] },
  ...{ state, text, host },
});
const rollout = [action("started", "restart"), action("done", "follower"), finished];

function project(files: Readonly<Record<string, string | Uint8Array>> = {}) {
  const programs = { "bin/python3": python, "bin/ssh": "#!/bin/sh\nexit 255", "bin/ansible-playbook": "#!/bin/sh" };
  const folder = temporaryFolder({ "c.mesos": source(), ...programs, "tmp/.keep": "", ...files });
  for (const name of Object.keys(programs)) chmodSync(join(folder, name), 0o755);
  const environment = { PATH: `${folder}/bin:${process.env["PATH"]}`, TMPDIR: "tmp", ANSIBLE_CONFIG: "ansible.cfg" };
  const write = (name: string, text: string): void =>
    (name.endsWith(".mesos") ? writeCluster : writeFileSync)(join(folder, name), text);
  const read = (name: string): string => readFileSync(join(folder, name), "utf8");

  async function run(line: string, runs: readonly ExecutorEvent[][] = [review(), rollout], answers?: string[]) {
    write("starts", "");
    for (const [index, events] of runs.entries())
      write(`run${index}`, events.map((event) => `${JSON.stringify(event)}\n`).join(""));
    const questions: string[] = [];
    const ask = answers && ((question: string) => Promise.resolve(answers[questions.push(question) - 1] ?? ""));
    const outcome = await mesosc(line.split(" "), { folder, environment, ask });
    expect(readdirSync(join(folder, "tmp"))).toEqual([".keep"]);
    const starts = (read("starts").match(/.+/g) ?? []).map((each) => JSON.parse(each) as StartMessage);
    return { ...outcome, questions, starts, isApproved: starts.some(({ approval }) => approval === "a1") };
  }
  return { folder, run, read, write };
}

test.each<[string, string[] | undefined, number, boolean]>([
  ["apply", undefined, 2, false],
  ["apply --allow downtime --confirm main", undefined, 2, false],
  ["apply --yes", ["main", "y"], 1, false],
  ["apply --yes --allow downtime", undefined, 1, false],
  ["apply --yes --set unsafe=true", undefined, 1, false],
  ["apply --yes --allow downtime --confirm c", undefined, 1, false],
  ["apply --yes --allow downtime --confirm other,main", undefined, 0, true],
  ["apply --yes --allow downtime --confirm main --dry-run", undefined, 0, false],
  ["apply", ["y", "y", "y"], 1, false],
  ["apply", ["main", "n", "y"], 1, false],
  ["apply", ["main", "y", ""], 1, false],
  ["apply", ["main ", "Y", "yes"], 0, true],
  ["apply --confirm main", ["y", "y"], 0, true],
])(
  "with downtime and data loss: `%s`, answered with %j, exits with %d",
  async (line, answers, exitCode, isApproved) => {
    const { run, folder } = project();
    const consents = [
      { kind: "downtime", reason: "" },
      { kind: "data-loss", reason: "", name: "main" },
    ] as const;
    expect(await run(line, [review({ consents }), rollout], answers)).toMatchObject({ exitCode, isApproved });
    expect(["out", "out.deployed"].map((name) => existsSync(join(folder, name)))).toEqual([isApproved, isApproved]);
  },
);

test.each<[string, string[] | undefined, boolean]>([
  ["apply --yes --allow downtime --set unsafe=true", undefined, false],
  ["apply --yes --allow revert", undefined, true],
  ["apply", ["y", "n"], false],
  ["apply", ["y", "y"], true],
])("from a stale checkout, `%s`, answered with %j, reverts: %s", async (line, answers, isApproved) => {
  const runs = [review({ consents: [{ kind: "revert", reason: "stale" }] }), rollout];
  expect(await project().run(line, runs, answers)).toMatchObject({ exitCode: isApproved ? 0 : 1, isApproved });
});

test("reports a stale checkout before the diagnostics, and only once", async () => {
  const stale = "This checkout is stale.";
  const [plan] = review({ consents: [{ kind: "revert", reason: stale }] });
  const { run } = project();
  const { messages, results } = await run("apply --dry-run", [[plan, { ...finished, stale }]]);
  expect(messages).toMatch(/^This checkout is stale\.\n\nwarning/);
  expect(results).toContain("Revert: these steps undo the last change");
  expect(results).not.toContain(stale);
});

test("doesn't override blockers because of a consent to downtime", async () => {
  const { starts } = await project().run("apply --yes --allow downtime --node z[1..2] --set pause=1 --set pause=2");
  expect([starts[1]?.variables, starts[1]?.nodes]).toEqual([{ pause: "2" }, ["z1", "z2"]]);
});

test("asks for a decision, and reviews again; never with --yes", async () => {
  const refused = { ...endEvent("refused"), decisions: [{ question: "Down?", variable: "down", value: "z4" }] };
  const runs = [[refused], review(), rollout];
  const { questions, starts } = await project().run("apply", runs, ["y", "y"]);
  expect(questions).toEqual(["Down? [y/N] ", "Apply to cluster c? [y/N] "]);
  expect(starts.map(({ variables }) => variables)).toEqual([{}, { down: "z4" }, { down: "z4" }]);
  expect(await project().run("apply --yes", runs, ["y"])).toMatchObject({ exitCode: 1, questions: [] });
});

const down = { question: "Down?", variable: "down", value: "z4,z5" };
const needy = {
  ...endEvent("refused", "z5 can't be reached."),
  decisions: [down],
  needs: {
    condition: "if you agree",
    decisions: [down, { question: "Copy?", variable: "resync", value: "z1" }],
    consents: [{ kind: "downtime", reason: "zookeeper: full restart" }] as const,
  },
};
const added = "--set down=z4,z5 --set resync=z1";

test.each([
  ["apply --set down=z4 --yes", `run:\n  mesosc apply --yes ${added} --allow downtime`],
  ["apply --node z* -- c.mesos", `run:\n  mesosc apply --node 'z*' ${added} --yes --allow downtime -- c.mesos`],
  ["apply --dry-run", `run:\n  mesosc apply --dry-run ${added}`],
  ["stop z1 --yes --allow downtime", `run:\n  mesosc stop z1 --yes --allow downtime ${added}`],
  ["apply --yes -D os=debian12", `add these flags to the same command:\n  ${added} --allow downtime`],
  ["apply --yes --set install.zookeeper=secret", `add these flags to the same command:\n  ${added} --allow downtime`],
])("a refusal of `%s` ends with everything that the run needs", async (line, next) => {
  const { results, exitCode } = await project().run(line, [[needy]]);
  const consent = line.includes("--allow") ? "" : "Downtime: zookeeper: full restart\n";
  expect([results, exitCode]).toEqual([`z5 can't be reached.\n${consent}Next: if you agree, ${next}\n`, 1]);
});

test("asks for all decisions before it reviews again", async () => {
  const { starts } = await project().run("apply", [[needy], review(), rollout], ["y", "y", "y"]);
  expect(starts[1]?.variables).toEqual({ down: "z4,z5", resync: "z1" });
  expect((await project().run("apply", [[needy]], ["y", "n"])).starts).toHaveLength(1);
});

test("a missing consent ends with the command that gives it", async () => {
  const { results } = await project().run("apply --yes", [review({ consents: needy.needs.consents })]);
  expect(results).toMatch(/doesn't cover downtime\.\nNext: .*\n {2}mesosc apply --yes --allow downtime\n$/);
});

test.each([
  ["restart", "Restart these services"],
  ["restart --reboot", "Reboot these hosts"],
  ["restart --run true --reboot", "Run the command, and reboot these hosts"],
  ["stop z1", "Stop these services"],
  ["start", "Start these services"],
])("`%s` asks about what it does", async (line, action) => {
  expect((await project().run(line, undefined, ["n"])).questions).toEqual([`${action} of cluster c? [y/N] `]);
});

test("`plan -o` reads the output directory of `apply -o`", async () => {
  const { run } = project();
  await run("apply --yes -o build");
  const { exitCode, messages } = await run("plan -o build --check");
  expect([exitCode, messages]).toEqual([0, expect.stringContaining("the deployed state (build.deployed)")]);
  expect((await run("plan -o build --since HEAD")).exitCode).toBe(2);
});

test("plans from the hosts' records in a fresh clone", async () => {
  const { run, write, folder } = project();
  await run("apply --yes");
  for (const name of ["out", "out.deployed"]) rmSync(join(folder, name), { recursive: true });
  write("c.mesos", source("maxClientCnxns = 200"));
  const drift = [{ hosts: ["z1"], subject: "zookeeper", file: "/zoo.cfg", change: "snapCount 5 → unset" }];
  const { results } = await run("apply --yes", [[endEvent("refused", "Plan again.")], review({ drift }), rollout]);
  expect(results).toMatchInlineSnapshot(`
    "Read 3 hosts.
    zookeeper: 3 of 3 healthy

    z[1..3]  zookeeper  maxClientCnxns 60 → 200                restart
    z1       zookeeper  drift: snapCount 5 → unset (/zoo.cfg)  overwrite

    Steps
       1  zookeeper: restart z1

    started 1  zookeeper      restart
    done    1  zookeeper  z1  follower

    Finished.
    "
  `);
});

test("checks a change against the hosts, whatever the state file says", async () => {
  const { run, read, write } = project();
  await run("apply --yes");
  const deployed = read("hosts");
  const other = deployed.replace('"id":1', '"id":7');
  write("out.deployed", other);
  expect((await run("plan")).messages).toContain("error[");
  expect(await run("apply --yes", [review(), review(), rollout])).toMatchObject({ exitCode: 0, isApproved: true });
  write("hosts", other);
  expect(await run("apply --yes", [review(), review(), rollout])).toMatchObject({ exitCode: 1, isApproved: false });
  expect(read("out.deployed")).toBe(deployed);
});

test.each(["tree", "tar", "ansible"])("leaves the output directory up to date in the format %s", async (format) => {
  const { run, write } = project();
  await run(`compile --format ${format}`);
  write("c.mesos", source("maxClientCnxns = 200"));
  await run("apply --yes");
  expect(await run(`compile --format ${format} --check`)).toMatchObject({ exitCode: 0 });
});

test("uses another cluster's state file only after a declared rename", async () => {
  const { run, write } = project();
  await run("apply --yes");
  write("c.mesos", source().replace("cluster c", "cluster d"));
  expect((await run("apply --yes --set adopt=z1")).messages).toContain("`mesosc apply --set adopt=all`");
  expect(await run("apply --yes --set adopt=all")).toMatchObject({ exitCode: 0 });
  expect(await run("compile --check")).toMatchObject({ exitCode: 0 });
});

test("ends a failure with the state after it, and prints the hosts' text as text", async () => {
  const text = "a\u001b[2J\rb";
  const drift = [{ hosts: [text], subject: text, file: text, change: text }];
  const first = review({ lastChange: text, health: [text], warnings: [text], drift, steps: [{ ...step, text }] });
  const runs = [first, [action("failed", text, text), endEvent("failed", text)], review({ health: ["z: 2 of 3"] })];
  const { results, exitCode } = await project().run("apply --yes", runs);
  expect(results).not.toMatch(/(?!\n)\p{Cc}/u);
  expect(results).toMatch(/a␛\[2J␍b\nCurrent state of z: 2 of 3\nNext: .*`mesosc apply`.*\n$/);
  expect(exitCode).toBe(1);
});

test("repeats the advice for a client only after progress", async () => {
  const advice = "Client app should change.";
  const countAfter = async (...progress: ActionEvent[]) => {
    const runs = [review({ clients: [advice] }), [...progress, endEvent("finished", advice)]];
    return (await project().run("apply --yes", runs)).results.split(advice).length - 1;
  };
  expect(await countAfter()).toBe(1);
  expect(await countAfter(action("done", "follower"))).toBe(2);
});

test("names the backup that the review has found, if the run can't read its host", async () => {
  const first = [...review().slice(0, -1), { ...finished, backups: ["Backup: z1:/b.tar"] }];
  const { results } = await project().run("apply --yes", [first, [endEvent("refused", "No host can be reached.")]]);
  expect(results).toContain("No host can be reached.\nBackup: z1:/b.tar\n");
});

test("reports a crash of the executor", async () => {
  expect((await project().run("apply --yes", [review()])).results).toMatch(/exit code 3.*the cluster: unknown/s);
});

test("prints events that match the schema", async () => {
  const { results } = await project().run("apply --yes --format json");
  const events = results.match(/.+/g)?.map((line) => JSON.parse(line) as { type: string }) ?? [];
  expect(events.map(({ type }) => type)).toEqual(["plan", "action", "action", "end"]);
  const validate = new Ajv().compile(schema);
  expect([...events, { type: "end" }].map((event) => validate(event))).toEqual([true, true, true, true, false]);
});

test("uses or reports every variable in group_vars and host_vars", async () => {
  const { messages, starts } = await project({
    "out/group_vars/all.yml": `{ mesosc_install: { zookeeper: hunter2 }, mesosc_tries: 5, tries: 6, mesosc_pause: 7, restart: zookeeper,
      mesosc_gone: "{{ x }}", mesosc_down: [a, b], other: 1 }`,
    "out/group_vars/zookeeper/vault": "$ANSIBLE_VAULT;1.1;AES256\n3133",
    "out/host_vars/z1.yml": "{ ansible_password: hunter2, mesosc_pause: 9 }",
  }).run("apply --yes --set pause=8");
  expect(starts[0]?.variables).toEqual({ "install.zookeeper": "hunter2", tries: "5", pause: "8", down: "a,b" });
  for (const name of ["mesosc_gone in", "vault", "mesosc_pause in", "ansible_password in"])
    expect(messages).toContain(name);
  expect(messages).not.toContain("hunter2");
});

test.each([
  ["--set restrat=zookeeper", "did you mean `restart`"],
  ["--set install.zookeper=x", "did you mean `install.zookeeper`"],
  ["--set mesosc_pause=1", "`pause`"],
  ["--set unlock", "missing value"],
  ["--allow all", "unknown consent"],
])("rejects %s", async (flag, text) => {
  const { exitCode, messages, starts } = await project().run(`apply --yes ${flag}`);
  expect(messages).toContain(text);
  expect([exitCode, starts]).toEqual([2, []]);
});

test("names a missing ssh, and a Python that is too old", async () => {
  const { folder } = project({ "bin/python3": "#!/bin/sh\necho Python 3.14.8" });
  const withPath = async (PATH: string) => (await mesosc(["apply"], { folder, environment: { PATH } })).messages;
  expect(await withPath("tmp")).toContain("cannot find `ssh`");
  expect(await withPath("bin")).toMatch(/Python 3\.15 or later: .* is Python 3\.14/);
});

test.each<[Record<string, string>, string, boolean]>([
  [{}, "", true],
  [{ "ansible.cfg": "[defaults]\nforks = 9\n#remote_user = a" }, "", true],
  [{ "ansible.cfg": "[defaults]\nremote_user = a" }, "", false],
  [{ "ansible.cfg": "[defaults]\nremote_user = a" }, " --set down=z3", true],
  [{}, " -- -e mesosc_down=z3", false],
])("`restore` with %j and `%s` runs without Ansible: %s", async (files, flags, isApproved) => {
  const { run } = project({ "a.tar": backupArchive(), ...files });
  expect(await run(`restore a.tar --confirm main${flags}`)).toMatchObject({ exitCode: 0, isApproved });
});

const colleague = 'maxClientCnxns = 99  users { app = "Hidden-1" }  backup { to = "/backup"  keep = 48 }';

/** Restores from a checkout with other settings, after a colleague has deployed theirs. */
async function restoreAfter(deployed: string, stale: string, flags: string, answers?: string[]) {
  const { run, write } = project({ "a.tar": backupArchive(), "c.mesos": source(deployed) });
  await run("apply --yes");
  write("c.mesos", source('users { app = "Hidden-2" }  backup { to = "/backup"  keep = 2 }'));
  const hosts = ["z1", "z2", "z3"];
  const steps = [
    { ...step, hosts, action: "swap", subject: "main" },
    { ...step, hosts, action: "update", subject: "zookeeper-backup", number: 2 },
  ];
  return run(`restore a.tar --set down=z3${flags}`, [[review({ steps })[0], { ...finished, stale }], rollout], answers);
}

test.each<[string, string[] | undefined, boolean]>([
  ["", ["y", "main"], true],
  ["", ["main", "main"], false],
  [" --confirm main", undefined, true],
])(
  "a stale `restore%s` lists the settings that it reverts, and the answers %j approve it: %s",
  async (flags, answers, isApproved) => {
    const outcome = await restoreAfter(colleague, "This checkout is stale.", flags, answers);
    expect(outcome.results).toMatch(/maxClientCnxns[^]*keep 48 → 2[^]*\nRevert: /);
    expect(outcome.results).toContain("users changed");
    expect(outcome.results + outcome.messages).not.toContain("Hidden-");
    expect(outcome.isApproved).toBe(isApproved);
  },
);

test.each([
  [colleague, ""],
  ['users { app = "Hidden-2" }  backup { to = "/backup"  keep = 2 }', "This checkout is stale."],
])("a restore that reverts no setting only asks for the name (%#)", async (deployed, stale) => {
  const { questions, isApproved } = await restoreAfter(deployed, stale, "", ["main"]);
  expect([questions.length, isApproved]).toEqual([1, true]);
});

test("shows a batch in one live line, which the result replaces", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let output = "";
  const display = new TextDisplay({ palette: plain, terminal: "terminal", write: (text) => (output += text) }, "xterm");
  for (const host of ["z1", "z2", "z3"]) display.show(action("started", "restart", host));
  display.show(action("waiting", "electing", "z3"));
  vi.advanceTimersByTime(2000);
  expect(output).toContain("⠋ 1  zookeeper  z[1..3]  electing (2 s)");
  display.show(action("done", "follower"));
  display.show(finished);
  expect(output.split("\r\u001b[K").at(-1)).toBe("✓ 1  zookeeper  z1  follower\n\nFinished.\n");
  expect(vi.getTimerCount()).toBe(0);
});

test("aligns the lines of a host with those of its services", () => {
  let output = "";
  const write = (text: string): string => (output += text);
  const display = new TextDisplay({ palette: plain, terminal: "no terminal", write }, "", ["zookeeper"]);
  const [event] = review({ steps: [{ ...step, subject: "host" }] });
  display.show({ ...event, type: "plan", cluster: "c", changes: [], outside: [], connectionErrors: [] });
  output = "";
  for (const subject of ["host", "zookeeper"]) display.show({ ...action("done", ""), subject });
  expect(output).toBe("done    1  host       z1\ndone    1  zookeeper  z1\n");
});

test("logs the start of a batch once, and names each host once", () => {
  let output = "";
  const display = new TextDisplay({ palette: plain, terminal: "no terminal", write: (text) => (output += text) }, "");
  for (const host of ["z1", "z2"]) display.show(action("started", "start", host));
  display.show(action("done", ""));
  display.show(action("failed", "z2: it exited", "z2"));
  display.show({ ...action("started", "wait", ""), phase: "verify" });
  expect(output).toBe(
    "started 1  zookeeper    start\ndone    1  zookeeper  z1\nfailed  1  zookeeper  z2  see the summary\n",
  );
});

test.each([
  ["restart --run $(x) --reboot", { nodes: ["z1", "z2", "z3"], selection: [], run: "$(x)", reboots: true }],
  ["stop zookeeper z[2..3] c.mesos --reason disk", { command: "stop", nodes: ["z2", "z3"], reason: "disk" }],
  ["start main --node z1", { command: "start", nodes: ["z1"] }],
])("`%s` uses the same loop, and leaves the checkout alone", async (line, maintenance) => {
  const { run, folder } = project();
  const { starts, exitCode } = await run(`${line} --yes`);
  expect([exitCode, starts[1]]).toMatchObject([0, { approval: "a1", maintenance }]);
  expect(readdirSync(folder).filter((name) => name.startsWith("out"))).toEqual([]);
});

test.each([
  ["restart zookeper", /no such service or node.*zookeeper/s],
  ["stop ", /no such service or node|invalid pattern/],
  ["restart --run ", /the command is empty/],
  ["restart --run --reboot", /missing value before --reboot/],
  ["stop --reason --dry-run", /missing value before --dry-run/],
  ["stop z2 --reason new disk", /disk: no such.*--reason has spaces/s],
  ["restart z4", /nodes: z\[1..3]\n$/],
  ["restart --run a --run b", /given twice/],
  ["stop --reason a\nb", /one line/],
  ["start --set resync=z1", /no effect.*mesosc apply/s],
])("rejects %j before it contacts a host", async (line, message) => {
  const { exitCode, starts, messages } = await project().run(line);
  expect([exitCode, starts]).toEqual([2, []]);
  expect(messages).toMatch(message);
});
