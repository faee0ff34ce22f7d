// Plants a password in plain text in every kind of place, and searches every output for it.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { digestWith, readKey, secretDigests } from "../../../src/compiler/emit/digest.ts";
import { printSnapshot } from "../../../src/compiler/emit/snapshot.ts";
import { generate } from "../../../src/compiler/generate/generate.ts";
import { loggedSecrets } from "../../../src/operations/deploy/logged-secrets.ts";
import { recordOf } from "../../../src/compiler/record/record-of.ts";
import { settingsIn } from "../../../src/operations/deploy/service-script.ts";
import { reveal } from "../../../src/support/secret.ts";
import { analysisOf } from "../../helpers/analyze.ts";
import { mesosc } from "../../helpers/cli.ts";
import { contentsOf, temporaryFolder, writeCluster } from "../../helpers/folder.ts";
import { startEditorInProcess } from "../surfaces/lsp/editor.ts";
import { serviceLines } from "../../../src/operations/state/lines.ts";

/** Each `%` becomes a different password that contains "planted". */
const template = String.raw`cluster c { os = debian12  versions { mesos = 1.11.0 } }
node z[1..3] at 10.0.0.[1..3]
node a1 at 10.0.1.1 { init = sysv }
node a2 at 10.0.1.2 { os = ubuntu14.04 }
node a3 at 10.0.1.3
ensemble main on z* {
  environment { DB_PASSWORD = "%"  API_TOKEN = "it's \" %"  DB_URL = "postgres://app:%@db/app" }
  jvm { options = ["-Djavax.net.ssl.keyStorePassword=%"] }
  service { ExecStartPost = "/usr/bin/curl -u admin:% -H 'X-Vault-Token: %' https://example.com" }
  backup { to = /backup  after = "upload --password % $1" }
}
masters on z* { packaging = tarball  environment { DB_PASSWORD = "two %" } }
agents on a* {
  # mesosc: allow identity-changed the test changes every password
  attributes { api_token = "%" }  # mesosc: allow secret-suspected it is masked anyway
  executor_environment_variables = { DB_PASSWORD: "two %" }
  default_container_info = { type: "DOCKER", docker: { image: "x", parameters: [{ key: "password", value: "%" }] } }
  on a3 { packaging = tarball }
}
framework marathon on z1 { environment { SMTP_PASS = "two %" }  mesos_user = root }
`;

/** `changed` selects the places that get another password. */
function planted(changed: (place: number) => boolean = () => false): string {
  let place = 0;
  return template.replaceAll("%", () => `planted${place}${changed(place++) ? "new" : "old"}`);
}

function project(text: string) {
  const folder = temporaryFolder({ "c.mesos": text });
  return {
    folder,
    edit: (edited: string) => writeCluster(join(folder, "c.mesos"), edited),
    async run(command: string) {
      const { exitCode, results, messages } = await mesosc(command.split(" "), { folder });
      return { exitCode, results, text: results + messages };
    },
  };
}

const snapshot = "compile --format snapshot -o c.snap";
const small = (settings: string): string =>
  `cluster c { os = debian12 }\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z* { ${settings} }\n`;

