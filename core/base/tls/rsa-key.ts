/**
 * Generates RSA keys quickly. For 2048 bits and more, OpenSSL 3 follows FIPS 186-4, which takes three times as long as
 * finding two primes (420 ms against 130 ms on a slow computer), and a kubeadm lab needs dozens of keys. So OpenSSL
 * only finds the primes, and the rest follows RFC 8017, 3.2.
 */
import { createPrivateKey, generateKeyPair, generatePrime, generatePrimeSync, type KeyObject } from "node:crypto";
import { promisify } from "node:util";

const E = 65_537n;
const SLOW_FROM_BITS = 2048;

/** Runs in the background, because a large key takes seconds. @throws if OpenSSL rejects the size */
export async function rsaKey(bits: number): Promise<KeyObject> {
  if (!(bits >= SLOW_FROM_BITS && bits % 2 === 0))
    return (await promisify(generateKeyPair)("rsa", { modulusLength: bits })).privateKey;
  const [p, q] = await Promise.all([factor(bits / 2), factor(bits / 2)]);
  return keyOf(p, q);
}

/** A 2048-bit key. It blocks for about a tenth of a second. */
export function rsaKeySync(): KeyObject {
  const bits = SLOW_FROM_BITS / 2;
  const factors: bigint[] = [];
  while (factors.length < 2) {
    const prime = generatePrimeSync(bits, { bigint: true });
    if (isFactor(prime, bits)) factors.push(prime);
  }
  return keyOf(factors[0]!, factors[1]!);
}

function keyOf(p: bigint, q: bigint): KeyObject {
  const d = inverse(E, (p - 1n) * (q - 1n));
  const numbers = { n: p * q, e: E, d, p, q, dp: d % (p - 1n), dq: d % (q - 1n), qi: inverse(q, p) };
  const key = Object.fromEntries(Object.entries(numbers).map(([name, value]) => [name, base64url(value)]));
  return createPrivateKey({ format: "jwk", key: { kty: "RSA", ...key } });
}

/** A factor has its two highest bits set, so that the product of two has the full bit length. */
const isFactor = (prime: bigint, bits: number): boolean => prime % E !== 1n && prime >> BigInt(bits - 2) === 3n;

async function factor(bits: number): Promise<bigint> {
  for (;;) {
    const prime = await new Promise<bigint>((resolve, reject) =>
      generatePrime(bits, { bigint: true }, (error, found) => (error ? reject(error) : resolve(found))),
    );
    if (isFactor(prime, bits)) return prime;
  }
}

/** The modular inverse, by the extended Euclidean algorithm. */
function inverse(value: bigint, modulus: bigint): bigint {
  let [rest, nextRest, times, nextTimes] = [modulus, value % modulus, 0n, 1n];
  while (nextRest !== 0n)
    [rest, nextRest, times, nextTimes] = [nextRest, rest % nextRest, nextTimes, times - (rest / nextRest) * nextTimes];
  return times < 0n ? times + modulus : times;
}

function base64url(value: bigint): string {
  const hex = value.toString(16);
  return Buffer.from(hex.length % 2 === 0 ? hex : `0${hex}`, "hex").toString("base64url");
}
