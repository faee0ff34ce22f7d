// Resources and attributes are written in Mesos syntax, and values that would crash the agent are rejected.
import { describe, expect, test } from "vitest";
import { optionIn, type Option } from "../../../../src/compiler/catalog/option.ts";
import { readValue } from "../../../../src/compiler/catalog/types.ts";
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import type { Diagnostic } from "../../../../src/compiler/diagnostics/code.ts";
import type { Datum } from "../../../../src/compiler/catalog/datum.ts";
import { list, map, option, quoted, valueOrError, word } from "../../../helpers/datum.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { testMarks } from "../../../helpers/findings.ts";

const resources = option({ name: "resources", type: "resources" });

/** All diagnostics for a value. */
function all(datum: Datum, made: Option): readonly string[] {
  const reports: Diagnostic[] = [];
  readValue(datum, made, (diagnostic) => void reports.push(diagnostic));
  return reports.map((report) => inWords(report).message);
}

describe("resources", () => {
  test("can be numbers, megabytes, ranges and sets, optionally by role", () => {
    const written = map({
      cpus: word("8"),
      mem: word("30GB"),
      ports: list(word("31000..32000"), word("40000..40100")),
      disks: list(word("sda"), word("sdb")),
      gpus: map({ "*": word("1"), web: word("3") }),
    });
    expect(valueOrError(written, resources)).toBe(
      "cpus:8;mem:30720;ports:[31000-32000, 40000-40100];disks:{sda,sdb};gpus(*):1;gpus(web):3",
    );
  });

  test("can be a string in Mesos syntax", () => {
    const text = "cpus(web):4;ports:[31000-32000,40000-40001];disks:{sda,sdb};bandwidth:1.5";
    expect(valueOrError(quoted(text), resources)).toBe(text);
  });

  test.each([
    [{ cpus: word("many") }, "cannot be `many`"],
    [{ cpus: word("8GB") }, "is a size, which only mem and disk accept"],
    [{ ssd: word("8GB") }, "is a size, which only mem and disk accept"],
    [{ cpus: list(word("1..2")) }, "the value cannot be a list"],
    [{ mem: quoted("[1-2]") }, "the value cannot be a list"],
    [{ mem: word("100B") }, "is not a whole number of megabytes"],
    [{ gpus: word("1.5") }, "is not a whole number"],
    [{ cpus: word("-1") }, "`-1` is negative"],
    [{ ports: word("80.5") }, "is not a range"],
    [{ ports: list(word("80"), word("70..90")) }, "70-90 overlaps 80-80"],
    [{ ports: word("70000") }, "port 70000 is out of range"],
    [{ ports: list(word("http")) }, "is not a range"],
    [{ ports: word("2..1") }, "is reversed"],
    [{ ports: list(word("60000..70000")) }, "port 70000 is out of range"],
    [{ ports: list(word("1..5"), word("5..9")) }, "5-9 overlaps 1-5"],
    [{ ports: quoted("[1-5,5-9]") }, "5-9 overlaps 1-5"],
    [{ disks: list() }, "the list is empty"],
    [{ cpus: map({ "eng/web": word("4") }) }, "role `eng/web` contains a `/`"],
    [{ cpus: map({ "a b": word("4") }) }, "is not a plain word"],
    [{ cpus: map({ "": word("4") }) }, "the role is missing"],
    [{ cpus: map({ "-x": word("4") }) }, "Mesos rejects the role `-x`"],
    [{ "cpus(a)": map({ b: word("1") }) }, "the name has the role `a`, but the map has only other roles"],
    [{ "ports(*)": map({ b: word("80") }) }, "the name has the role `*`"],
    [{ "cpus(": word("4") }, "unbalanced parentheses"],
    [{ "?cpus": word("4") }, "the start script ignores or misreads this name"],
    [{ "a;b": word("4") }, "the name must be a plain word"],
  ])("invalid case %# is rejected", (entries, why) => {
    expect(valueOrError(map(entries), resources)).toMatch(/^resources-malformed: /);
    expect(valueOrError(map(entries), resources)).toContain(why);
  });

  test("a map can repeat the role in the name", () => {
    const entries = { "cpus(a)": map({ a: word("1"), b: word("2") }) };
    expect(valueOrError(map(entries), resources)).toBe("cpus(a):1;cpus(b):2");
  });

  test("all errors in a block are reported", () => {
    expect(all(map({ cpus: word("x"), mem: word("y"), ports: list(word("9..1"), word("z")) }), resources)).toEqual([
      "invalid resource `cpus`: the value cannot be `x`",
      "invalid resource `mem`: the value cannot be `y`",
      "invalid resource `ports`: `9..1` is reversed",
      "invalid resource `ports`: `z` is not a range",
    ]);
  });

  test.each([
    ["cpus:1;cpus:2", "invalid resource `cpus`: it is set twice"],
    ["cpus=2,mem=1024", "invalid resource `cpus`: names and values must be separated by `:`, and entries by `;`"],
    ["cpus:2,mem:1024", "invalid resource `cpus`: names and values must be separated by `:`, and entries by `;`"],
    ["cpus:2;mem", "invalid resource `mem`: the value is empty"],
  ])("the string %s is rejected", (text, message) => {
    expect(all(quoted(text), resources)).toEqual([message]);
  });

  test("ranges that occur twice in a string are merged", () => {
    const text = "cpus:2;ports:[8888-8888];ports:[9092-9092]";
    expect(valueOrError(quoted(text), resources)).toBe("cpus:2;ports:[8888-8888, 9092-9092]");
  });

  testMarks("resources-malformed", {
    "a faulty entry of a text is underlined by itself": `cluster c
node m[1..3] at 10.0.0.[1..3]
node s1 at 10.0.0.9
ensemble main on m[1..3]
masters on m[1..3]
agents on s1 { resources = "cpus:4; mem:lots" }
                                    ^^^^^^^^ must be a number`,
  });

  test.each(["cpu", "memory", "port", "gpu"])("%s is reported as an unusual name", (name) => {
    const [message] = all(map({ [name]: name === "port" ? list(word("1..2")) : word("1") }), resources);
    expect(message).toContain(`Mesos does not treat resource \`${name}\` as`);
  });
});

