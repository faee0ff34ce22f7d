// No output shows a password that is in or beside a mistake in a daemon's files.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { basicSettings, mastersUrl, zooCfg, type Files } from "../../../helpers/daemon-files.ts";
import { startEditorInProcess } from "../../surfaces/lsp/editor.ts";

/** Each password has this text in every part, so that a partial leak is found too. */
const trace = /Qz7/i;
const passwords = [
  ..."aQz7 @aQz7 *aQz7 !a%Qz7 [aQz7 {aQz7 %aQz7 `aQz7".split(" "),
  ...[`"aQz7`, "'aQz7", "aQz7 bQz7", "aQz7 # bQz7", "aQz7: bQz7", "aQz7;bQz7", "aQz7 ", "aQz7é"],
  String.raw`aQz7\bQz7`,
  String.raw`aQz7\uQz7`,
  "aQz7\\\n  bQz7",
];

const compose = "services:\n  zk:\n    image: zookeeper:3.9.3\n    environment:\n";
const keys = ["ssl.keyStore.password", "ssl.keyStore.pasword", "ssl.keystore.password", "my.secret"];

/** Each has a mistake, whatever the password is. */
const layouts: readonly ((password: string) => Files)[] = [
  ...keys.flatMap((key) =>
    ["=", ": ", " ", " = "].flatMap((separator) => [
      (password: string) => ({ "zoo.cfg": `${basicSettings}maxClientCnxns=x\n${key}${separator}${password}\n` }),
      // A snippet shows a single line between two others.
      (password: string) => ({ "zoo.cfg": `tickTime=1\n${key}${separator}${password}\n${basicSettings}` }),
      (password: string) => ({ "zoo.cfg": `${zooCfg()}${key}${separator}${password}\n${key}=${password}Qz7\n` }),
    ]),
  ),
  (password) => ({ "zoo.cfg": `tickTime=1\n# ssl.keyStore.password: ${password.split("\n")[0]}\n${basicSettings}` }),
  ...[": ", ":", " ", "=", " : "].flatMap((separator) => [
    (password: string) => ({
      "compose.yaml": `${compose}      A: b\n       DB_PASSWORD${separator}${password}\n   x: y`,
    }),
    (password: string) => ({
      "compose.yaml": `${compose}      ZOO_MY_IDD: 1\n      DB_PASSWORD${separator}${password}\n`,
    }),
    (password: string) => ({ "compose.yaml": `${compose}      - A=b\n      DB_PASSWORD${separator}${password}\n` }),
  ]),
  (password) => ({ "compose.yaml": `${compose}      DB_PASSWORD:\n        ${password}\n      ZOO_MY_IDD: 1\n` }),
  (password) => ({ "compose.yaml": `${compose}      { ZOO_MY_IDD: 1, DB_PASSWORD: ${password} }\n` }),
  (password) => ({
    "compose.yaml": `${compose}      ZOO_CFG_EXTRA: tickTme=1 ssl.keyStore.password=${password.replaceAll(/\s/g, "")}\n`,
  }),
  (password) => ({
    "etc/mesos/zk": mastersUrl,
    "etc/marathon/conf/hostname": "m1\n",
    "etc/marathon/conf/http_credential": `admin:${password}\n`,
    "etc/marathon/conf/ssl_keystore_pasword": `${password}\n`,
  }),
];

const planted = fc
  .tuple(fc.constantFrom(...layouts), fc.constantFrom(...passwords))
  .map(([layout, password]) => layout(password));

async function printReports(files: Files): Promise<string> {
  const folder = temporaryFolder(files);
  let all = "";
  for (const format of ["text", "json", "sarif", "github", "gitlab"]) {
    const { results, messages } = await mesosc(["check", "--format", format, "."], { folder });
    all += results + messages;
  }
  return all;
}

function leaksIn(output: string): readonly string[] {
  return output.split("\n").filter((line) => trace.test(line));
}

test("a syntax error doesn't quote the password on its line", async () => {
  const output = await printReports({ "compose.yaml": `${compose}      POSTGRES_PASSWORD: @aQz7\n` });
  expect(output).toContain("POSTGRES_PASSWORD: *****\n");
  expect(leaksIn(output)).toEqual([]);
});

