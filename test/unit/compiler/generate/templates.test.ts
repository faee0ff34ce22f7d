// The templates of daemons use exactly the values in their manifests.
import { describe, expect, it } from "vitest";
import { templateNames } from "../../../../src/compiler/targets/compile-template.ts";
import { targets } from "../../../helpers/init.ts";

describe.each([...targets.daemons.values()])("$name", ({ packagings, templates }) => {
  const files = Object.entries(packagings).flatMap(([packaging, layouts]) =>
    layouts.flatMap((layout) => layout.files.map((facts) => ({ packaging, since: layout.since ?? "ever", facts }))),
  );
  const written = files.filter(({ facts }) => facts.template !== undefined);

  it.each(written)("$packaging since $since: $facts.path", ({ facts }) => {
    const template = templates.get(facts.template ?? "");
    if (template === undefined) throw new Error("the template is missing");
    const read = new Set(templateNames(template).map((name) => name.split(/[[.]/)[0]));
    expect([...read].sort()).toEqual(Object.keys(facts.view ?? {}).sort());
  });
});
