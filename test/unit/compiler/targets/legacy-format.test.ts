// Targets that were written for earlier versions of mesosc keep their meaning.
import { expect, test } from "vitest";
import { builtinTargets } from "../../../../src/compiler/workspace/builtin-targets.ts";
import { realDisk } from "../../../../src/compiler/workspace/real-disk.ts";
import { upgradeManifest, upgradeOptions } from "../../../../src/compiler/compat/targets/target-format.ts";
import { loadTargets } from "../../../../src/compiler/targets/load.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";

test.each([
  [
    "ineffective",
    { why: "w", is: ["a"], packaging: ["debian"], with: "x", without: "y", unless: { option: "z", is: "1" } },
    {
      why: "w",
      when: [{ is: ["a"], packaging: ["debian"] }, { option: "x" }],
      unless: [{ option: "y" }, { option: "z", is: "1" }],
    },
  ],
  ["risky", { why: "w", since: "1.0", idAbove: 9 }, { why: "w", since: "1.0", when: { idAbove: 9 } }],
  ["insecure", { why: "w", label: "l", unlike: "^a" }, { why: "w", label: "l", when: { unlike: "^a" } }],
  [
    "requires",
    { option: "o", is: ["true"], has: "a", or: ["b"], while: { option: "x", is: "1" }, without: "y" },
    { option: "o", has: ["a", "b"], when: [{ is: ["true"] }, { option: "x", is: "1" }], unless: { option: "y" } },
  ],
  ["conflicts", { option: "o", has: "a" }, { option: "o", has: "a" }],
])("%s", (kind, earlier, current) => {
  const option = { name: "n", type: "string" };
  const expected = [{ ...option, [kind]: [current] }];
  expect(upgradeOptions([{ ...option, [kind]: [earlier] }])).toEqual(expected);
  expect(upgradeOptions(expected)).toEqual(expected);
});

test("conditions in a manifest are converted", () => {
  const current = {
    ports: [{ setting: "p", when: { option: "on", is: "true" }, unless: { option: "off" } }],
    cgroups: [{ on: ["v2"], when: { option: "o", is: ["a"] } }, { on: ["v1"] }],
    contracts: {
      interference: [{ when: { option: "o" }, removes: "containers" }],
      registration: { checkedIf: [{ option: "authenticate", is: "true" }] },
    },
    rollout: {
      needs: [{ program: "Java", when: [{ option: "o" }] }],
      health: { variants: [{ when: { option: "o" } }] },
    },
    status: {
      metrics: { path: "/m", when: { option: "m", is: "true" } },
      shows: { at: "/flags", unless: { option: "a", is: "true" } },
    },
  };
  const earlier = {
    ports: [{ setting: "p", when: { setting: "on", is: "true" }, unless: { setting: "off" } }],
    cgroups: [{ on: ["v2"], option: "o", is: ["a"] }, { on: ["v1"] }],
    contracts: {
      interference: [{ with: { option: "o" }, removes: "containers" }],
      registration: { checkedIf: ["authenticate"] },
    },
    rollout: { needs: [{ program: "Java", if: [{ option: "o" }] }], health: { variants: [{ if: { option: "o" } }] } },
    status: { metrics: { path: "/m", if: "m" }, shows: { at: "/flags", unless: "a" } },
  };
  expect(upgradeManifest(earlier)).toEqual(current);
  expect(upgradeManifest(current)).toEqual(current);
});

test("conditions of reserved variables and of a file that the daemon rewrites are converted", () => {
  const manifest = (reservedVariables: unknown, rewrites: unknown): unknown => ({
    packagings: { tarball: [{ reservedVariables, further: { reservedVariables } }] },
    rollout: { rewrites },
  });
  const earlier = manifest(
    [
      { name: "A", when: "jvm" },
      { name: "-Db", unless: "o" },
    ],
    { file: "f", if: "o" },
  );
  const current = manifest(
    [
      { name: "A", when: { section: "jvm" } },
      { name: "-Db", unless: { option: "o" } },
    ],
    { file: "f", when: { option: "o", is: "true" } },
  );
  expect(upgradeManifest(earlier)).toEqual(current);
  expect(upgradeManifest(current)).toEqual(current);
});

test("conditions of options and of a library's variables are converted", async () => {
  const options = JSON.stringify([
    { name: "V", summary: "A variable", type: "string", risky: [{ why: "it is risky", without: "W" }] },
    { name: "W", summary: "Another one", type: "string" },
  ]);
  const builtin = builtinTargets();
  const dns = builtin.targets.find(({ manifest }) => manifest.name.includes("/mesos-dns/"));
  const files = [dns?.manifest ?? [], dns?.options ?? [], dns?.templates ?? []].flat();
  const folder = temporaryFolder({
    ...Object.fromEntries(
      files.map(({ name, text }) => [name.replace("targets/mesos-dns/", "").replace(/yaml$/, "json"), text]),
    ),
    "options/own.json": options,
    "variables/lib.json": options,
  });
  const { targets, diagnostics } = await loadTargets(realDisk, [folder], builtin);
  expect(diagnostics.map(({ data }) => data)).toEqual([]);
  const current = [{ why: "it is risky", unless: { option: "W" } }];
  expect(targets.variables.get("lib")?.known.get("V")?.risky).toEqual(current);
  expect(targets.daemons.get("mesos-dns")?.options.get("V")?.risky).toEqual(current);
});

test("built-in options have the current form, because nothing converts them", () => {
  const { targets, variables } = builtinTargets();
  for (const { name, text } of [...targets.flatMap(({ options }) => options), ...variables]) {
    // A list of one condition is current, too.
    const options: unknown = JSON.parse(text, (key, value: unknown) =>
      ["when", "unless"].includes(key) && Array.isArray(value) && value.length === 1 ? (value[0] as unknown) : value,
    );
    expect(options, name).toEqual(upgradeOptions(options));
  }
});