describe("attributes", () => {
  const facts = linkedBuiltinTargets().daemons.get("mesos-agent")?.options.get("attributes");
  const attributes = (release: string): Option => {
    const made = facts === undefined ? undefined : optionIn(facts, release);
    return made ?? option({ type: "attributes" });
  };
  const newest = attributes("1.11.0");

  test("can be words, numbers and ranges", () => {
    const written = map({ rack: quoted("r1"), generation: word("3"), ports: word("1..5") });
    expect(valueOrError(written, newest)).toBe("rack:r1;generation:3;ports:[1-5]");
  });

  test.each(["a;b", "a b", "{a}", "a[1", "a(1", ""])("%j is rejected: the agent would abort or change it", (text) => {
    expect(valueOrError(map({ rack: quoted(text) }), newest)).toMatch(/^attributes-malformed: /);
  });

  test("a second colon aborts agents up to 0.23", () => {
    const written = map({ image: quoted("a:b") });
    expect(valueOrError(written, attributes("0.23.1"))).toContain("agents up to 0.23 abort on a second colon");
    expect(valueOrError(written, attributes("0.24.0"))).toBe("image:a:b");
  });

  test.each([
    ["rack=a", "invalid attribute `rack`: names and values must be separated by `:`, and entries by `;`"],
    ["r:1;r:2", "invalid attribute `r`: it is set twice"],
  ])("the string %s is rejected", (text, message) => {
    expect(all(quoted(text), newest)).toEqual([message]);
  });

  test.each([
    ["1.10", "1.1"],
    ["007", "7"],
    ["1e3", "1000"],
  ])("%s is announced as %s", (text, announced) => {
    expect(all(map({ ver: quoted(text) }), newest)).toEqual([
      `the agent parses attribute \`ver\` as a number and advertises ${announced} instead of \`${text}\``,
    ]);
    expect(valueOrError(map({ ver: quoted(text) }), newest)).toBe(`ver:${text}`);
  });

  test("a value can contain commas and colons", () => {
    expect(valueOrError(quoted("url:http://a,b:80;opts:x=1,y=2"), newest)).toBe("url:http://a,b:80;opts:x=1,y=2");
  });

  test.each(["1.1", "v1.10", "7", "1.2.3"])("%s is unchanged", (text) => {
    expect(all(map({ ver: quoted(text) }), newest)).toEqual([]);
  });

  test("an invalid number is altered before 1.8, and aborts the agent since 1.8", () => {
    expect(all(map({ os: quoted("nan") }), attributes("1.7.0"))).toHaveLength(1);
    expect(valueOrError(map({ os: quoted("nan") }), attributes("1.7.0"))).toBe("os:nan");
    expect(valueOrError(map({ os: quoted("nan") }), attributes("1.8.0"))).toContain("the agent aborts on `nan`");
  });
});

test.each([
  [word("80"), "ports:[80-80]"],
  [list(word("80"), word("443"), word("31000..32000")), "ports:[80-80, 443-443, 31000-32000]"],
  [quoted("[80,443-444]"), "ports:[80-80, 443-444]"],
])("a single port becomes a range (%#)", (ports, text) => {
  expect(valueOrError(map({ ports }), resources)).toBe(text);
});
