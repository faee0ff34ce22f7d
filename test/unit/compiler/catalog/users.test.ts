// ZooKeeper's users and passwords are written to its JAAS file.
import { describe, expect, test } from "vitest";
import { list, map, option, secret, valueOrError, word } from "../../../helpers/datum.ts";

const users = option({ name: "users", type: "users" });

describe("users", () => {
  test("are written as a JAAS file", () => {
    expect(valueOrError(map({ kafka: secret(String.raw`a"b\c`), solr: secret("s") }), users)).toBe(
      String.raw`Server {
  org.apache.zookeeper.server.auth.DigestLoginModule required
  user_kafka="a\"b\\c"
  user_solr="s";
};
`,
    );
  });
  test("require a name and a password that the file can contain", () => {
    expect(valueOrError(map({ "a b": secret("s") }), users)).toContain("wrong-type");
    expect(valueOrError(map({ kafka: list() }), users)).toContain("wrong-type");
    expect(valueOrError(map({ kafka: secret("") }), users)).toContain("empty-value");
    expect(valueOrError(map({}), users)).toContain("empty-value");
    expect(valueOrError(word("kafka"), users)).toContain("wrong-type");
  });
  test("an invalid password is never shown", () => {
    for (const password of ["s3cret${user.home}", "s3cret\n"]) {
      expect(valueOrError(map({ kafka: secret(password) }), users)).toMatch(/^(?!.*s3cret).*without line breaks/s);
    }
  });
});
