// A reference to an ensemble with credentials is the same as the handwritten URL, whether or not its secret is set.
import { describe, expect, test } from "vitest";
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { analysisOf, diagnosticsOf, type Given } from "../../../helpers/analyze.ts";
import { compiledFiles } from "../../../helpers/compiled-files.ts";
import { help, testFixes, testMarks } from "../../../helpers/findings.ts";
import { importAgain } from "../../../helpers/import-again.ts";

const servers = "10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181";
const secret = 'let pw = secret("env:PW")\n';
const withPassword = (PW: string): Given => ({ environment: { PW } });
const unset: Given = { withoutSecrets: true };

const cluster = (roles: string): string => `cluster c { os = debian12  versions { mesos = 1.11.0  marathon = 1.9.109 } }
node m[1..3] at 10.0.0.[1..3]
node a1 at 10.0.1.1
ensemble main on m*
${secret}${roles}
`;

const errorsOf = (text: string, given: Given): readonly string[] =>
  diagnosticsOf(text, given)
    .filter(({ code }) => code.severity === "error")
    .map((each) => inWords(each).message);

describe("generates the files of the handwritten URL", () => {
  const masters = 'masters on m* { zk = "u:${pw}@main/mesos" }\n';
  const other = (settings: string): string =>
    `ensemble far { servers = ["f1:2181", "f2:2181", "f3:2181"] ${settings} }\n`;
  test.each([
    ["inherited by agents and frameworks", `${masters}agents on a1\nframework marathon on m*`],
    ["an agent's master", `${masters}agents on a1 { master = "agent:\${pw}@main/mesos" }`],
    ["a framework", `${masters}framework marathon on m* { zk = "v:\${pw}@main/apps"  master = "w:\${pw}@main/mesos" }`],
    ["without a path", 'masters on m* { zk = "u:${pw}@main" }\nagents on a1 { master = "v:${pw}@main" }'],
    ["an external ensemble", `${other("")}masters on m* { zk = "u:\${pw}@far/mesos" }\nagents on a1`],
    ["an alias", `${other("alias_of = main")}${masters}agents on a1 { master = "u:\${pw}@far/mesos" }`],
    ["a variable", 'let url = "u:${pw}@main/mesos"\nmasters on m* { zk = $url }'],
    ["a variable with the credentials", 'let login = "u:${pw}"\nmasters on m* { zk = "${login}@main/mesos" }'],
    ["one secret for the user and the password", 'masters on m* { zk = "${pw}@main/mesos" }'],
  ])("%s", (_, roles) => {
    const written = roles.replaceAll(
      /= "([^"]*)@(main|far)([^"]*)"/g,
      (__, login: string, name: string, path: string) => {
        return `= "zk://${login}@${name === "main" ? servers : "f1:2181,f2:2181,f3:2181"}${path || "/mesos"}"`;
      },
    );
    const filesOf = (text: string) => {
      const analysis = analysisOf(cluster(text), withPassword("hun:ter,2"));
      expect(errorsOf(cluster(text), withPassword("hun:ter,2"))).toEqual([]);
      return compiledFiles(analysis)?.files;
    };
    expect(JSON.stringify(filesOf(roles))).toContain("hun:ter,2@");
    expect(filesOf(roles)).toEqual(filesOf(written));

    const recordWithout = (text: string) => {
      const { checked } = analysisOf(cluster(text), unset);
      return (
        checked && JSON.stringify(recordOf(checked), (key, value: unknown) => (key === "ensembles" ? undefined : value))
      );
    };
    expect(recordWithout(roles)).toContain(":2181");
    expect(recordWithout(roles)).toEqual(recordWithout(written));
  });

  test("from -D", () => {
    const text = cluster("let url = main\nmasters on m* { zk = $url }");
    const analysis = analysisOf(text, { ...withPassword("x1"), definitions: { url: '"u:${pw}@main/other"' } });
    expect(JSON.stringify(compiledFiles(analysis)?.files)).toContain(`zk://u:x1@${servers}/other`);
  });
});

describe.each([
  ["a reference", "u:${pw}@main/x"],
  ["a URL", `zk://u:\${pw}@${servers}/x`],
])("the password in %s", (_, value) => {
  const masters = cluster(`masters on m* { zk = "${value}" }`);
  const marathon = cluster(`masters on m*\nframework marathon on m* { zk = "${value}" }`);
  test.each([
    ["a@b", true, false],
    ["a:b,c", true, true],
    ["a/b", false, true],
    ["12/b", false, true],
    ["a@b:1/c", false, false],
  ])("%s is accepted by Mesos: %s, and by Marathon: %s", (password, ...expected) => {
    const errors = [masters, marathon].map((text) => errorsOf(text, withPassword(password)));
    expect(errors.map(({ length }) => length === 0)).toEqual(expected);
    expect(errors.join()).not.toContain(password);
  });
});

