// Speeds up RSA key generation in the test process. Nearly all of its time goes into finding primes, so keys share them:
// 25 primes yield 300 valid, distinct and insecure keys. Child processes, such as the built CLI, generate ordinary keys.
import crypto, { type KeyObject } from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import { promisify } from "node:util";

const exponent = 65537n;

function inverse(value: bigint, modulus: bigint): bigint {
  let [remainder, nextRemainder, factor, nextFactor] = [modulus, value, 0n, 1n];
  while (nextRemainder !== 0n) {
    const quotient = remainder / nextRemainder;
    [remainder, nextRemainder] = [nextRemainder, remainder - quotient * nextRemainder];
    [factor, nextFactor] = [nextFactor, factor - quotient * nextFactor];
  }
  return (factor + modulus) % modulus;
}

function base64Url(value: bigint): string {
  const hex = value.toString(16);
  return Buffer.from(hex.length % 2 === 0 ? hex : `0${hex}`, "hex").toString("base64url");
}

/** The names of the numbers are those of RFC 7518. */
function keyOf(p: bigint, q: bigint): KeyObject {
  const d = inverse(exponent, (p - 1n) * (q - 1n));
  const numbers = { n: p * q, e: exponent, d, p, q, dp: d % (p - 1n), dq: d % (q - 1n), qi: inverse(q, p) };
  const encoded = Object.fromEntries(Object.entries(numbers).map(([name, value]) => [name, base64Url(value)]));
  return crypto.createPrivateKey({ format: "jwk", key: { kty: "RSA", ...encoded } });
}

function* keysOf(modulusLength: number): Generator<KeyObject, never> {
  const primes: bigint[] = [];
  for (;;) {
    // OpenSSL sets the two highest bits, so each product has the full length.
    const prime = crypto.generatePrimeSync(modulusLength / 2, { bigint: true });
    if (prime % exponent === 1n) continue;
    for (const other of primes) yield keyOf(prime, other);
    primes.push(prime);
  }
}

const keysByOptions = new Map(
  [2048, 3072].map((bits) => [JSON.stringify(["rsa", { modulusLength: bits }]), keysOf(bits)]),
);
const generate = promisify(crypto.generateKeyPair);

crypto.generateKeyPair = Object.assign(crypto.generateKeyPair.bind(crypto), {
  [promisify.custom](...options: Parameters<typeof generate>) {
    const privateKey = keysByOptions.get(JSON.stringify(options))?.next().value;
    if (privateKey === undefined) return generate(...options);
    return Promise.resolve({ privateKey, publicKey: crypto.createPublicKey(privateKey) });
  },
});
syncBuiltinESMExports();
