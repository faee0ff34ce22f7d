import { sign, verify } from "node:crypto";
import { expect, test } from "vitest";
import { createKey } from "../../../src/operations/certs/x509.ts";

test.each([2048, 3072])("keys of %i bits share primes, but are valid and distinct", async (modulusLength) => {
  const keys = await Promise.all(Array.from({ length: 6 }, () => createKey(modulusLength)));
  const message = Buffer.from("message");
  for (const key of keys) {
    expect(key.asymmetricKeyDetails).toEqual({ modulusLength, publicExponent: 65537n });
    const signature = sign("sha256", message, key);
    expect(keys.map((each) => verify("sha256", message, each, signature))).toEqual(keys.map((each) => each === key));
  }
  expect(new Set(keys.map((key) => key.export({ format: "jwk" }).p)).size).toBeLessThan(keys.length);
});
