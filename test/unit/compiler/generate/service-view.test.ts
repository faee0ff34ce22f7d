// The service view defines exactly the values that init system templates use.
import { describe, expect, it } from "vitest";
import { orderDigits, serviceView } from "../../../../src/compiler/generate/service-view.ts";
import { serviceNames } from "../../../../src/compiler/targets/available-values.ts";
import { templateNames } from "../../../../src/compiler/targets/compile-template.ts";
import { aService, platformNamed, targets } from "../../../helpers/init.ts";

const templates = [...targets.inits.values()].flatMap((init) => [...init.templates.values()]);

describe("the names of the view", () => {
  const read = new Set(templates.flatMap((template) => templateNames(template).map((name) => name.replace("[]", ""))));

  it("are all used by a template, except two that the manual offers to custom ones", () => {
    expect(serviceNames.filter((name) => !read.has(name))).toEqual(["directories", "logDirectories"]);
  });

  it("are the documented ones", () => {
    const given = Object.keys(serviceView(aService(), { ...platformNamed("debian12"), facts: {} }, "shell", 0));
    expect(given.sort()).toEqual([...serviceNames].sort());
  });

  it("do not conflict with the facts of platforms", () => {
    const facts = new Set([...targets.platforms.values()].flatMap((platform) => Object.keys(platform.facts)));
    expect(serviceNames.filter((name) => facts.has(name))).toEqual([]);
  });
});

describe("serviceView", () => {
  const platform = platformNamed("debian12");

  it("turns a description into one line without a trailing backslash", () => {
    const view = serviceView(aService({ description: " a\n[Service]\t100% b \\ \\" }), platform, "systemd", 0);
    expect(view["description"]).toBe("a [Service] 100%% b");
  });

  it("wraps long commands, because systemd before 236 truncates lines", () => {
    const view = serviceView(aService({ command: ["/bin/a", "x".repeat(60), "y".repeat(60)] }), platform, "systemd", 0);
    expect(view["command"]).toBe(`/bin/a \\\n  ${"x".repeat(60)} \\\n  ${"y".repeat(60)}`);
  });

  it("escapes dollar signs for systemd, except in the path of the executable", () => {
    const view = serviceView(aService({ command: ["/a$b", "$c"] }), platform, "systemd", 0);
    expect(view["command"]).toBe(`"/a$b" "$$c"`);
    expect(view["commandArguments"]).toBe(`"/a$$b" "$$c"`);
  });
});

it("gives the tenth and all later services the same start priority", () => {
  expect([0, 3, 9, 12].map(orderDigits)).toEqual([
    { order: "0", stopOrder: "9" },
    { order: "3", stopOrder: "6" },
    { order: "9", stopOrder: "0" },
    { order: "9", stopOrder: "0" },
  ]);
});
