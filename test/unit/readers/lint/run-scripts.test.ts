// Checks the containers that a script starts with `docker run`.
import { expect, test } from "vitest";
import { basicSettings, checkFiles, problemsIn, type Files } from "../../../helpers/daemon-files.ts";

const list = "server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181";
const run = (name: string, options: string): string =>
  `docker run -d --name ${name} --network zk -e ZOO_AUTOPURGE_PURGEINTERVAL=1 ${options} zookeeper:3.9`;
const server = (number: number | string, id = number): string =>
  run(`zk${number}`, `-e ZOO_MY_ID=${id} -e ZOO_SERVERS="$LIST"`);

/** The lines start on line 2. The containers have no volumes, which other tests cover. */
async function findProblems(lines: readonly string[], others: Files = {}): Promise<readonly string[]> {
  const problems = await problemsIn({ "run.sh": [`LIST="${list}"`, ...lines, ""].join("\n"), ...others });
  return problems.filter((problem) => !/^warning \S*(?:volume|data)/.test(problem));
}

test("the lines of a script form one ensemble", async () => {
  expect(await findProblems([server(1), server(2), server(3)])).toEqual([]);
  const continued = server(3, 2).replace("docker", "sudo podman").replace("-e ZOO_MY", "\\\n  -e ZOO_MY");
  expect(await findProblems([server(1), server(2), continued])).toEqual(["error myid-duplicate run.sh:5"]);
});

test("a command whose output is captured starts a server, and one that runs a tool doesn't", async () => {
  expect(await findProblems([server(1), `ID=$(${server(2, 1)})`])).toEqual(["error myid-duplicate run.sh:3"]);
  const { diagnostics } = await checkFiles({
    "a.sh": "docker run -d zookeeper\n",
    "b.sh": "docker run --rm zookeeper:3.4 bash\n",
  });
  expect(diagnostics.filter(({ file }) => file === "b.sh")).toEqual([]);
});

test("masters are counted only if each has a line of its own", async () => {
  const master = "docker run -d mesosphere/mesos-master:1.7.1 --quorum=2 --zk=zk://zk:2181/mesos --work_dir=/w";
  const findErrors = async (...lines: string[]) =>
    (await findProblems([run("zk", ""), ...lines])).filter((problem) => problem.startsWith("error"));
  expect(await findErrors(master)).toEqual([]);
  expect(await findErrors(master, "for i in 2 3; do", master, "done")).toEqual([]);
  expect(await findErrors(master, master)).toEqual([expect.stringContaining("masters-even")]);
});

test.each<[string, readonly string[]]>([
  ["a loop", ["for i in 1 2 3; do", server("$i"), "done"]],
  ["a counter", ["i=0", "while true; do", server("$i"), "i=$((i + 1))", "done"]],
  ["a command substitution", [server(1, "`cat id`"), server(2, "$(cat id)")]],
  ["an unset variable", [server(1, "$ID"), server(2, "$1"), run("zk3", '-e ZOO_MY_ID -e ZOO_SERVERS="$LIST"')]],
  ["a branch", ["if a; then ID=1; else ID=2; fi", server(1, "$ID"), server(2)]],
  ["a condition", ["ID=1", "a && ID=2", server(1, "$ID"), server(2)]],
  ["an alternative in a chain", [`a || ID=2 && ${server(1, "$ID")}`, server(2)]],
  ["a function", ["start() {", server("$1"), "}", "start 1"]],
  ["a sourced file", ["ID=2", ". ./settings", server(1, "$ID"), server(2)]],
  ["unknown options", [server(1), run("zk2", '$OPTIONS -e ZOO_SERVERS="$LIST"')]],
  ["alternatives", ["if a; then", server(1), "else", server(1), "fi"]],
  ["the branches of `case`", ["case $1 in", `a) ${server(1)} ;;`, `b) ${server(1).replace("zk1", "zk")} ;;`, "esac"]],
  ["a restart", [server(1), "docker rm -f zk1", server(1)]],
  ["a printed command", [server(1), `echo ${server(2, 1)}`]],
])("%s causes no finding", async (_, lines) => {
  expect(await findProblems(lines)).toEqual([]);
});

test.each([
  "a && export ID=2",
  "a || declare -x ID=2",
  "ID=2; a && B=1 ID=1",
  "a && # comment\n\n  ID=2",
  "a && { b; ID=2; }",
  "a || {\n  b && c\n  export ID=2\n}",
  "a | { b; ID=2; }",
  "(a; ID=2)",
  "ID=2; typeset ID=$1",
])("the variable is unknown after %j", async (line) => {
  expect(await findProblems(["ID=1", line, server(1, "$ID"), server(2)])).toEqual([]);
});

test.each([
  "a && export ID=2 && b && RUN",
  "a && { ID=2; RUN; }",
  "ID=2 && a || b; RUN",
  "{ ID=2; }; RUN",
  "a && b\nID=2\nRUN",
  "a && (b)\nID=2\nRUN",
  "(ID=2; RUN)",
])("the variable is certain in %j", async (line) => {
  const problems = await findProblems([line.replace("RUN", server(1, "$ID")), server(2)]);
  expect(problems).toEqual([expect.stringContaining("error myid-duplicate")]);
});

test("a finding points at the variable, the file of variables or the mounted file that has the value", async () => {
  const at = (place: string): unknown => [expect.stringMatching(new RegExp(`^error \\S+ ${place}$`))];
  expect(await findProblems(["TICK=soon", run("zk", "-e ZOO_TICK_TIME=$TICK")])).toEqual(at("run.sh:2"));
  const variables = { "zk.env": "ZOO_TICK_TIME=soon\n" };
  expect(await findProblems([run("zk", "--env-file zk.env")], variables)).toEqual(at("zk.env:1"));
  const mounted = { "zoo.cfg": basicSettings.replace("=5", "=x").replace("Interval=24", "Interval=1") };
  for (const option of ['-v "$(pwd)/zoo.cfg":/conf/zoo.cfg', "--mount type=bind,src=$PWD,dst=/conf"])
    expect(await findProblems([run("zk", `${option} -e ZOO_MY_ID=1`)], mounted)).toEqual(at("zoo.cfg:3"));
});

test("help has the syntax of the command, and only an unchecked script is skipped", async () => {
  const { diagnostics, skipped } = await checkFiles({
    "known.sh": "docker run zookeeper:3.9\n",
    "other.sh": "docker run example/own-zookeeper\n",
  });
  expect(JSON.stringify(diagnostics)).toContain("`-e ZOO_AUTOPURGE_PURGEINTERVAL=");
  expect(skipped).toEqual([{ file: "other.sh", reason: "container-script" }]);
});
