/**
 * The bootstrap token controllers (kubernetes pkg/controller/bootstrap): they sign the cluster-info ConfigMap with each
 * token, and delete expired tokens.
 */
import { secretText, SIGNATURE_KEY, signatureOf, TOKEN_TYPE } from "../client/bootstrap-tokens.ts";
import type { KubeObject } from "../schema/index.ts";
import { type JsonMap, sameJson, textAt } from "../server/objects/kube-object.ts";
import type { Cluster } from "./cluster.ts";

const SIGNER = "bootstrap-signer";
/** The ConfigMap is not cached, so manual edits are found only by checking it periodically. */
const LOOK_MS = 30_000;
/** kubeadm creates the ConfigMap right after the first token. */
const MISSING_MS = 500;

const tokensOf = (cluster: Cluster): KubeObject[] =>
  cluster.all("secrets").filter(({ metadata, type }) => metadata.namespace === "kube-system" && type === TOKEN_TYPE);
const isOver = (token: KubeObject, now: number): boolean => Date.parse(secretText(token, "expiration")) <= now;

export async function cleanTokens(cluster: Cluster, hostTime: number): Promise<void> {
  for (const token of tokensOf(cluster))
    if (isOver(token, hostTime)) await cluster.remove("", "secrets", token, "token-cleaner");
}

export class ClusterInfoSigner {
  private signed = { tokens: "", at: -Infinity };

  constructor(private readonly cluster: Cluster) {}

  /** @returns ms until the next sync */
  async sync(hostTime: number): Promise<number> {
    const { cluster } = this;
    const pairs = tokensOf(cluster)
      .filter((token) => secretText(token, "usage-bootstrap-signing") === "true" && !isOver(token, hostTime))
      .map((token) => [secretText(token, "token-id"), secretText(token, "token-secret")] as const);
    const now = cluster.clock.monotonic();
    if (pairs.join() === this.signed.tokens && (pairs.length === 0 || now - this.signed.at < LOOK_MS)) return LOOK_MS;
    const [info] = await cluster.api.list("", "configmaps", "kube-public", { "metadata.name": "cluster-info" });
    if (info === undefined) return MISSING_MS;
    const dataOf = (map: KubeObject): JsonMap => ({
      ...Object.fromEntries(
        Object.entries((map["data"] ?? {}) as JsonMap).filter(([key]) => !key.startsWith(SIGNATURE_KEY)),
      ),
      ...Object.fromEntries(
        pairs.map(([id, secret]) => [SIGNATURE_KEY + id, signatureOf(textAt(map, "data.kubeconfig"), id, secret)]),
      ),
    });
    if (!sameJson(info["data"], dataOf(info)))
      await cluster.change("", "configmaps", info, "", SIGNER, (found) => ({ ...found, data: dataOf(found) }));
    this.signed = { tokens: pairs.join(), at: now };
    return LOOK_MS;
  }
}
