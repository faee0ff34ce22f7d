// A password that mesosc recognizes is in no output that others can read, wherever it is used and however it is written.
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../helpers/folder.ts";
import { runs } from "../../helpers/fuzz.ts";
import { statedFiles } from "../../helpers/statements.ts";

/** Settings by role. `«…»` is a string in which `%` stands for the password, and `‹…›` is the content of a file. */
const places: Readonly<Record<string, readonly string[]>> = {
  "ensemble main on z*": [
    "forceSnapshotSync = true",
    "environment { DB_PASSWORD = «%»  API_TOKEN = «%»  DB_PASWORD = «%»  DB_URL = «postgres://app:%@db/app» }",
    "jvm { options = [«-Djavax.net.ssl.keyStorePassword=%»] }",
    "service { ExecStartPost = «/usr/bin/curl -u admin:% https://example.com» }",
    "backup { to = /backup  after = «upload --password % $1» }",
    "software { command = «mysql -uroot -p% app» }",
    'java.security.auth.login.config = ‹Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_kafka="%"; };›',
  ],
  "masters on z*": [
    "environment { HOOK_OPTS = «--verbose --token %» }",
    "service { ExecStopPost = [/bin/true, «/bin/sh -c '/bin/notify --password %; true'»] }",
    "credentials = [{ principal: p, secret: «%» }]",
  ],
  "agents on a*": [
    "executor_environment_variables = { DB_PASSWORD: «%» }",
    'default_container_info = { type: "DOCKER", docker: { image: "x", parameters: [{ key: "password", value: «%» }] } }',
    'docker_config = ‹{ "auths": { "registry": { "auth": "%" } } }›',
    "environment { SMTP_PASS = «%» }",
  ],
  "framework marathon on z1": [
    "environment { JAVA_OPTS = «-Dsmtp.password=%» }",
    "http_credentials = «admin:%»",
    "mesos_user = nobody",
  ],
};

const forms = ["literal", "let", "define", "interpolation", "json", "label"] as const;
type Form = (typeof forms)[number];

interface Project {
  readonly files: Readonly<Record<string, string>>;
  readonly flags: readonly string[];
  readonly passwords: readonly string[];
}

/** Each place gets its own password, which starts with `stem`. The places take turns with the `chosen` forms. */
function projectWith(stem: string, chosen: readonly Form[], agent: string): Project {
  const files: Record<string, string> = {};
  const [flags, passwords, lets, labels]: [string[], string[], string[], string[]] = [[], [], [], []];
  const write = (_: string, quote: string, template: string): string => {
    const [name, password] = [`v${passwords.length}`, `${stem}x${passwords.length}x`];
    const form = quote === "‹" ? "file" : chosen[passwords.length % chosen.length];
    const text = template.replace("%", password);
    passwords.push(password);
    if (form === "file") files[name] = text;
    if (form === "json") files[name] = JSON.stringify({ value1: text });
    if (form === "define") flags.push("-D", `${name}=${text}`);
    if (form === "label") labels.push(`${name} = "${password}"`.replace(name, `${name}_password`));
    lets.push(...(form === "let" ? [`let ${name} = "${text}"`] : form === "define" ? [`let ${name} = unset`] : []));
    if (form === "interpolation") lets.push(`let ${name} = "${password}"`);
    const uses = {
      literal: `"${text}"`,
      let: `$${name}`,
      define: `$${name}`,
      interpolation: `"${template.replace("%", `\${${name}}`)}"`,
      json: `json("${name}#/value1")`,
      label: `"${template.replace("%", `\${node.${name}_password}`)}"`,
      file: `file("${name}")`,
    };
    return uses[form ?? "literal"];
  };
  const roles = Object.entries(places).map(
    ([role, settings]) => `${role} {\n${settings.join("\n").replaceAll(/([«‹])(.*?)[»›]/g, write)}\n}`,
  );
  // Only the name of its variable shows that this value is a password.
  passwords.push(`${stem}named`);
  flags.push("-D", `db_password=${stem}named`);
  files["c.mesos"] = `cluster c { os = debian12  install = true  versions { mesos = 1.11.0  marathon = 1.9.109 } }
let db_password = unset
${lets.join("\n")}
node z[1..3] at 10.0.0.[1..3] { ${labels.join("  ")} }
node a1 at 10.0.1.1 { ${agent}  ${labels.join("  ")} }
${roles.join("\n").replace("environment {", 'environment { LOGIN = "app ${db_password}" ')}
`;
  return { files, flags, passwords };
}

