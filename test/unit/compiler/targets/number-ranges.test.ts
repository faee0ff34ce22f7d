// Every number, duration and size of a built-in daemon has a reviewed range.
import { expect, test } from "vitest";
import {
  describeRange,
  isMeaningful,
  isNumeric,
  specialValues,
} from "../../../../src/compiler/catalog/number-range.ts";
import { optionIn, type Option } from "../../../../src/compiler/catalog/option.ts";
import { readText } from "../../../../src/compiler/catalog/types.ts";
import { numericValue } from "../../../../src/compiler/model/member-settings.ts";
import { linkTargets } from "../../../../src/compiler/targets/link.ts";
import { builtinTargets } from "../../../../src/compiler/workspace/builtin-targets.ts";
import { expectGolden } from "../../../helpers/golden.ts";

const { daemons } = linkTargets(builtinTargets());

/** Each numeric option and environment variable, in each version. */
const options: readonly (readonly [name: string, option: Option])[] = [...daemons.values()].flatMap((program) => {
  const variables = program.variables.filter((set) => set.program === program.program);
  const all = [...program.options.values(), ...variables.flatMap(({ known }) => [...known.values()])];
  return all.flatMap((facts) =>
    program.releases
      .flatMap((release) => optionIn(facts, release) ?? [])
      .filter(isNumeric)
      .map((option) => [`${program.name} ${option.name}`, option] as const),
  );
});

test("every numeric option has a range", () => {
  expect(options.length).toBeGreaterThan(300);
  expect(options.filter(([, option]) => describeRange(option) === undefined).map(([name]) => name)).toEqual([]);
});

// A new option gets its daemon's default range. Before updating the file, check its type, 0 and -1 upstream.
test("the ranges match the reviewed list", () => {
  const lines = options.map(([name, option]) => {
    const range = [describeRange(option, Infinity), ...specialValues(option)].join("; ");
    return `${name}: ${range}\n`;
  });
  expectGolden("number-ranges.txt", [...new Set(lines)].join(""));
});

test("every default is within its range", () => {
  const outside = options.filter(([, option]) => {
    if (option.default === undefined) return false;
    const value = readText(String(option.default), option);
    const amount = option.unit === "mesos" ? numericValue(value) : Number(option.default);
    return value === undefined || amount === undefined || !isMeaningful(amount, option);
  });
  expect([...new Set(outside.map(([name]) => name))]).toEqual([]);
});