test.each([
  "snapCount=5\\\nssl.keyStore.password: aQz7",
  "; ssl.keyStore.password aQz7",
  "ssl.keyStore.password＝aQz7",
])("a mistake that hides the key doesn't reveal the password: %j", async (lines) => {
  expect(leaksIn(await printReports({ "zoo.cfg": `${basicSettings}${lines}\n` }))).toEqual([]);
});

const run = "docker run -d -e ZOO_TICK_TIME=2s zookeeper:3.9.3";
const healthCheck = "services:\n  zk:\n    image: zookeeper:3.9.3\n    healthcheck:\n      test: ";
const pod = "apiVersion: v1\nkind: Pod\nspec:\n  containers:\n    - image: zookeeper:3.9.3\n      env:\n";

test.each([
  ["run.sh", `echo aQz7 | docker login -u me --password-stdin && ${run}`],
  ["run.sh", `echo aQz7 | sudo -S ${run}`],
  ["run.sh", `${run} && htpasswd -b users bob aQz7`],
  ["run.sh", `${run} # the password is aQz7`],
  ["run.sh", `${run} && unlock Hx9aQz7Lm`],
  ["compose.yaml", `${healthCheck}["CMD","curl","-u","admin:aQz7","localhost:8081/commands/ruok"]`],
  ["compose.yaml", `${healthCheck}[CMD, curl, --user, admin:aQz7, localhost:8081/commands/ruok]`],
  ["compose.yaml", `${healthCheck}curl admin:aQz7@localhost:8081/commands/ruok`],
  ["compose.yaml", `${compose}      DB_PASSWORD: # for Kafka\n        @aQz7`],
  ["pod.yaml", `${pod}        - name: DB_PASSWORD # for Kafka\n          value: @aQz7`],
  ["pod.yaml", `${pod}        - name: OTHER\n          value: *aQz7`],
  ["pod.yaml", `${pod}        - name: OTHER\n          value: !aQz7`],
  ["pod.yaml", `${pod}        - name: OTHER\n          value: x\n          value: aQz7`],
  ["zoo.cfg", `${basicSettings}maxClientCnxns=60 # login with bob and aQz7`],
  ["zoo.cfg", `tickTime=1\n# the password is aQz7\n${basicSettings}`],
])("a password without a name of its own is masked in %s: %j", async (name, text) => {
  expect(leaksIn(await printReports({ [name]: `${text}\n` }))).toEqual([]);
});

test("a line keeps the words that can't be a password", async () => {
  const plain =
    "docker run --name zk -e ALLOW_ANONYMOUS_LOGIN=yes -e JVMFLAGS=-Xmx1024m -e ZOO_TICK_TIME=2s zookeeper:3.9.3";
  expect(await printReports({ "run.sh": `${plain}\n` })).toContain(plain);
  const command = `${healthCheck}["CMD","curl","-u","admin:aQz7","localhost:8081/commands/ruok"]\n`;
  expect(await printReports({ "compose.yaml": command })).toContain(`"curl","-u","**********","localhost:8081/`);
});

test("no format of `check` shows a password", async () => {
  const property = fc.property(planted, async (files) => {
    expect(leaksIn(await printReports(files))).toEqual([]);
  });
  await fc.assert(property, runs(80));
});

test("the language server sends no password in a diagnostic or a quick fix", async () => {
  const editor = await startEditorInProcess({});
  const property = fc.property(planted, async (files) => {
    const [[name, text] = ["", ""]] = Object.entries(files);
    const textDocument = { uri: editor.uri(name), version: 0, languageId: "properties", text };
    await editor.notify("textDocument/didOpen", { textDocument });
    const range = { start: { line: 0, character: 0 }, end: { line: 99, character: 0 } };
    const fixes = await editor.request("textDocument/codeAction", {
      textDocument,
      range,
      context: { diagnostics: [] },
    });
    const sent = JSON.stringify([await editor.diagnostics(name), fixes], undefined, 1);
    await editor.notify("textDocument/didClose", { textDocument });
    expect(leaksIn(sent)).toEqual([]);
  });
  await fc.assert(property, runs(40));
});
