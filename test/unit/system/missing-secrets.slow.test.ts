// Every command except `compile` works without the secrets and raises no false alarm. No file is written without them.
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import fastGlob from "fast-glob";
import { describe, expect, test } from "vitest";
import { compile as playground } from "../../../site/client/compile.ts";
import type { Analysis } from "../../../src/compiler/analysis.ts";
import * as library from "../../../src/surfaces/library/api.ts";
import * as browser from "../../../src/surfaces/library/browser.ts";
import { describe as inWords } from "../../../src/compiler/diagnostics/describe.ts";
import { withoutCarets } from "../../../src/compiler/diagnostics/examples.ts";
import { generate } from "../../../src/compiler/generate/generate.ts";
import { drawCluster } from "../../../src/surfaces/graph/draw-cluster.ts";
import { planChange } from "../../../src/operations/plan/plan.ts";
import { recordOf } from "../../../src/compiler/record/record-of.ts";
import { isKnown, reveal, TextUnknown } from "../../../src/support/secret.ts";
import { mesosc } from "../../helpers/cli.ts";
import { specificAnalysisOf, type Files, type Given } from "../../helpers/analyze.ts";
import { examples } from "../../helpers/examples.ts";
import { temporaryFolder, writeCluster } from "../../helpers/folder.ts";
import { goldenCaseInput } from "../../helpers/golden-case.ts";
import { lacks } from "../../helpers/needs.ts";

const cluster = (
  masters: string,
  more = "",
): string => `cluster c { os = debian12  firewall = none  versions { mesos = 1.11.0 } }
node m[1..3] at 10.0.0.[1..3]
node a1 at 10.0.1.1
let password = secret("env:PASSWORD")
ensemble main on m* { forceSnapshotSync = true }
masters on m* { ${masters} }
${more}
`;
const credentials = 'credentials = [{ principal: "p", secret: $password }]';
const servers = "10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181";
const environment = {
  PASSWORD: "s3cr3t",
  SAME: "s3cr3t",
  ZK: `zk://u:s3cr3t@${servers}/mesos`,
  STATE: `zk://u:s3cr3t@${servers}/marathon`,
  OTHER_PATH: `zk://u:s3cr3t@${servers}/other`,
  SERVERS: servers,
  FILE: "p s3cr3t",
  ACLS: '{ "permissive": true }',
  PATH: "/etc/key.pem",
};

const kinds: Readonly<Record<string, string>> = {
  "one password in two variables": cluster(
    credentials,
    'agents on a1 { credential = { principal: "p", secret: secret("env:SAME") } }',
  ),
  "a file of credentials": cluster(
    'credentials = secret("env:FILE")',
    'agents on a1 { credential = { principal: "p", secret: $password } }',
  ),
  "a whole URL": cluster(
    'zk = secret("env:ZK")',
    'agents on a1\nframework marathon on m[1..2] { zk = secret("env:STATE")  mesos_user = root }',
  ),
  "a URL next to a known one": cluster(
    'zk = secret("env:ZK")',
    `agents on m1 { master = "zk://u:\${password}@${servers}/mesos" }`,
  ),
  "the credentials in a URL": cluster(`zk = "zk://u:\${password}@${servers}/mesos"`, "agents on a1"),
  "the servers of a URL": cluster(
    'zk = "zk://u:${password}@${all}/mesos"',
    'let all = secret("env:SERVERS")\nagents on a1',
  ),
  "a whole JSON document": cluster('acls = secret("env:ACLS")'),
  "a part of JSON": cluster("", "agents on a1 { docker_config = { auths: { r: { auth: $password } } } }"),
  "variables and options of the JVM": cluster(
    'environment { TOKEN = "x${password}"  LIBPROCESS_SSL_KEY_FILE = secret("env:PATH") }',
    'framework marathon on m[1..2] { jvm { options = ["-Dtoken=${password}"] }  mesos_user = root }',
  ),
  users: cluster("").replace("masters on m* {  }", "").replace("main on m* {", "$& users { kafka = $password } "),
  "a URL of one of two ensembles": cluster(
    'zk = secret("env:OTHER_PATH")',
    'ensemble other { servers = ["10.0.2.1:2181"] }\nagents on a1\nframework marathon on m[1..2] { master = main  mesos_user = root }',
  ),
};

