// Plants a password in each position of a cluster file, damages its line in every way, and searches every report for it.
import { describe, expect, test } from "vitest";
import type { Diagnostic } from "../../../src/compiler/diagnostics/code.ts";
import { printJson } from "../../../src/compiler/diagnostics/formats/json.ts";
import { printText } from "../../../src/compiler/diagnostics/formats/text.ts";
import { applyToOwnText, diagnosticsOf } from "../../helpers/analyze.ts";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { Random } from "../../helpers/oracle/random.ts";

const header = "cluster c { os = ubuntu26.04  firewall = none }\nnode z[1..3] at 10.0.0.[1..3]\n";
const ensemble = (line: string): string => `${header}ensemble main on z* {\n  ${line}\n}\n`;
const masters = (line: string): string => `${ensemble("")}masters on z* {\n  ${line}\n}\n`;
const marathon = (line: string): string => `${masters("")}framework marathon on z1 {\n  ${line}\n}\n`;
const topLevel = (line: string): string => `${line}\n${ensemble("users { kafka = $password }")}`;

/** `%` is the password. */
const positions: readonly (readonly [(line: string) => string, string])[] = [
  [ensemble, 'users { kafka = "%" }'],
  [ensemble, 'peer_users { quorum = "%" }'],
  [ensemble, 'users { kafka = secret("%") }'],
  [ensemble, 'ssl.keyStore.password = "%"'],
  [ensemble, "ssl.keyStore.password = %"],
  [ensemble, 'ssl.keyStore.password = env("%")'],
  [ensemble, 'tickTime = x  ssl.trustStore.password = "%"  initLimit = y'],
  [ensemble, 'environment { DB_PASSWORD = "%" }'],
  [ensemble, 'jvm { options = ["-Dzookeeper.ssl.keyStore.password=%"] }'],
  [masters, 'zk = "zk://mesos:%@10.0.0.1:2181/mesos"'],
  [masters, 'credentials = [{ principal: agent, secret: "%" }]'],
  [topLevel, 'let password = "%"'],
];

/** It does not look random, so only its position identifies it. */
const password = "plugh xyzzy";
const leaks = (output: string): boolean => /plugh|xyzzy/i.test(output);

/** Each line has one typo outside the password. */
function* withTypos(line: string): Iterable<string> {
  yield line;
  for (let index = 0; index <= line.length; index++) {
    const [before, after] = [line.slice(0, index), line.slice(index)];
    if (!after.startsWith("%")) yield before + after.slice(1);
    // Punctuation within a name would make it a different name.
    if (/[\w.]$/.test(before) && /^[\w.]/.test(after)) continue;
    for (const sign of '"=:,;{}[)') yield before + sign + after;
  }
  yield line.replaceAll('"', "'");
  yield line.replaceAll('"', "");
  yield line.replace(/"(.*)"/, "“$1”");
  yield line.replaceAll(" = ", ": ");
  yield line.replaceAll(" = ", " := ");
  yield line.replaceAll(" = ", " ");
  yield line.replaceAll(" = ", " =\n");
  yield line.replace(/"[^"]*"/, "[$&]");
  yield line.replace(/"[^"]*"/, "{ a: $& }");
  yield `${line}  ${line}`;
}

/** These typos join the password to its key, remove the key, or validly end the block of users. */
const unrecognizable = /password%|users \{ ?\} ?\w/;

/** JSON has every part of a diagnostic that the other formats and the language server have, except the snippets. */
const reportsOf = (diagnostics: readonly Diagnostic[]): string => printText(diagnostics) + printJson(diagnostics);