function filesIn(folder: string): readonly { path: string; text: string; isPrivate: boolean }[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .map((path) => ({ path, text: readFileSync(path, "latin1"), isPrivate: (statSync(path).mode & 0o077) === 0 }));
}

const stems = fc.stringMatching(/^Q[a-z]{5}[0-9]{2}$/);
const agents = fc.constantFrom("", "init = sysv", "packaging = tarball");
const someForms = fc.shuffledSubarray([...forms], { minLength: forms.length });

test("a recognized password is in no readable output", async () => {
  const property = fc.property(stems, someForms, agents, async (stem, chosen, agent) => {
    let project = projectWith(stem, chosen, agent);
    const folder = temporaryFolder(project.files);
    const leaks = (text: string): unknown => text.match(new RegExp(`.{0,80}${stem}.{0,20}`, "g"));
    const run = async (command: string, exitCode = 0): Promise<void> => {
      const outcome = await mesosc([...command.split(" "), ...project.flags], { folder });
      expect(outcome.exitCode, /^error[^]*?\n\n/m.exec(outcome.messages)?.[0]).toBe(exitCode);
      expect.soft(leaks(outcome.results + outcome.messages), command).toBeNull();
    };
    const searchOutputs = (): void => {
      for (const { path, text, isPrivate } of filesIn(join(folder, "o")))
        if (!isPrivate || /mesosc\.json$|\.deployed$|\.snap$/.test(path)) expect.soft(leaks(text), path).toBeNull();
    };

    for (const format of ["tree", "tar", "ansible"]) await run(`compile -o o/${format} --format ${format}`);
    await run("compile --format snapshot -o o/c.snap");
    for (const command of ["check", "check --format sarif", "export", "graph", "ports"]) await run(command);
    const generated = filesIn(join(folder, "o/tree")).filter(({ text }) => text.includes(stem));
    for (const { path } of generated.filter((each) => /\/(?:z1|a1)\//.test(each.path))) await run(`why ${path}`);
    searchOutputs();
    const delivered = filesIn(join(folder, "o/ansible")).map(({ text }) => text);
    expect(project.passwords.filter((password) => !delivered.some((text) => text.includes(password)))).toEqual([]);

    project = projectWith(`${stem}new`, chosen, agent);
    for (const [path, text] of Object.entries(statedFiles(project.files))) writeFileSync(join(folder, path), text);
    for (const format of ["text", "json", "markdown"]) await run(`plan -o o/tree --format ${format}`);
    await run("compile -o o/tree --check", 1);
    // This also writes the state file, from the previous compile.
    await run("compile -o o/ansible");
    searchOutputs();
  });
  await fc.assert(property, { ...runs(20), endOnFailure: true });
});

function small(settings: string, lets = ""): string {
  return `cluster c { os = debian12 }\n${lets}\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z* { ${settings} }\n`;
}

async function compile(
  settings: string,
  lets = "",
): Promise<{ exitCode: number; messages: string; privateText: string }> {
  const folder = temporaryFolder({ "c.mesos": small(settings, lets) });
  const { exitCode, messages } = await mesosc(["compile", "-o", "out"], { folder });
  const files = exitCode === 0 ? filesIn(join(folder, "out/z1")) : [];
  return { exitCode, messages, privateText: files.flatMap(({ text, isPrivate }) => (isPrivate ? text : [])).join("") };
}

describe("a value that only looks like a password stays plain", () => {
  test.each([
    "environment { DB_PASSWORD_FILE = /etc/db/password  USE_PASSWORD = true  DB_PASSWORD = unset }",
    'jvm { options = ["-Dcom.example.password.file=/etc/jmx.password"] }',
    'service { ExecStartPost = "/bin/systemctl --no-ask-password start x" }',
  ])("%s", async (settings) => {
    expect(await compile(settings)).toMatchObject({ exitCode: 0, privateText: "" });
  });
});

describe("a command gets its password as it was written", () => {
  test.each([
    [String.raw`/bin/login --password 5%%off$$1\\\\x`, String.raw`_1="5%off\$1\\x"`],
    [`/bin/sh -c '/bin/login --password hunter2;date'`, `_1="hunter2;date"`],
    [String.raw`/usr/bin/python3 -c \"login(password='it2;x')\"`, `_1="it2;x"`],
  ])("%s", async (command, variable) => {
    const { exitCode, privateText } = await compile(`service { ExecStartPost = "${command}" }`);
    expect([exitCode, privateText]).toEqual([0, expect.stringContaining(variable)]);
  });

  test("in a shell script", async () => {
    const { privateText } = await compile(`backup { to = /backup  after = "upload --password 'it2 x' $1" }`);
    expect(privateText).toBe("upload --password 'it2 x' $1\n");
  });
});

test("the other words of a variable with a password are still checked", async () => {
  const { messages } = await compile('environment { JVMFLAGS = "-Ddb.password=hunter2 -XX:+UseConcMarkSweepGc" }');
  expect(messages).toContain("jvm-refused");
});

async function snapshot(settings: string, lets: string): Promise<string> {
  const folder = temporaryFolder({ "c.mesos": small(settings, lets) });
  return (await mesosc(["compile", "--format", "snapshot"], { folder })).results;
}

test("a password that is a common word doesn't hide the name of a property", async () => {
  const settings = 'jvm { options = ["-Dzookeeper.admin.serverPort=8099", "-Dlogin=${password}"] }';
  expect(await snapshot(settings, "let password = admin")).toContain(
    "-Dzookeeper.admin.serverPort=8099 -Dlogin=(secret)",
  );
});

test.each(["users { kafka = $a }", 'environment { DB_PASSWORD = "${a}" }'])(
  "the variable in `%s` is a secret in its other uses",
  async (use) => {
    expect(await snapshot(`${use}  jvm { options = ["-Dlogin=\${a}"] }`, "let a = hunter2")).toContain(
      "-Dlogin=(secret)",
    );
  },
);

test("a password that can't be protected is an error, unless it is allowed or only a word", async () => {
  const outcome = await compile('service { ExecStartPost = ":/bin/login --password hunter2" }');
  expect([outcome.exitCode, outcome.messages]).toEqual([1, expect.stringContaining("error[secret-in-source]")]);
  const allowed = '\n# mesosc: allow secret-in-source a test\nservice { Description = "password=hunter2" }\n';
  expect((await compile(allowed)).exitCode).toBe(0);
  expect((await compile('service { ExecStartPost = ":/bin/fetch --secret backup" }')).exitCode).toBe(0);
});

test("a suspected password in a public setting is an error that a comment can allow", async () => {
  const [settings, lets] = ['service { Description = "ZooKeeper ${token}" }', "let token = c0ffee42"];
  const outcome = await compile(settings, lets);
  expect([outcome.exitCode, outcome.messages]).toEqual([1, expect.stringContaining("error[secret-suspected]")]);
  expect((await compile(`\n# mesosc: allow secret-suspected a test\n${settings}`, lets)).exitCode).toBe(0);
});

test("a value from -D can be allowed where a public setting uses it", async () => {
  const settings = "\n# mesosc: allow secret-suspected a test\nservice { Description = $token }\n";
  const folder = temporaryFolder({ "c.mesos": small(settings, "let token = unset") });
  expect((await mesosc(["check", "-D", "token=tier2"], { folder })).exitCode).toBe(0);
});

test("a state file of mesosc 0.11 has the same password, and the output doesn't copy it", async () => {
  const settings = 'environment { DB_PASSWORD = "hunter2" }  jvm { options = ["-Ddb.password=hunter2"] }';
  const folder = temporaryFolder({ "c.mesos": small(settings) });
  await mesosc(["compile", "-o", "out", "--format", "ansible"], { folder });
  const lines = ["z1", "z2", "z3"].map((node) => readFileSync(join(folder, `out/${node}/.services/records`), "utf8"));
  const state = lines
    .join("")
    .replaceAll(/(?<="DB_PASSWORD":)\{.*?\}/g, '"hunter2"')
    .replaceAll(/\{"secret":.*?\}/g, '"-Ddb.password=hunter2"');
  writeFileSync(join(folder, "out.deployed"), state);
  expect((await mesosc(["plan", "--check"], { folder })).exitCode).toBe(0);

  writeCluster(join(folder, "c.mesos"), small("tickTime = 3s"));
  const { results, messages } = await mesosc(["plan"], { folder });
  expect(results).toContain("DB_PASSWORD");
  await mesosc(["compile", "-o", "out"], { folder });
  const texts = [results, messages, ...filesIn(join(folder, "out")).map(({ text }) => text)];
  expect(texts.filter((text) => text.includes("hunter2"))).toEqual([]);
});
