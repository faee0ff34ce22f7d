// JSON values reach the daemon intact, and may only have the fields that its version reads.
import { describe, expect, test } from "vitest";
import { optionIn, type Option } from "../../../../src/compiler/catalog/option.ts";
import { list, map, option, quoted, valueOrError, word } from "../../../helpers/datum.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";

test("a map becomes JSON, and words that look like scalars become scalars", () => {
  const json = option({ type: "json" });
  expect(valueOrError(map({ permissive: word("false"), n: word("3"), who: list(word("*")) }), json)).toBe(
    '{"permissive":false,"n":3,"who":["*"]}',
  );
  expect(valueOrError({ ...quoted(""), kind: "string", text: '{"a": 1}' }, json)).toBe('{"a":1}');
  expect(valueOrError(quoted("{a: 1}"), json)).toContain("wrong-type");
});

test("JSON from a file is validated, and the first error is reported with its line and column", () => {
  const json = option({ name: "acls", type: "json" });
  const file = (text: string): string => valueOrError({ kind: "file", text, span: quoted("").span }, json);
  expect(file('{\n"a": 1\n}\n')).toBe('{"a":1}');
  expect(file('{\n "a" 1}')).toContain("wrong-type: expected JSON for `acls`, found the contents of a file");
  expect(valueOrError(quoted("[1 2]"), json)).toMatch(/ @ 2$/);
});

function mesosOption(program: string, name: string, release: string): Option {
  const facts = linkedBuiltinTargets().daemons.get(program)?.options.get(name);
  const found = facts === undefined ? undefined : optionIn(facts, release);
  if (found === undefined) throw new Error(`${program} ${release} has no ${name}`);
  return found;
}

const anybody = map({ type: word("ANY") });
const some = map({ values: list(word("ops")) });

describe("ACLs by version", () => {
  const acls = (release: string) => mesosOption("mesos-master", "acls", release);
  test.each([
    ["1.11.0", "run_tasks", "users", '{"run_tasks":[{"principals":{"values":["ops"]},"users":{"type":"ANY"}}]}'],
    ["1.11.0", "run_task", "users", "field-unknown"],
    ["1.2.3", "set_quotas", "roles", '{"set_quotas":[{"principals":{"values":["ops"]},"roles":{"type":"ANY"}}]}'],
    ["1.3.0", "set_quotas", "roles", "field-unknown"],
    ["0.27.0", "create_volumes", "roles", "field-unknown"],
    ["0.27.0", "create_volumes", "volume_types", '{"create_volumes"'],
    ["0.28.0", "create_volumes", "roles", '{"create_volumes"'],
    ["1.7.2", "destroy_raw_disks", "roles", "field-unknown"],
    ["1.7.3", "destroy_raw_disks", "roles", '{"destroy_raw_disks"'],
  ])("%s: %s by %s", (release, rule, about, expected) => {
    const given = map({ [rule]: list(map({ principals: some, [about]: anybody })) });
    expect(valueOrError(given, acls(release))).toContain(expected);
  });

  test("an entity must have a known type, and both entities are required", () => {
    const entity = map({ type: word("ALL") });
    expect(
      valueOrError(map({ run_tasks: list(map({ principals: entity, users: anybody })) }), acls("1.4.1")),
    ).toContain("not-in-enum");
    expect(valueOrError(map({ run_tasks: list(map({ principals: some })) }), acls("1.4.1"))).toContain("field-missing");
    expect(valueOrError(map({ run_tasks: map({}) }), acls("1.4.1"))).toContain("wrong-type");
  });

  test("an error inside a string is reported at its position", () => {
    const text = quoted("{'permissive': 1}".replaceAll("'", '"'));
    const { source, start, end } = text.span;
    expect(
      valueOrError(
        { ...text, span: { source: { ...source, text: '"{"permissive": 1}"' }, start, end } },
        acls("1.4.1"),
      ),
    ).toContain("expected true or false for `acls.permissive`");
  });
});

test("numeric values of variables become strings, as Mesos requires", () => {
  const variables = mesosOption("mesos-agent", "executor_environment_variables", "1.4.1");
  expect(valueOrError(map({ THREADS: word("4"), ON: word("true") }), variables)).toBe('{"THREADS":"4","ON":"true"}');
});

test("features that a version requires are reported by name", () => {
  const features = (release: string) => mesosOption("mesos-agent", "agent_features", release);
  const given = map({
    capabilities: list(
      ...["MULTI_ROLE", "HIERARCHICAL_ROLE", "RESERVATION_REFINEMENT"].map((type) => map({ type: word(type) })),
    ),
  });
  expect(valueOrError(given, features("1.5.0"))).toContain('"MULTI_ROLE"');
  expect(valueOrError(given, features("1.8.0"))).toContain("AGENT_OPERATION_FEEDBACK");
});

test("duplicate limits for a principal and empty limits are rejected", () => {
  const limits = mesosOption("mesos-master", "rate_limits", "1.4.1");
  const limit = (principal: string, qps: string) => map({ principal: word(principal), qps: word(qps) });
  expect(valueOrError(map({ limits: list(limit("a", "1"), limit("b", "2.5")) }), limits)).toContain('"qps":2.5');
  expect(valueOrError(map({ limits: list(limit("a", "1"), limit("a", "2")) }), limits)).toContain("duplicate-value");
  expect(valueOrError(map({ limits: list(limit("a", "0")) }), limits)).toContain("out-of-range");
});

test("resources are a string, and since 0.26 can also be JSON", () => {
  const cpus = map({ name: word("cpus"), type: word("SCALAR"), scalar: map({ value: word("4") }) });
  const resources = (release: string) => mesosOption("mesos-agent", "resources", release);
  expect(valueOrError(list(cpus), resources("0.26.0"))).toBe('[{"name":"cpus","type":"SCALAR","scalar":{"value":4}}]');
  expect(valueOrError(list(cpus), resources("0.25.1"))).toContain("resources-malformed");
  expect(
    valueOrError(list(map({ name: word("cpus"), type: word("SCALAR"), revocable: map({}) })), resources("1.4.1")),
  ).toContain("revocable");
});

test("extremely nested JSON is rejected without a crash", () => {
  const acls = mesosOption("mesos-master", "acls", "1.4.1");
  const deep = "[".repeat(50_000) + "]".repeat(50_000);
  expect(valueOrError({ kind: "file", text: `{"run_tasks": ${deep}}`, span: quoted("").span }, acls)).toContain(
    "wrong-type",
  );
});
