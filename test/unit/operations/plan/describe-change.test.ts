// How the table of `plan` names a setting, and shows its values.
import { expect, test } from "vitest";
import { describeChanges } from "../../../../src/operations/plan/output/describe-change.ts";
import { planBetween } from "../../../helpers/plan.ts";

const withChronos = (settings: string): string => `cluster c { os = debian12 }
node m1 at 10.0.0.1
ensemble main on m1
masters on m1
framework chronos on m1 { zk_path = "/chronos"  ${settings} }
`;

function described(before: string, after: string): readonly string[] {
  return planBetween(withChronos(before), withChronos(after)).changes.flatMap(describeChanges);
}

test("an option and the user of its service have different names", () => {
  expect(described("user = ann  chronos.user = bob", "user = cleo  chronos.user = dan")).toEqual([
    "chronos.user bob → dan",
    "user ann → cleo",
  ]);
});

test.each([
  [
    "file:/srv/applications/schedulers/production/opt/chronos/current/conf/logging/log4j.properties",
    "file:/srv/applications/schedulers/production/opt/chronos/current/conf/logging/log4j2.properties",
    "…ogging/log4j.properties → …ogging/log4j2.properties",
  ],
  [
    "file:/opt/log4j.properties",
    "file:///opt/log4j.properties",
    "file:/opt/log4j.properties → file:///opt/log4j.properties",
  ],
  ["a b", "a  b", "a b with different whitespace"],
])("values are shown where they differ: %s", (before, after, shown) => {
  const variable = (value: string): string => `environment { LOGGING = "${value}" }`;
  expect(described(variable(before), variable(after))).toEqual([`environment LOGGING ${shown}`]);
});
