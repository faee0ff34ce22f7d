// JAAS files with which a ZooKeeper server doesn't start.
import { expect, test } from "vitest";
import { specificDiagnosticsOf } from "../../../../helpers/analyze.ts";

const server = (more: string): string => `Server {
  org.apache.zookeeper.server.auth.DigestLoginModule required
  ${more}`;

test.each([
  [server('user_kafka="s3cret";\n};'), []],
  [server('user_kafka="s3;c{ret" // the password\n user_solr = "x"; /* no more */ };\nOther { a.B optional; };\n'), []],
  [server(String.raw`user_kafka="a\"b\\";` + "\n};"), []],
  [server("debug=true;\r\n};\r\n"), []],
  [server('user_kafka="s3cret"\n};'), ["login-unusable"]],
  [server('user_kafka="s3cret";\n}'), ["login-unusable"]],
  [server('user_kafka="s3cret;\n};'), ["login-unusable"]],
  [server('user_kafka="s3cret";\n};').replace("required", "requird"), ["login-unusable"]],
  [server('user_kafka="s3cret";\n}; /* the end'), []],
  [server("user_kafka='s3cret';\n};"), ["login-unusable"]],
  [server("user_kafka=123456;\n};"), ["login-unusable"]],
  [server('user_kafka="a${user.name}${/}";\n};'), []],
  [server('user_kafka="a${b}";\n};'), ["login-unusable"]],
])("%j", (login, codes) => {
  expect(codesFor(login)).toEqual(codes);
});

test.each([
  [server("keyTab=/etc/s3cret\n  debug=true;\n};"), "line 4 of the JAAS file: expected an option or `;`"],
  [server("user_kafka=/s3cret;\n};"), "line 3 of the JAAS file: expected a value"],
  [`${server("a=s3cret; };")}\r\n${server("; };")}`, "line 4 of the JAAS file: an earlier section has the same name"],
])("the diagnostic for %j has the cause, and no text from the file", (login, cause) => {
  const words = JSON.stringify(diagnosticsFor(login).map((diagnostic) => diagnostic.data));
  expect(words).toContain(cause);
  expect(words).not.toContain("s3cret");
});

test("a large file that isn't a JAAS file is rejected", () => {
  for (const part of [String.raw`\"`, "/* "])
    expect(codesFor(part.repeat(400_000).trimEnd())).toEqual(["login-unusable"]);
});

function codesFor(login: string): readonly string[] {
  return diagnosticsFor(login).map(({ code }) => code.code);
}

function diagnosticsFor(login: string) {
  const text = `cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3] {
  authProvider.sasl = org.apache.zookeeper.server.auth.SASLAuthenticationProvider
  java.security.auth.login.config = secret("file:jaas.conf")
}`;
  return specificDiagnosticsOf(text, { otherFiles: { "jaas.conf": login } });
}
