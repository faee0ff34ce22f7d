// The `service` section of targets/language.yaml agrees with the code that applies its settings.
import { expect, test } from "vitest";
import { launchNames } from "../../../../src/compiler/model/launch.ts";
import language from "../../../../src/compiler/targets/language.generated.json" with { type: "json" };
import { limitKeys } from "../../../../src/compiler/targets/service-limits.ts";

test("every service setting other than `hardening` and the launch settings is in `limitKeys` of service-limits.ts", () => {
  const others = new Set<string>(["hardening", ...launchNames]);
  const declared = language.service.map(({ name }) => name).filter((name) => !others.has(name));
  expect(Object.values(limitKeys).sort()).toEqual(declared.sort());
});
