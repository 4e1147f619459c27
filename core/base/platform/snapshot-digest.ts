/** The SHA-256 that `etcdctl snapshot save` appends to a database. */

export const DIGEST_BYTES = 32;
const SECTOR_BYTES = 512;

/** etcd has no other marker than the size. */
export function hasDigest(fileBytes: number): boolean {
  return fileBytes % SECTOR_BYTES === DIGEST_BYTES;
}

/** Whether a database, with or without a digest, can have this size. */
export function isDatabaseSize(fileBytes: number): boolean {
  return fileBytes % SECTOR_BYTES === 0 || hasDigest(fileBytes);
}
