/** The certificates and public keys among the observations. No private key is ever there. */
import { createPublicKey, type KeyObject, type X509Certificate } from "node:crypto";
import { certificatesIn } from "../../../../base/tls/chain-problem.ts";
import type { HostFacts } from "./host-facts.ts";
import type { Kubeconfig } from "./kubeconfig.ts";

/** Larger files are not read. */
const PEM_BYTES_MAX = 63 * 1024;

/** @returns undefined if the file is missing, or was not read */
export function certificatesAt(facts: HostFacts, path: string | undefined): X509Certificate[] | undefined {
  const isRead = path !== undefined && facts.has(path) && facts.paths.get(path)!.bytes < PEM_BYTES_MAX;
  return isRead ? certificatesIn(facts.seen.text("pem", path)) : undefined;
}

/** @param key such as "client-certificate", which names a file or has embedded data */
export function certificatesOf(facts: HostFacts, kubeconfig: Kubeconfig, key: string): X509Certificate[] | undefined {
  const embedded = kubeconfig.embedded(key);
  return embedded === undefined ? certificatesAt(facts, kubeconfig.pathOf(key)) : certificatesIn(embedded);
}

/** Those in the file, or that of the private key in it. */
export function publicKeysAt(facts: HostFacts, path: string): KeyObject[] {
  const text = facts.seen.text("public-key", path) || facts.seen.text("pem", path);
  return (text.match(/-----BEGIN [A-Z ]+-----[^-]*-----END [A-Z ]+-----/g) ?? []).flatMap((block) => {
    try {
      return createPublicKey(block);
    } catch {
      return [];
    }
  });
}