test("no output has a planted password", async () => {
  const { folder, edit, run } = project(planted());
  const search = async (command: string, exitCode: number): Promise<string> => {
    const outcome = await run(command);
    expect(outcome.exitCode, outcome.text).toBe(exitCode);
    expect.soft(outcome.text.match(/.*planted.*/g), command).toBeNull();
    return outcome.results;
  };
  await search("compile -o out", 0);
  const withNewConsent = (text: string): string => text.replace("changes every password", "changes them again");
  edit(withNewConsent(planted()));
  await search(snapshot, 0);
  await search("compile --format snapshot", 0);
  await search("export", 0);
  await search("graph", 0);
  const files = Object.entries(contentsOf(join(folder, "out"))).filter(
    ([path, content]) => /^(?:z1|a[13])\//.test(path) && content.includes("planted"),
  );
  expect(files.length).toBeGreaterThan(5);
  for (const [path] of files) await search(`why out/${path}`, 0);

  edit(withNewConsent(planted(() => true)));
  expect(await search("compile -o out --check", 1)).toContain("Secret files");
  await search(`${snapshot} --check`, 0);
  for (const format of ["text", "markdown", "json"]) await search(`plan -o out --format ${format}`, 0);
  await search("status --from out", 1);
  // The executor copies the rows in plan.json to the history on the hosts.
  const { cluster } = analysisOf(planted());
  writeFileSync(
    join(folder, "out.deployed"),
    cluster === undefined
      ? ""
      : serviceLines(recordOf(cluster), secretDigests(digestWith(readKey({ root: join(folder, "out") }) ?? ""))),
  );
  await search("compile -o out --format ansible", 0);
  const plan = readFileSync(join(folder, "out/plan.json"), "utf8");
  expect(plan).toContain("DB_PASSWORD changed");
  expect(plan).not.toContain("planted");

  for (const [from, to, exitCode] of [
    ["", "", 0],
    ["{ options", "{ heap = huge  options", 1],
    [/^ {2}environment|^masters/gm, "$& = =", 1],
    [/(ExecStartPost|after) =/g, "$1x =", 1],
  ] as const) {
    edit(planted().replace(from, to));
    for (const format of ["text", "json", "github", "gitlab", "sarif"])
      await search(`check --format ${format}`, exitCode);
  }
});

test("the editor shows no planted password", async () => {
  const [editor, text] = [await startEditorInProcess({}), planted()];
  await editor.open("c.mesos", text);
  const uri = editor.uri("c.mesos");
  const shown: unknown[] = [await editor.diagnostics("c.mesos")];
  for (const node of ["z1", "a3"]) shown.push(await editor.request("mesosc/nodeFiles", { program: uri, node }));
  for (const [line, words] of text.split("\n").entries()) {
    for (const { index: character } of words.matchAll(/planted|\w+ [={]/g))
      shown.push(await editor.request("textDocument/hover", { textDocument: { uri }, position: { line, character } }));
  }
  expect(JSON.stringify(shown)).toContain("This file contains a secret and is not shown.");
  expect(JSON.stringify(shown).match(/.{0,80}planted/g)).toBeNull();
});

test("a snapshot doesn't depend on the planted passwords", () => {
  expect(snapshotOf(planted(() => true))).toBe(snapshotOf(planted()));
});

function snapshotOf(text: string): string {
  const { checked } = analysisOf(text);
  return checked === undefined ? "" : printSnapshot(generate(checked));
}

test("quoted log lines are searched for each password, not only for the value that contains it", () => {
  const settings = `users { kafka = secret("env:A")  solr = "plain-b" }  environment { DB_PASSWORD = "plain-c" }
    jvm { options = ["-Dlogin=\${d}", "-Durl=https://app:plain-e@db"] }`;
  const environment = { A: 'secret"a', D: "secret-d" };
  const { cluster } = analysisOf(`let d = secret("env:D")\n${small(settings)}`, { environment });
  const service = cluster && recordOf(cluster).nodes[0]?.services[0];
  expect(loggedSecrets(settingsIn(service)).map(reveal)).toEqual(
    expect.arrayContaining(['secret"a', "plain-b", "plain-c", "secret-d", "plain-e"]),
  );
});

describe("check --strict", () => {
  test.each([
    ['service { ExecStartPost = "/bin/systemctl --no-ask-password start x" }', 0, undefined],
    ['service { ExecStartPost = "/usr/bin/docker run -u nobody:nogroup x" }', 0, undefined],
    ['backup { to = /backup  after = "upload --credentials creds.json $1" }', 0, undefined],
    ['service { ExecStartPost = "/usr/bin/fetch --secret backup-2" }', 0, "secret-exposed"],
    ['jvm { options = ["-Djavax.net.ssl.trustStorePassword=changeit"] }', 0, undefined],
    ['environment { DB_PASSWORD = "Plain-333" }', 1, "secret-in-source"],
  ])("with %s exits with %i", async (settings, exitCode, code) => {
    const outcome = await project(small(settings)).run("check --strict");
    expect([outcome.exitCode, /\[(secret-[a-z-]+)\]/.exec(outcome.text)?.[1]]).toEqual([exitCode, code]);
  });
});
