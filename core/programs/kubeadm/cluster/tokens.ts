/**
 * Token-based joining: the bootstrap token, its RBAC rules, and the cluster-info ConfigMap with which a node discovers
 * and validates the cluster.
 */
import { createHash, randomInt, X509Certificate } from "node:crypto";
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import { SIGNATURE_KEY, signatureOf, TOKEN_FORM, TOKEN_TYPE } from "../../../kubernetes/client/bootstrap-tokens.ts";
import type { Access } from "../../../kubernetes/client/kubeconfig.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { type JsonMap, listAt, textAt, timeText } from "../../../kubernetes/server/objects/kube-object.ts";
import { parse } from "yaml";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";
import { type BootstrapToken, durationMs, KUBELET_CLIENT_USER, NODE_TOKEN_GROUP } from "../configuration.ts";
import { KubeadmError, type KubeadmHost } from "../host.ts";
import { Api, clusterBinding, groups, objectOf, readers, SYSTEM } from "./api.ts";
import { checkStored } from "./stored-endpoints.ts";

const LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789";
const CSR_ROLE = "system:certificates.k8s.io:certificatesigningrequests";

const drawn = (length: number): string => Array.from({ length }, () => LETTERS[randomInt(LETTERS.length)]!).join("");
export const newToken = (): string => `${drawn(6)}.${drawn(16)}`;

/** @throws KubeadmError */
export function partsOfToken(token: string): readonly [id: string, secret: string] {
  const [, id, secret] = TOKEN_FORM.exec(token) ?? [];
  if (id === undefined)
    throw new KubeadmError(
      `the bootstrap token ${JSON.stringify(token)} was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`,
    );
  return [id, secret!];
}

export function tokenSecret(
  token: string,
  {
    ttl = "24h",
    description,
    usages = ["signing", "authentication"],
    groups: extra = [NODE_TOKEN_GROUP],
  }: BootstrapToken,
  now: number,
): KubeObject {
  const [id, secret] = partsOfToken(token);
  const values = {
    "token-id": id,
    "token-secret": secret,
    ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, "true"])),
    ...(extra.length > 0 && { "auth-extra-groups": extra.join(",") }),
    ...(durationMs(String(ttl)) > 0 && { expiration: timeText(now + durationMs(ttl)) }),
    ...(description !== undefined && description !== "" && { description }),
  };
  const data = Object.fromEntries(
    Object.entries(values).map(([name, value]) => [name, Buffer.from(value).toString("base64")]),
  );
  return objectOf("Secret", SYSTEM, `bootstrap-token-${id}`, { type: TOKEN_TYPE, data });
}

export async function allowJoining(machine: KubeadmHost, api: Api): Promise<void> {
  const joiners = groups(NODE_TOKEN_GROUP);
  const steps: (readonly [string, ...KubeObject[]])[] = [
    [
      "Node Bootstrap tokens to get nodes",
      objectOf("ClusterRole", "", "kubeadm:get-nodes", {
        rules: [{ apiGroups: [""], resources: ["nodes"], verbs: ["get"] }],
      }),
      clusterBinding("kubeadm:get-nodes", "kubeadm:get-nodes", joiners),
    ],
    [
      "Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials",
      clusterBinding("kubeadm:kubelet-bootstrap", "system:node-bootstrapper", joiners),
    ],
    [
      "the csrapprover controller automatically approve CSRs from a Node Bootstrap Token",
      clusterBinding("kubeadm:node-autoapprove-bootstrap", `${CSR_ROLE}:nodeclient`, joiners),
    ],
    [
      "certificate rotation for all node client certificates in the cluster",
      clusterBinding(
        "kubeadm:node-autoapprove-certificate-rotation",
        `${CSR_ROLE}:selfnodeclient`,
        groups("system:nodes"),
      ),
    ],
  ];
  if (hasChange(machine.version, "kubeletApiAdminBinding"))
    steps.push([
      "the API server kubelet client certificate to access the kubelet API",
      clusterBinding("kubeadm:apiserver-kubelet-client", "system:kubelet-api-admin", [
        { kind: "User", name: KUBELET_CLIENT_USER },
      ]),
    ]);
  for (const [words, ...objects] of steps) {
    machine.say(`[bootstrap-token] Configured RBAC rules to allow ${words}`);
    await api.put(...objects);
  }
}

