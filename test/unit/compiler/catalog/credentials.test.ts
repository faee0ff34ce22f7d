// Credentials are converted from any input format to the format that the daemon's version reads.
import { describe, expect, test } from "vitest";
import { list, map, option, quoted, secret, valueOrError, word } from "../../../helpers/datum.ts";

describe("credentials", () => {
  const one = map({ principal: word("marathon"), secret: secret("s3cret") });
  test("are written as JSON: a list for a master, and a single object for an agent", () => {
    const master = option({ name: "credentials", type: "credentials", formats: [{ format: "json" }] });
    expect(JSON.parse(valueOrError(list(one), master))).toEqual({
      credentials: [{ principal: "marathon", secret: "s3cret" }],
    });
    const agent = option({ name: "credential", type: "credentials", formats: [{ format: "json" }] });
    expect(JSON.parse(valueOrError(one, agent))).toEqual({ principal: "marathon", secret: "s3cret" });
    expect(valueOrError(list(one, one), agent)).toContain("one credential");
  });
  test("are written as lines for versions that decode JSON secrets as base64", () => {
    const text = option({ name: "credentials", type: "credentials", formats: [{ format: "text" }] });
    expect(valueOrError(list(one), text)).toBe("marathon s3cret\n");
    expect(valueOrError(list(map({ principal: word("p"), secret: quoted("a b") })), text)).toContain(
      "without whitespace",
    );
  });
  test("are never shown in an error", () => {
    const master = option({ name: "credentials", type: "credentials" });
    const wrong = map({ principal: list(), secret: secret("s3cret") });
    expect(valueOrError(list(wrong), master)).not.toContain("s3cret");
  });
  test("are rejected if a key is misspelled", () => {
    const master = option({ name: "credentials", type: "credentials" });
    expect(valueOrError(list(map({ principle: word("p"), secret: secret("s") })), master)).toContain(
      "the keys `principal` and `secret`",
    );
  });
});

describe("a credentials file", () => {
  const asJson = option({ name: "credentials", type: "credentials", formats: [{ format: "json" }] });
  const asText = option({ name: "credentials", type: "credentials", formats: [{ format: "text" }] });
  const json = '{"credentials": [{"principal": "p", "secret": "s"}]}';

  test("is accepted in either format, and written in the format of the version", () => {
    expect(valueOrError(secret(json), asText)).toBe("p s\n");
    expect(JSON.parse(valueOrError(secret("p s\nq t\n"), asJson))).toEqual({
      credentials: [
        { principal: "p", secret: "s" },
        { principal: "q", secret: "t" },
      ],
    });
  });
  test("is rejected without showing its content if it is empty or in neither format", () => {
    expect(valueOrError(secret("only-one-word\n"), asJson)).toContain("wrong-type");
    expect(valueOrError(secret('{"credentials": [{"principle": "p"}]}'), asJson)).toContain("wrong-type");
    expect(valueOrError(secret("\n"), asJson)).toContain("empty-value");
    expect(valueOrError(secret('{"principal": "p", "secret": "two words"}'), asText)).toMatch(
      /^(?!.*two words).*whitespace/s,
    );
  });
});
