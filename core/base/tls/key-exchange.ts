/**
 * The key exchange groups of Go's crypto/tls, in its order. Node would take them from the system's OpenSSL
 * configuration, which etcd does not read. Where that prefers P-384, the key exchange is most of a handshake's CPU time.
 */
import { getFips } from "node:crypto";

/** The `ecdhCurve` option of node:tls. */
export function keyExchangeGroups(): string {
  // A FIPS provider may have no X25519.
  if (getFips()) return "auto";
  const [major = 0, minor = 0] = process.versions.openssl.split(".").map(Number);
  const hasMlKem = major > 3 || (major === 3 && minor >= 5);
  // A star sends a key share for the group, which saves a round trip to a server without ML-KEM.
  return `${hasMlKem ? "*X25519MLKEM768:*X25519" : "X25519"}:P-256:P-384:P-521`;
}
