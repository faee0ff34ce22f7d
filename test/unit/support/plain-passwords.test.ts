// Passwords that aren't declared as secrets.
import { expect, test } from "vitest";
import { findPasswords, maskPasswords } from "../../../src/support/plain-passwords.ts";
import { certainPasswords, harmlessTexts, suspectedPasswords, unmarked } from "../../helpers/password-cases.ts";

test.each(certainPasswords.map(unmarked))("%s has a password", (text, masked) => {
  expect(maskPasswords(text)).toBe(masked);
  expect(findPasswords(text).filter(({ isCertain }) => !isCertain)).toEqual([]);
});

test.each(suspectedPasswords.map(unmarked))("%s is masked as a guess", (text, masked) => {
  expect(maskPasswords(text)).toBe(masked);
  expect(findPasswords(text).filter(({ isCertain }) => isCertain)).toEqual([]);
});

test.each(harmlessTexts)("%s has no password", (text) => {
  expect(maskPasswords(text)).toBe(text);
});

test("a value is masked as a whole if its name denotes a password", () => {
  expect(maskPasswords("two words", "DB_PASSWORD")).toBe("(secret)");
  expect(maskPasswords("/etc/db/password", "DB_PASSWORD")).toBe("/etc/db/password");
});
