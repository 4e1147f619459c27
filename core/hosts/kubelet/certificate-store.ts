/** The files in /var/lib/kubelet/pki in which a kubelet stores a certificate together with its key. */
import { createPrivateKey } from "node:crypto";
import { dirname } from "node:path";
import { statAt } from "../../base/platform/node/path-conflicts.ts";
import { certificatesIn } from "../../base/tls/chain-problem.ts";
import type { FileTree } from "../files/host-tree.ts";
import type { KeyPair } from "./certificate-request.ts";
import { mkdirSync, readFileSync, writeFileSync } from "../../base/platform/confinement/fs.ts";

/**
 * @param now the host's wall clock
 * @returns the expiry time of the first expired certificate in the text, or undefined if none has expired
 */
export function expiredAt(pem: string, now: number): Date | undefined {
  return certificatesIn(pem)
    .map(({ validTo }) => new Date(validTo))
    .find((end) => now > end.getTime());
}

/** @returns undefined if the file is missing, lacks a certificate or its key, or the certificate has expired */
export function loadPair(tree: FileTree, file: string, now: number): KeyPair | undefined {
  if (statAt(tree, file)?.isFile() !== true) return undefined;
  const pem = readFileSync(tree.real(file), "utf8");
  try {
    if (certificatesIn(pem)[0]?.checkPrivateKey(createPrivateKey(pem)) !== true) return undefined;
  } catch {
    // it has no key
    return undefined;
  }
  return expiredAt(pem, now) === undefined ? { cert: pem, key: pem } : undefined;
}

export function storePair(tree: FileTree, file: string, { cert, key }: KeyPair): void {
  mkdirSync(dirname(tree.real(file)), { recursive: true });
  writeFileSync(tree.real(file), cert + key, { mode: 0o600 });
}
