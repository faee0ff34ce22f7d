// An option that a version adds, removes or renames is not a changed value in itself.
import { expect, test } from "vitest";
import { optionIn } from "../../../../src/compiler/catalog/option.ts";
import { compareServices } from "../../../../src/readers/records/compare-settings.ts";
import type { ServiceRecord } from "../../../../src/compiler/record/record.ts";
import { parseOptionValue } from "../../../../src/compiler/record/value.ts";
import { diagnosticsOf } from "../../../helpers/analyze.ts";
import { help, messages } from "../../../helpers/findings.ts";
import { targets } from "../../../helpers/init.ts";

type Configuration = readonly [release: string, options: ServiceRecord["options"]];

function changedOptions(program: string, ...versions: readonly [Configuration, Configuration]): readonly string[] {
  const [before, after] = versions.map(([release, options]): ServiceRecord => ({
    name: program,
    program,
    release,
    options,
    environment: {},
    jvm: [],
  }));
  const target = targets.daemons.get(program);
  if (target === undefined || before === undefined || after === undefined) throw new Error(`no target ${program}`);
  const { changes } = compareServices(before, after, target, (host) => host);
  return changes.filter(({ kind }) => kind === "option").map(({ name }) => name);
}

test("an option at its default equals its absence from the adjacent version, in both directions", () => {
  const changed: string[] = [];
  let count = 0;
  for (const { name: program, releases, options } of targets.daemons.values()) {
    for (const facts of options.values()) {
      if ((facts.renamedTo ?? facts.renamedFrom) !== undefined) continue;
      for (const [index, release] of releases.entries()) {
        const option = optionIn(facts, release);
        const value = facts.implied ?? option?.default;
        const without = [releases[index - 1], releases[index + 1]].find((each) => each && !optionIn(facts, each));
        if (option === undefined || value === undefined || without === undefined) continue;
        const set: Configuration = [release, { [facts.name]: parseOptionValue(String(value), option, "argument") }];
        const unset: Configuration = [without, {}];
        const found = [...changedOptions(program, set, unset), ...changedOptions(program, unset, set)];
        changed.push(...found.map((name) => `${program} ${name} ${release} ${without}`));
        count++;
      }
    }
  }
  expect(changed).toEqual([]);
  expect(count).toBeGreaterThan(200);
});

test("a renamed option keeps its value", () => {
  const before: Configuration = ["0.23.1", { docker_sandbox_directory: "/sandbox" }];
  expect(changedOptions("mesos-agent", before, ["0.24.1", { sandbox_directory: "/sandbox" }])).toEqual([]);
  expect(changedOptions("mesos-agent", before, ["0.24.1", {}])).toEqual(["sandbox_directory"]);
});

test("an option that changes the behavior of the version without it is a change", () => {
  expect(changedOptions("mesos-agent", ["0.21.1", { checkpoint: "false" }], ["0.22.0", {}])).toEqual(["checkpoint"]);
  const admin = (value: string): Configuration => ["3.5.9", { "admin.enableServer": value }];
  expect(changedOptions("zookeeper", ["3.4.14", {}], admin("true"))).toEqual(["admin.enableServer"]);
  expect(changedOptions("zookeeper", ["3.4.14", {}], admin("false"))).toEqual([]);
});

const agents = (version: string, settings = ""): string => `cluster c { os = centos7  versions { mesos = ${version} } }
node m[1..3] at 10.0.0.[1..3]
node a1 at 10.0.1.1
ensemble main on m*
masters on m*
agents on a1 { ${settings} }
`;

test.each([
  ["0.21.1", "", "0.22.0"],
  ["0.21.1", "checkpoint = true", "0.22.0"],
  ["0.22.0", "", "0.21.1"],
  ["0.22.2", "", "0.23.1"],
  ["1.3.2", "", "1.4.3"],
])("agents keep their identity from %s { %s } to %s", (from, settings, to) => {
  expect(messages("identity-changed", agents(to), { previous: agents(from, settings) })).toEqual([]);
});

test("an option that the version lacks is never suggested", () => {
  const previous = agents("0.21.1", "checkpoint = false");
  expect(help("identity-changed", agents("0.22.0"), { previous })).toContain("has no such option");
});

test.each([
  "hostname = a1.example.com",
  "port = 5052",
  "advertise_port = 5052",
  "default_role = web",
  'attributes = "rack:r1;disk:ssd"',
  "resources { cpus = 4  ports = [31000..32000] }",
  'domain = { fault_domain: { region: { name: "r" }, zone: { name: "z" } } }',
])("the advice for removing %s is accepted", (setting) => {
  const previous = agents("1.11.0", setting);
  const [, advice = ""] = /set `(.*)`$/.exec(help("identity-changed", agents("1.11.0"), { previous }) ?? "") ?? [];
  const codes = (text: string): readonly string[] => diagnosticsOf(text, { previous }).map(({ code }) => code.code);
  expect(advice).not.toBe("");
  expect(codes(agents("1.11.0", advice))).toEqual(codes(previous));
});
