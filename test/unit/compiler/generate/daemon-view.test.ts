// Every documented value of a daemon's template view exists.
import { describe, expect, it } from "vitest";
import { settingOf } from "../../../../src/compiler/model/cluster.ts";
import { installationOf } from "../../../../src/compiler/generate/installation.ts";
import { viewValue } from "../../../../src/compiler/generate/daemon-view.ts";
import { Quoter } from "../../../../src/compiler/generate/quoter.ts";
import { templateNames } from "../../../../src/compiler/targets/compile-template.ts";
import { viewPaths, viewShapes } from "../../../../src/compiler/targets/available-values.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { targets } from "../../../helpers/init.ts";

const { checked } = analysisOf(`cluster c
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3] { jute.maxbuffer = 2MB  jvm { heap = 1GB  options = ["-XX:+UseZGC", "-XX:MaxRAMPercentage=50"] }  environment { A = "b" }  service { open_files = 9000  stop_timeout = 1min } }
node c[1..3] at 10.0.1.[1..3]
ensemble other on c[1..3] { packaging = custom  on c1 { jvm { jar = "/opt/zk.jar" } }  on c[2..3] { jvm { classpath = ["/opt/*"] } } }
`);
const member = checked?.roles[0]?.members[0];
if (checked === undefined || member === undefined) throw new Error("the cluster has errors");
const installation = installationOf(checked, member);

const custom = checked.roles[1]?.members.map((each) => installationOf(checked, each)) ?? [];

it.each(viewPaths)("%s", (path) => {
  const value = (path.startsWith("launch.") ? custom : [installation])
    .map((each) => viewValue(path, each, new Quoter("plain", "unmarked")))
    .find((each) => each !== undefined);
  const fields = viewShapes[path];
  if (fields === undefined) expect(value).toBeTypeOf("string");
  else {
    const [first] = value as readonly object[];
    expect(Object.keys(first ?? {}).sort()).toEqual([...fields].sort());
  }
});

it("setting:NAME is the value of the setting", () => {
  const value = viewValue("setting:tickTime", installation, new Quoter("plain", "unmarked"));
  expect(value).toBe(settingOf(member, "tickTime")?.text ?? "2000");
});

it("memory arguments can go into a separate variable, as Kafka's start script requires", () => {
  const value = (path: string) => viewValue(path, installation, new Quoter("plain", "unmarked"));
  expect(value("jvm.memory")).toBe("-Xmx1024m -XX:MaxRAMPercentage=50");
  expect(value("jvm.options")).toBe("-XX:+UseZGC");
});

describe("fields of list items", () => {
  const files = [...targets.daemons.values()].flatMap(({ packagings, templates }) =>
    Object.values(packagings)
      .flat()
      .flatMap((layout) => layout.files)
      .flatMap(({ template = "", view = {} }) => {
        const found = templates.get(template);
        const names = found === undefined ? [] : templateNames(found);
        return names.flatMap((name) => {
          const [, list = "", field] = /^(\w+)\[\]\.(\w+)$/.exec(name) ?? [];
          return field === undefined ? [] : [`${view[list] ?? ""}.${field}`];
        });
      }),
  );
  const given = Object.entries(viewShapes).flatMap(([path, fields = []]) => fields.map((field) => `${path}.${field}`));
  // Only used by templates in users' targets.
  const forOthers = ["servers.clientPort"];

  it.each(given.filter((each) => !forOthers.includes(each)))("%s is used by a template", (each) => {
    expect(files).toContain(each);
  });
});