export async function publishCluster(machine: KubeadmHost, api: Api, { server, ca = "" }: Access): Promise<void> {
  const cluster = { "certificate-authority-data": Buffer.from(ca).toString("base64"), server };
  const kubeconfig = yamlText({
    apiVersion: "v1",
    clusters: [{ cluster, name: "" }],
    contexts: null,
    "current-context": "",
    kind: "Config",
    users: null,
  });
  const map = objectOf("ConfigMap", "kube-public", "cluster-info", { data: { kubeconfig } });
  machine.say('[bootstrap-token] Creating the "cluster-info" ConfigMap in the "kube-public" namespace');
  await api.put(
    map,
    ...readers("kubeadm:bootstrap-signer-clusterinfo", map, [{ kind: "User", name: "system:anonymous" }]),
  );
}

/** The hash of the CA's public key, for --discovery-token-ca-cert-hash. */
function pinOf(ca: string): string {
  return `sha256:${createHash("sha256")
    .update(new X509Certificate(ca).publicKey.export({ type: "spki", format: "der" }))
    .digest("hex")}`;
}

/** The parts of the `kubeadm join` command. */
export function joinCommandParts({ server, ca = "" }: Access, token: string): readonly [string, string] {
  return [`kubeadm join ${new URL(server).host} --token ${token}`, `--discovery-token-ca-cert-hash ${pinOf(ca)}`];
}

/** The server and CA of a kubeconfig that has no user. */
export function clusterIn(kubeconfig: string): Access {
  const [entry] = listAt(parse(kubeconfig), "clusters");
  return {
    server: textAt(entry, "cluster.server"),
    ca: Buffer.from(textAt(entry, "cluster.certificate-authority-data"), "base64").toString(),
  };
}

/**
 * The first response is untrusted. The signature proves that the server knows the token, the pin that its CA is the
 * expected one, and a second request that it has a certificate from that CA. @param pins if empty, any CA is accepted
 * @throws KubeadmError
 */
export async function discover(
  machine: KubeadmHost,
  endpoint: string,
  token: string,
  pins: readonly string[],
  timeoutMs: number,
): Promise<Access> {
  const [id, secret] = partsOfToken(token);
  const server = `https://${endpoint}`;
  const read = (access: Access): Promise<JsonMap> =>
    Api.with(machine, access, 0, (api) =>
      machine.until(timeoutMs, async () => {
        const map = await api.client
          .call("GET", "/api/v1/namespaces/kube-public/configmaps/cluster-info")
          .catch((error: unknown) => {
            throw new KubeadmError(`failed to request the cluster-info ConfigMap: ${(error as Error).message}`, {
              cause: error,
            });
          });
        if (textAt(map, `data.${SIGNATURE_KEY}${id}`) === "")
          throw new KubeadmError(`could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`);
        return map["data"] as JsonMap;
      }),
    );
  const data = await read({ server });
  const kubeconfig = String(data["kubeconfig"]);
  if (data[SIGNATURE_KEY + id] !== signatureOf(kubeconfig, id, secret))
    throw new KubeadmError(
      "failed to verify JWS signature of received cluster info object, can't trust this API Server",
    );
  const cluster = clusterIn(kubeconfig);
  if (cluster.server !== server) checkStored(machine, [cluster.server]);
  if (pins.length === 0) return cluster;
  if (!pins.some((pin) => pin.toLowerCase() === pinOf(cluster.ca!)))
    throw new KubeadmError(
      `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${pinOf(cluster.ca!)}" are pinned`,
    );
  await read({ ...cluster, server });
  return cluster;
}
