// The data directories that the host scripts move.
import { expect, test } from "vitest";
import { servicesOn } from "../../../../src/compiler/generate/node-drafts.ts";
import { factsOf } from "../../../../src/operations/deploy/service-facts.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { targets } from "../../../helpers/init.ts";

/** Of a custom target with two optional state directories. */
function factsWith(settings: string): unknown {
  const marathon = targets.daemons.get("marathon");
  if (marathon === undefined) throw new Error("there is no Marathon");
  const custom = { ...marathon, stateDirectories: ["plugin_dir", "default_network_name"] };
  const text = `cluster c { os = debian12 }\nnode m1 at 192.0.2.1\nensemble main on m1\nmasters on m1
    framework marathon on m1 { ${settings} }`;
  const daemons = new Map([...targets.daemons, ["marathon", custom]]);
  const { checked } = analysisOf(text, { targets: { ...targets, daemons } });
  const services = checked?.nodes.flatMap((node) => servicesOn(checked, node)) ?? [];
  return services.map((each) => factsOf(each, services)).at(-1);
}

test("a service has no data if none of its directories is set", () => {
  expect(factsWith("")).toMatchObject({ directories: "", data: "" });
});

test("a directory that isn't set keeps its line, and doesn't mean the first one", () => {
  expect(factsWith('plugin_dir = "/srv/a"  plugin_conf = "/etc/a"')).toMatchObject({
    directories: "/srv/a\nunset",
    data: ". *\n. *",
  });
});

test("a relative directory is resolved, because the scripts run in a different directory", () => {
  expect(factsWith('default_network_name = "a"')).toMatchObject({ directories: "unset\n/usr/share/marathon/a" });
});