describe.each(positions)("position %#", (file, line) => {
  test(`no typo reveals the password in ${line}`, () => {
    const word = password.replace(" ", "");
    const lines = [...new Set(withTypos(line))]
      .filter((each) => !unrecognizable.test(each))
      .map((each) => each.replaceAll("%", word));
    expect(lines.filter((each) => leaks(reportsOf(diagnosticsOf(file(each)))))).toEqual([]);
  });

  test(`no character reveals a part of the password in ${line}`, () => {
    // In a flag or a URL, these end the password.
    const signs = [..."!#$&'()*+,-./:;<=>?@[\\]^_`{|}~é \"", "${", "//"].filter(
      (sign) => !/[=:]%/.test(line) || !/["'`\\ ]/.test(sign),
    );
    const lines = signs.map((sign) => line.replace("%", () => password.replace(" ", () => sign)));
    expect(lines.filter((each) => leaks(reportsOf(diagnosticsOf(file(`${each}  oops = 1`)))))).toEqual([]);
  });
});

test.each([
  'users { kafka = secret("env:KAFKA_PASSWORD") }  tickTime = soon',
  'ssl.keyStore.pasword = secret("file:secrets/store")',
  'ssl.keyStore.password = file("store")  tickTime = soon',
  'ssl.keyStore.passwordPath = "/etc/zookeeper/store"  tickTime = soon',
  "ssl.keyStore.password = $missing",
  'users { kafka = "${missing}" }',
  'users { kafka = secret("env:KAFKA_PASSWORD"); }',
  "ssl.clientAuth = needed",
])("keeps %s readable", (line) => {
  expect(printText(diagnosticsOf(ensemble(line)))).toContain(line);
});

describe("a malformed reference or ZooKeeper URL", () => {
  const servers = "10.0.0.1:2181,10.0.0.2:2181";
  const places: readonly ((value: string) => string)[] = [
    (value) => masters(`zk = ${value}`),
    (value) => masters(`zk = ${value}  oops = 1`),
    (value) => `let url = ${value}\n${masters("zk = $url")}`,
    (value) => marathon(`master = ${value}`),
    (value) => `${masters("")}agents on z2 { master = ${value} }\n`,
    (value) => `${masters("")}framework chronos on z1 { zk_hosts = ${value} }\n`,
    (value) => `${ensemble("")}client app at 10.9.0.1 { zk = ${value} }\n`,
  ];

  /** A password is only recognizable by the `:` before it or the `@` after it, so one of them remains. */
  function malformed(random: Random): string {
    const scheme = random.pick(["", "", "", "zk://", "zk://", "zk:/", "zk//", "zk:", "ZK://", "zk://zk://"]);
    const sign = random.chance(40) ? "" : random.pick([..."!#%&'()*+,-./:;<=>?@@@[]^_`{|}~é "]);
    const [colon, at] = random.pick([
      [":", ""],
      [":", ""],
      [":", "@@"],
      [":", ":"],
      [":", "/"],
      [":", " "],
      ["::", ""],
      ["", "@"],
      ["@", "@"],
      [":", "@"],
    ]);
    const location = random.pick([
      "main/mesos",
      "main",
      "/mesos",
      "",
      "mian/mesos",
      "main//mesos",
      "z1/mesos",
      `${servers}/mesos`,
      `${servers},/mesos`,
    ]);
    // After an `@` in the password, its end would be part of a valid host name.
    const end = sign === "@" && location.startsWith(servers) ? "/mesos" : location;
    // Without the colon, one in the password would make its start a part of the user.
    if (colon === "" && sign === ":") return malformed(random);
    return `${scheme}${random.pick(["mesos", "mesos", "a.b-c", ""])}${colon}plugh${sign}xyzzy${at}${end}`;
  }

  test.each(places.map((place, index) => [index, place] as const))(
    "reveals no part of its password in place %i",
    (index, place) => {
      const random = new Random(`references ${index}`);
      const values = Array.from({ length: 40 }, () => `"${malformed(random)}"`);
      // Without quotes or a key, nothing shows that the value of a variable is a reference.
      const unquoted =
        index === 2 ? [] : values.slice(0, 15).flatMap((value) => [value.slice(1, -1), value.slice(0, -1)]);
      const leaked = [...values, ...unquoted].filter((value) => leaks(reportsOf(diagnosticsOf(place(value)))));
      expect(leaked.join("\n")).toBe("");
    },
  );

  test.each(["zk::plughéxyzzy@@", '"plugh@10.0.0.1:5050"', '"mesos:plugh@xyzzy/mesos"'])(
    "reveals no part of %s",
    (value) => {
      expect(
        places
          .map((place) => place(value))
          .filter((file) => !file.startsWith("let url = zk") && leaks(reportsOf(diagnosticsOf(file)))),
      ).toEqual([]);
    },
  );

  test.each(["text", "json", "sarif", "github", "gitlab"])(
    "reveals nothing from a flag or from data as %s",
    async (format) => {
      const folder = temporaryFolder({
        "c.mesos": `let url = ""\n${masters("zk = $url")}agents on z2 { master = json("data.json#/url") }\n`,
        "data.json": '{ "url": "zk://mesos:xyzzy/mesos" }',
      });
      const command = ["check", "c.mesos", "-D", "url=mesos:plugh/mesos", "--format", format];
      const { results, messages } = await mesosc(command, { folder });
      expect(results + messages).toContain("zk-malformed");
      expect(results + messages).not.toMatch(/plugh|xyzzy/);
    },
  );
});

test("masks an option that only its target marks as sensitive", () => {
  expect(leaks(reportsOf(diagnosticsOf(marathon("sentry = 'plugh'"))))).toBe(false);
});

test("the carets stay under the masked text", () => {
  expect(printText(diagnosticsOf(ensemble('users { kafka = secret("open sesame") }')))).toMatchInlineSnapshot(`
    "error[wrong-type]: expected "env:NAME" or "file:PATH" for \`secret\`, found \`"(secret)"\`
     ┌─ cluster.mesos:4:26
    4│   users { kafka = secret("***********") }
     │                          ^^^^^^^^^^^^^ expected "env:NAME" or "file:PATH"

    1 error
    "
  `);
});

test("a fix leaves the password in place", () => {
  const diagnostics = diagnosticsOf(ensemble("users { kafka = 'plugh' }"));
  const fix = diagnostics.find((each) => each.fix !== undefined)?.fix;
  expect(leaks(JSON.stringify([fix?.title, fix?.edits.map(({ text }) => text)]))).toBe(false);
  expect(fix && [...applyToOwnText(fix).values()]).toEqual([ensemble('users { kafka = "plugh" }')]);
});

describe("commands", () => {
  const files = {
    "c.mesos": `include "lets.mesos"\n${ensemble("users { kafka = secret($a)  solr = [$b] }")}`,
    "lets.mesos": 'let a = "plugh"\nlet b = ""\n',
    "broken.mesos": ensemble('users { kafka = "plugh }'),
  };
  test.each([
    ...["text", "json", "sarif", "github", "gitlab"].map((format) => `check c.mesos -D b=xyzzy --format ${format}`),
    "check c.mesos -D password:xyzzy",
    "compile c.mesos -o out -D a=xyzzy",
    "explain wrong-type c.mesos",
    "fmt broken.mesos",
  ])("%s", async (command) => {
    const { results, messages } = await mesosc(command.split(" "), { folder: temporaryFolder(files) });
    expect(results + messages).toMatch(/error|wrong-type|missing value/);
    expect(results + messages).not.toMatch(/plugh|xyzzy/);
  });

  test("a plan masks the value of a misspelled variable", async () => {
    const withValue = (value: string): string => ensemble(`environment { DB_PASWORD = "${value}" }`);
    const folder = temporaryFolder({ "old.mesos": withValue("plugh"), "new.mesos": withValue("xyzzy") });
    await mesosc(["compile", "old.mesos", "-o", "out"], { folder });
    const { results } = await mesosc(["plan", "new.mesos"], { folder });
    expect(results).toContain("DB_PASWORD");
    expect(leaks(results)).toBe(false);
  });

  test("import moves the values of misspelled flags and variables to secrets", async () => {
    const unit = [
      "[Service]",
      "Environment=DB_PASWORD=plugh",
      "Environment=JVMFLAGS=-Djavax.net.ssl.keyStorePasword=xyzzy",
      "ExecStart=/opt/zookeeper/bin/zkServer.sh start-foreground /etc/zookeeper/zoo.cfg",
    ];
    const folder = temporaryFolder({
      "nodes/z1/etc/systemd/system/zookeeper.service": `${unit.join("\n")}\n`,
      "nodes/z1/etc/zookeeper/zoo.cfg": "tickTime=2000\ndataDir=/data\nclientPort=2181\n",
    });
    const { results, messages } = await mesosc(["import", "nodes"], { folder });
    expect(results).toContain("DB_PASWORD");
    expect(results + messages).not.toMatch(/plugh|xyzzy/);
  });

  test.each([
    "ssl.keyStore.pasword=plugh",
    "ssl.keyStore.passwrod plugh xyzzy",
    "ssl.keyStor.password=plugh",
    "ssl.keyStore.password.=plugh",
    "keystore.pin=plugh",
    "unheardOf=Plugh7x9y",
    "ssl.keyStore.password=\nPlugh7x9y",
    "upstream=zk:/bob:plugh@zk1",
  ])("import of %j", async (line) => {
    const folder = temporaryFolder({
      "zoo.cfg": `tickTime=2000\ndataDir=/data\nclientPort=2181\n${line}\nsize=large\n`,
    });
    const { results, messages } = await mesosc(["import", "zoo.cfg"], { folder });
    expect(messages).toContain("- size = large");
    expect(results + messages).not.toMatch(/plugh|xyzzy/i);
  });
});

test.each(["at 10.9.0.0/33", "at"])("an error in `client operators %s` shows the client's `uses`", (at) => {
  expect(printText(diagnosticsOf(`${ensemble("")}\nclient operators ${at} { uses = [main] }`))).toContain(
    "uses = [main]",
  );
  expect(printText(diagnosticsOf(ensemble('uses { kafka = "plugh" }')))).not.toContain("plugh");
});
