/**
 * Detects values that are never recorded, because recordings are shared: Kubernetes Secrets as the API server stores
 * them, and private keys. Only their size is recorded. Other secrets cannot be detected.
 */

/** k8s, 0, then runtime.Unknown with TypeMeta{apiVersion: v1, kind: Secret} (apimachinery's protobuf serializer) */
const STORED_SECRET = Buffer.from("k8s\0\n\x0c\n\x02v1\x12\x06Secret", "latin1");
const PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----/;
const JSON_SECRET = /"kind"\s*:\s*"Secret"/;

export function holdsSecret(value: Buffer): boolean {
  if (value.subarray(0, STORED_SECRET.length).equals(STORED_SECRET)) return true;
  const text = value.toString("latin1");
  return PRIVATE_KEY.test(text) || JSON_SECRET.test(text);
}
