// Every generated file whose format has comments starts with the same header.
import { assert, expect, test } from "vitest";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import type { NodeTree } from "../../../../src/compiler/generate/tree.ts";
import { contentValue } from "../../../../src/compiler/record/value.ts";
import { generatedHeader } from "../../../../src/compiler/text/generated-header.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { packagedClusters } from "../../../helpers/every-service.ts";
import { targets } from "../../../helpers/init.ts";

function hasHeader(path: string, text: string): boolean {
  const [first, second] = text.split("\n");
  if (/\.xml(?:\.hbs)?$/.test(path)) return first === `<!-- ${generatedHeader} -->`;
  if (text.includes("LoginModule")) return first === `// ${generatedHeader}`;
  return (text.startsWith("#!") ? second : first) === `# ${generatedHeader}`;
}

function treesOf(text: string): readonly NodeTree[] {
  const { checked, diagnostics } = analysisOf(text, {
    environment: { PASSWORD: "opensesame" },
  });
  assert(checked !== undefined, `${diagnostics.map(({ code }) => code.code).join()}\n${text}`);
  return [...generate(checked).nodes()];
}

/** Files that consist of one value, and JSON, can't have comments. */
function filesWithoutHeader(text: string): readonly string[] {
  return treesOf(text).flatMap(({ files, optionFolders }) =>
    files
      .filter(({ kind, path }) => kind === "file" && !/\/myid$|^\/etc\/mesos\/zk$|\.json$/.test(path))
      .filter(({ path }) => !optionFolders.some((folder) => path.startsWith(`${folder.path}/`)))
      .filter(({ path, content }) => !hasHeader(path, reveal(content)))
      .map(({ path }) => path),
  );
}

test("every template has the header", () => {
  const templates = [...targets.daemons.values(), ...targets.inits.values()].flatMap((target) => [
    ...target.templates.values(),
  ]);
  const without = templates.filter(({ name, text }) => !hasHeader(name, text)).map(({ name }) => name);
  expect(without.sort()).toEqual(["config.json.hbs", "myid.hbs"]);
});

test.each([...targets.inits.keys()])("the files of every packaging have the header with %s", (init) => {
  expect(packagedClusters(init).flatMap(([, text]) => filesWithoutHeader(text))).toEqual([]);
});

const ensemble = (settings: string, cluster = "os = debian12"): string => `cluster c { ${cluster} }
node z1 at "z1.example.com" { ip = 10.0.0.1 }
ensemble main on z* { ${settings} }`;

const users = 'users { app = secret("env:PASSWORD") }';

test.each([
  ensemble(users),
  ensemble('peer_users { peer = secret("env:PASSWORD") }'),
  ensemble('kerberos { principal = "zookeeper/_HOST@EXAMPLE.COM"  keytab = "/etc/zookeeper.keytab" }'),
  ensemble('packaging = tarball  version = 3.9.3  environment { TOKEN = secret("env:PASSWORD") }'),
  ...["systemd", "sysv"].map(
    (
      init,
    ) => `${ensemble('backup { to = "/backup"  every = 1h }', `os = debian12  init = ${init}  firewall = nftables`)}
client app at 10.0.1.1 { zk = main/app }`,
  ),
])("the files of a feature have the header: %#", (text) => {
  expect(filesWithoutHeader(text)).toEqual([]);
});

test("the header of a JAAS file is not a change of its credentials", () => {
  const files = treesOf(ensemble(users)).flatMap((tree) => tree.files.map(({ content }) => reveal(content)));
  const jaas = files.find((text) => text.includes("LoginModule")) ?? "";
  expect(reveal(contentValue(jaas))).toMatch(/^Server \{/);
});
