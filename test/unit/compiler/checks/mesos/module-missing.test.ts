// Names that are neither built into a version nor provided by a module.
import { expect, test } from "vitest";
import { expectMarked, afterFix, messages } from "../../../../helpers/findings.ts";

const agents = (settings: string, release = "1.4.1") => `cluster c { versions { mesos = ${release} } }
agents on a[1..2] { ${settings} }
`;
const found = (settings: string, release?: string) => messages("module-missing", agents(settings, release)).length;
const library = (name: string) => `modules = { libraries: [{ file: "/lib/x.so", modules: [{ name: ${name} }] }] }`;

test.each([
  ["isolation = [cgroups/cpu, cgroups/pids]", "1.2.0", 0],
  ["isolation = [cgroups/cpu, cgroups/pids]", "1.1.0", 1],
  ["isolation = [posix/cpu, posix/mem]", "0.19.0", 0],
  ["isolation = [com_example_Isolator]", "1.4.1", 1],
  [`isolation = [com_example_Isolator]  ${library("com_example_Isolator")}`, "1.4.1", 0],
  [`isolation = [com_example_Isolator]  ${library("com_example_Other")}`, "1.4.1", 1],
  ['isolation = [com_example_Isolator]  modules_dir = "/etc/mesos/modules"', "1.4.1", 0],
  ['isolation = [com_example_Isolator]  modules = "/etc/mesos/modules.json"', "1.4.1", 0],
  ['isolation = [cgroups/pids]  modules_dir = "/etc/mesos/modules"', "1.1.0", 1],
  ["hooks = [com_example_Hook]", "1.4.1", 1],
])("%s in %s: %i", (settings, release, count) => {
  expect(found(settings, release)).toBe(count);
});

test("the name is also underlined inside a string", () => {
  const text = agents('isolation = "cgroups/cpu,cgroups/memm"');
  const carets = `${" ".repeat('agents on a[1..2] { isolation = "cgroups/cpu,'.length)}^^^^^^^^^^^^ did you mean \`cgroups/mem\`?\n`;
  expectMarked("module-missing", text.replace(/\n$/, `\n${carets}`));
});

test("the fix corrects a misspelled name", () => {
  expect(afterFix("module-missing", agents("isolation = [cgroups/cpuu]"))).toContain("[cgroups/cpu]");
});
