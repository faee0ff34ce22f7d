// The expected subjects are what `X500Principal.getName` returns in Java 17.
import { expect, test } from "vitest";
import { javaSubject } from "../../../../src/support/subject.ts";

test.each([
  ["DC=com\nC=DE\nO=Müller\\, Inc.\nCN=a", "CN=a,O=Müller\\, Inc.,C=DE,DC=com"],
  ["L=y z\nOU=a\\;b\nCN=a\\+b", "CN=a\\+b,OU=a\\;b,L=y z"],
])("%j has the same escapes in Java", (subject, expected) => {
  expect(javaSubject(subject)).toBe(expected);
});

test.each(["emailAddress=a@b.test\nCN=a", "O=a=b\nCN=a", "OU=b + CN=a", undefined])("%j is unknown", (subject) => {
  expect(javaSubject(subject)).toBeUndefined();
});