describe.each([
  ["set", withPassword("hunter2")],
  ["missing", unset],
])("mistakes while the secret is %s", (_, given) => {
  testMarks(
    "zk-malformed",
    {
      "a URL without ports": `${secret}
masters on m* { zk = "zk://u:\${pw}@10.0.0.1,10.0.0.2/mesos" }
                                   ^^^^^^^^ add the client port, \`:2181\``,
      "a URL with an empty segment": `${secret}
masters on m* { zk = "zk://u:\${pw}@10.0.0.1:2181//mesos" }
                                                ^^ use a single \`/\``,
      "a URL without a scheme": `${secret}
masters on m* { zk = "u:\${pw}@10.0.0.1:2181/mesos" }
                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ must start with \`zk://\``,
      "no user": `${secret}
masters on m* { zk = ":\${pw}@main/mesos" }
                     ^^^^^^^^^^^^^^^^^^^ expected user:password before the \`@\``,
    },
    given,
  );
  testFixes(
    "zk-malformed",
    {
      "a scheme before an ensemble": [
        `${secret}masters on m* { zk = "zk://u:\${pw}@main/mesos" }`,
        `${secret}masters on m* { zk = "u:\${pw}@main/mesos" }`,
      ],
      "the same without credentials": [
        "agents on a* { master = zk://main/mesos }",
        "agents on a* { master = main/mesos }",
      ],
    },
    given,
  );
  testFixes(
    "unknown-name",
    {
      "a misspelled ensemble": [
        `${secret}masters on m* { zk = "u:\${pw}@mian/mesos" }`,
        `${secret}masters on m* { zk = "u:\${pw}@main/mesos" }`,
      ],
    },
    given,
  );

  test.each(["u:${pw}main/mesos", "u:${pw}@main/${pw}", "main/${pw}"])("%s is rejected", (value) => {
    expect(help("wrong-type", `${secret}masters on m* { zk = "${value}" }`, given)).toContain("before the `@`");
  });

  test("Chronos has its own setting", () => {
    const chronos = (version: string): string =>
      `${secret}framework chronos on m1 { version = ${version}  zk = "u:\${pw}@main/chronos" }`;
    expect(help("zk-credentials", chronos("3.0.2"), given)).toBe('move the credentials to `zk_auth = "u:${pw}"`');
    expect(help("zk-credentials", chronos("2.4.0"), given)).toMatch(/^with Chronos 3.0.0 or later, move /);
  });

  test("so has a client", () => {
    const text = `${secret}client kafka { zk = "kafka:\${pw}@main/kafka" }`;
    expect(help("wrong-type", text, given)).toContain("`zk = main/kafka  user = NAME`");
  });
});

test("an invalid URL doesn't make the firewall's rules look wrong", () => {
  const roles = 'masters on m* { zk = "zk://u:${pw}@10.0.0.1/mesos" }\nclient ops at 10.9.0.0/24 { uses = [masters] }';
  const text = cluster(roles).replace("os = debian12", "os = debian12  firewall = nftables");
  expect(errorsOf(text, unset)).toEqual(["`10.0.0.1` has no port, and ZooKeeper clients require one"]);
});

test("in another setting, a value that resembles a reference is no password", () => {
  const roles = 'masters on m*\nagents on a1 { attributes = { owner: "team:ops1@dc1/row2" } }';
  expect(diagnosticsOf(cluster(roles), unset).filter(({ code }) => code.code.startsWith("secret-"))).toEqual([]);
});

test("a secret that has only the password is rejected", () => {
  expect(errorsOf(cluster('masters on m* { zk = "${pw}@main" }'), withPassword("hunter2"))).toEqual([
    "the ZooKeeper credentials lack the user or the password",
  ]);
});

test("the end of a secret is never quoted as the name of an ensemble", () => {
  const errors = errorsOf(cluster("masters on m* { zk = $pw }"), withPassword("u:hun@ter2"));
  expect(errors).toEqual([expect.not.stringContaining("ter2")]);
});

test("import writes the reference, and extracts only the password", async () => {
  const roles =
    'masters on m* { zk = "u:${pw}@main/mesos" }\nagents on a1\nframework marathon on m* { zk = "v:${pw}@main/apps" }';
  const { checked } = analysisOf(cluster(roles), withPassword("hunter2"));
  const { text, files, comparison } = (checked && (await importAgain(checked))) ?? {};
  expect([...new Set(text?.match(/let .*|".*zk_password.*"/g))]).toEqual([
    'let zk_password = secret("file:secrets/zk-password")',
    '"u:${zk_password}@main/mesos"',
    '"v:${zk_password}@main/apps"',
  ]);
  expect(files?.map(({ path }) => path)).toEqual(["secrets/zk-password"]);
  expect(comparison).toBeDefined();
});

describe("Mesos-DNS, which never authenticates to ZooKeeper", () => {
  const roles = 'masters on m* { zk = "u:${pw}@main/mesos" }\nframework mesos-dns on a1 { resolvers = [10.0.0.53] }';

  test.each([withPassword("hunter2"), unset])("gets the masters' URL without credentials", (given) => {
    const zk = analysisOf(cluster(roles), given).cluster?.frameworks[0]?.members[0]?.settings.get("zk");
    expect([zk?.text, zk?.secret]).toEqual([`zk://${servers}/mesos`, undefined]);
  });

  test("is reported if the ensemble requires authentication", () => {
    const enforcing = "main on m* { version = 3.8.0  enforce.auth.enabled = true  enforce.auth.schemes = [digest] }";
    const found = diagnosticsOf(cluster(roles).replace("main on m*", enforcing), unset);
    expect(found.filter(({ code }) => code.code === "requirement-unmet").map((each) => inWords(each).message)).toEqual([
      expect.stringMatching(/requires authentication to ZooKeeper, which Mesos-DNS/),
    ]);
  });
});