const fixtures = fileURLToPath(new URL("../../../fixtures", import.meta.url));
const inFixtures = (glob: string): string[] => fastGlob.sync(glob, { cwd: fixtures }).sort();
type Case = readonly [name: string, files: Files, given: Given];
const all: readonly Case[] = [
  ...Object.entries(kinds).map(([name, text]): Case => [name, text, { environment }]),
  ...examples.map(({ code, kind, texts, given }): Case => [`the ${kind} example of ${code.code}`, texts, given]),
  ...inFixtures("golden/**/*.golden").map((name): Case => {
    const { files, given } = goldenCaseInput(join(fixtures, name));
    return [name, files, given];
  }),
  ...inFixtures("misconfigurations/*.marked").map((name): Case => [
    name,
    withoutCarets(readFileSync(join(fixtures, name), "utf8")),
    { environment },
  ]),
];

function findings({ diagnostics }: Analysis): readonly string[] {
  return diagnostics.map((each) => `${each.code.code}: ${inWords(each).message}`);
}

describe("without its secrets", () => {
  test.each(all.filter(([, files]) => JSON.stringify(files).includes("secret(")))("%s", (name, files, given) => {
    const known = specificAnalysisOf(files, given);
    const unknown = specificAnalysisOf(files, { ...given, withoutSecrets: true });
    // A password of the earlier state can't be compared with a missing secret, and the verdict has to say so, unless its
    // reference is unchanged.
    const skipped =
      given.previous === undefined || name.endsWith("principal-changed")
        ? []
        : [expect.stringMatching(/^comparison-skipped: .*secret`/)];
    expect(findings(unknown).filter((finding) => !findings(known).includes(finding))).toEqual(skipped);
    expect(drawCluster(unknown)).toContain("<svg");
    if (name in kinds) expect(known.checked, findings(known).join("\n")).toBeDefined();
    if (known.checked === undefined) return;
    if (unknown.checked === undefined) throw new Error("the cluster has errors");

    for (const before of [known.checked, unknown.checked]) {
      const plan = planChange(recordOf(before), unknown.checked, unknown);
      expect(plan.changes.flatMap(({ changes }) => changes)).toEqual([]);
    }
    for (const { content } of [...generate(unknown.checked).nodes()].flatMap((node) => node.files)) {
      if (isKnown(content)) continue;
      expect(String(content)).toBe("a secret");
      expect(() => reveal(content)).toThrow(TextUnknown);
    }
  });

  test.each([
    [
      "credentials-mismatch",
      cluster(credentials, 'agents on a1 { credential = { principal: "q", secret: $password } }'),
    ],
    ["zk-path-missing", cluster(`zk = "zk://u:\${password}@${servers}"`)],
    ["value-altered", cluster(`${credentials}  cluster = "c "`)],
    ["environment-reserved", cluster("environment { TOKEN = $password  MESOS_QUORUM = $password }")],
    ["wrong-type", cluster("port = $password")],
  ])("%s is still reported", (code, text) => {
    expect(findings(specificAnalysisOf(text, { withoutSecrets: true }))).toContainEqual(
      expect.stringContaining(`${code}: `),
    );
  });
});

describe("the commands", () => {
  const text = cluster(`${credentials}  zk = secret("env:ZK")`, 'agents on a1 { credential = secret("env:FILE") }');
  const notCompared =
    /^Not compared, because env:\w+, env:\w+ and env:\w+ are missing: .*credentials of mesos-master.*credential of mesos-slave/ms;

  test.each([
    ["check", "--strict"],
    ["graph"],
    ["why", "m1:/etc/mesos/zk"],
    ["client-config", "--for", "kafka"],
    ["fmt"],
  ])("%s needs no secrets", async (...words) => {
    const folder = temporaryFolder({ "c.mesos": text });
    const { exitCode, messages } = await mesosc([...words, "c.mesos"], { folder });
    expect([exitCode, messages]).toEqual([0, expect.not.stringContaining("error")]);
  });

  test.each([[[]], [["--format", "tar"]], [["--format", "ansible"]], [["--check"]], [["--node", "a1"]]])(
    "compile %j lists all missing secrets, and writes nothing",
    async (words) => {
      const folder = temporaryFolder({
        "c.mesos": `${text}let two = "\${a}\${b}"\nlet a = secret("file:a")\nlet b = secret("file:b")`,
      });
      const { exitCode, messages } = await mesosc(["compile", "c.mesos", "-o", "out", ...words], { folder });
      const names = Array.from(messages.matchAll(/secret-missing\]: .*`(\w+)`/g), ([, name]) => name);
      expect(names).toEqual(["PASSWORD", "ZK", "FILE", "a", "b"]);
      expect([exitCode, existsSync(join(folder, "out"))]).toEqual([1, false]);
    },
  );

  test("check lists them in JSON, and fails if the settings make them errors", async () => {
    const folder = temporaryFolder({ "c.mesos": text });
    const { results } = await mesosc(["check", "c.mesos", "--format", "json"], { folder });
    expect(JSON.parse(results)).toMatchObject({ missingSecrets: ["env:PASSWORD", "env:ZK", "env:FILE"] });
    writeFileSync(join(folder, "mesosc.json"), '{ "severities": { "secret-missing": "error" } }');
    const strict = await mesosc(["check", "c.mesos"], { folder });
    expect([strict.exitCode, strict.results]).toEqual([1, expect.stringContaining("error[secret-missing]")]);
    expect(await library.check({ source: { file: "c.mesos" }, folder, environment: {} })).toMatchObject({ ok: false });
    expect(await mesosc(["check", "c.mesos"], { folder, environment })).toMatchObject({ exitCode: 0 });
  });

  test("plan --from and status --from report what they didn't compare", async () => {
    const folder = temporaryFolder({ "c.mesos": text });
    await mesosc(["compile", "c.mesos", "-o", "out"], { folder, environment });
    for (const node of ["m1", "m2", "m3", "a1"])
      cpSync(join(folder, "out", node), join(folder, "nodes", node), { recursive: true, verbatimSymlinks: true });
    for (const words of [
      ["plan", "--check", "--from", "out"],
      ["plan", "--check", "--from", "nodes"],
      ["status", "--from", "nodes"],
    ]) {
      const { exitCode, results, messages } = await mesosc([...words, "c.mesos"], { folder });
      expect([exitCode, results], messages).toEqual([0, expect.stringMatching(notCompared)]);
      // Files from hosts don't state their versions, which is the only expected warning.
      expect(messages.replace("warning: the installed versions", "")).not.toContain("warning");
    }
  });

  test.skipIf(lacks("git"))("plan --since detects changes around a secret", async () => {
    const folder = temporaryFolder({ "c.mesos": text });
    for (const words of [
      ["init", "--quiet"],
      ["add", "."],
      ["commit", "--quiet", "--message", "before"],
    ])
      execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...words], { cwd: folder });
    const plan = () => mesosc(["plan", "c.mesos", "--since", "HEAD", "--format", "markdown"], { folder });
    // The references are unchanged.
    expect((await plan()).results).toMatch(/^no changes: (?!.*Not compared)/s);
    writeCluster(join(folder, "c.mesos"), text.replace("}]", '}, { principal: "q", secret: secret("env:Q") }]'));
    expect((await plan()).results).toMatch(/`mesos-master` \| `credentials changed` \| restart/);
  });

  test.each([library, browser])("the library checks, but refuses to compile", async ({ check, compile }) => {
    const input = { source: { text }, environment: {} };
    const checked = await check(input);
    expect(checked.diagnostics.filter(({ severity }) => severity !== "information")).toEqual([]);
    expect(checked).toMatchObject({
      ok: true,
      missingSecrets: ["env:PASSWORD", "env:ZK", "env:FILE"],
    });
    const result = await compile(input);
    expect(result.diagnostics.filter(({ severity }) => severity !== "information").map(({ code }) => code)).toEqual([
      "secret-missing",
      "secret-missing",
      "secret-missing",
    ]);
    expect([result.ok, [...result.nodes()]]).toEqual([false, []]);
  });

  test("the playground shows a placeholder", async () => {
    const { result } = await playground({ files: { "cluster.mesos": text } });
    expect(result?.files).toContainEqual({ path: "/etc/mesos/zk", text: "(secret env:ZK)\n" });
  });
});
