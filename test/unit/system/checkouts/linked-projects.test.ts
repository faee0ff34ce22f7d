// The links and outside files that docs/reference/trust.md allows keep working.
import { mkdirSync, readFileSync, renameSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { contents, put } from "../../compiler/emit/folder.ts";

function project(settings: string) {
  const base = temporaryFolder({
    "shared/nodes.mesos": "node   z[1..3] at 192.0.2.[1..3]\n",
    "shared/password": "hunter2\n",
  });
  const folder = join(base, "project");
  const ensemble = `ensemble main on z* { ${settings.replace("BASE", base)} }`;
  put(
    join(folder, "c.mesos"),
    `cluster c { os = ubuntu26.04  firewall = none }\ninclude "parts/**/*.mesos"\n${ensemble}\n`,
  );
  mkdirSync(join(folder, "parts"));
  symlinkSync("../../shared", join(folder, "parts/shared"));
  return { base, folder, run: (line: string) => mesosc(line.split(" "), { folder }) };
}

test("linked directories, an outside include, an absolute secret and mounted keys", async () => {
  const { base, folder, run } = project('tls = true  users { kafka = secret("file:BASE/shared/password") }');
  for (const name of ["out", "secrets", "certs"]) {
    mkdirSync(join(base, name));
    symlinkSync(`../${name}`, join(folder, name));
  }
  for (const line of ["certs", "compile"]) expect(await run(line)).toMatchObject({ exitCode: 0 });
  expect(contents(join(base, "out"))).toHaveProperty(["z1/etc/zookeeper/conf/zoo.cfg"]);

  const keys = ["out/.mesosc.key", "secrets/certs/c/ca.key", "secrets/certs/c/nodes", "certs/c/ca.pem"];
  for (const [index, key] of keys.entries()) {
    renameSync(join(base, key), join(base, `shared/mounted-${index}`));
    symlinkSync(join(base, `shared/mounted-${index}`), join(base, key));
  }
  const mounted = contents(join(base, "shared"));
  for (const line of ["certs --check", "certs", "compile --check", "compile -o other", "certs --renew mesosc"])
    expect(await run(line), line).toMatchObject({ exitCode: 0 });
  expect((await run("certs --renew z1")).messages).toContain("error[path-unsafe]");
  expect(contents(join(base, "shared"))).toEqual(mounted);
});

test("fmt skips a linked outside file in a glob, but checks it, and formats it by name", async () => {
  const { base, run } = project("");
  const text = (): string => readFileSync(join(base, "shared/nodes.mesos"), "utf8");
  expect((await run("fmt parts/**/*.mesos")).messages).toContain("it is outside the project");
  expect(text()).toContain("node   z");
  expect((await run("fmt --check parts/**/*.mesos")).exitCode).toBe(1);
  await run("fmt parts/shared/nodes.mesos");
  expect(text()).toContain("node z");
});
