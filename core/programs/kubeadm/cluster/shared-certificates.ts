/**
 * Transfers the certificates and keys that all control-plane nodes share, in an encrypted Secret that expires after two
 * hours.
 */
import { createCipheriv, createDecipheriv, randomBytes } from "node:crypto";
import { type JsonMap } from "../../../kubernetes/server/objects/kube-object.ts";
import { type ClusterConfiguration, NODE_TOKEN_GROUP } from "../configuration.ts";
import { KubeadmError, type KubeadmHost } from "../host.ts";
import { type Api, groups, objectOf, readers, SYSTEM } from "./api.ts";
import { newToken, tokenSecret } from "./tokens.ts";

const NAME = "kubeadm-certs";
const [NONCE, TAG] = [12, 16];

export const newCertificateKey = (): string => randomBytes(32).toString("hex");

/** File paths, by their keys in the Secret. */
export function sharedFiles({
  certificatesDir,
  etcd: { external },
}: ClusterConfiguration): (readonly [name: string, path: string])[] {
  const own = [
    "ca.crt",
    "ca.key",
    "front-proxy-ca.crt",
    "front-proxy-ca.key",
    "sa.pub",
    "sa.key",
    ...(external === undefined ? ["etcd/ca.crt", "etcd/ca.key"] : []),
  ];
  const outside = {
    "external-etcd-ca.crt": external?.caFile,
    "external-etcd.crt": external?.certFile,
    "external-etcd.key": external?.keyFile,
  };
  return [
    ...own.map((file) => [file.replace("/", "-"), `${certificatesDir}/${file}`] as const),
    ...Object.entries(outside).flatMap(([name, path]) => (path === undefined ? [] : [[name, path] as const])),
  ];
}

export async function uploadCertificates(
  machine: KubeadmHost,
  api: Api,
  cluster: ClusterConfiguration,
  key: string,
): Promise<void> {
  machine.say(`[upload-certs] Storing the certificates in Secret "${NAME}" in the "kube-system" Namespace`);
  const sealed = (path: string): string => {
    const nonce = randomBytes(NONCE);
    const cipher = createCipheriv("aes-256-gcm", Buffer.from(key, "hex"), nonce);
    return Buffer.concat([nonce, cipher.update(machine.read(path)), cipher.final(), cipher.getAuthTag()]).toString(
      "base64",
    );
  };
  // a token without usages, whose expiry deletes the Secret that it owns
  const owner = await api.create(
    tokenSecret(
      newToken(),
      { ttl: "2h", description: "Proxy for managing TTL for the kubeadm-certs secret", usages: [], groups: [] },
      machine.now(),
    ),
  );
  const ownerReferences = [
    {
      apiVersion: "v1",
      kind: "Secret",
      name: owner.metadata.name,
      uid: owner.metadata.uid ?? "",
      controller: true,
      blockOwnerDeletion: true,
    },
  ];
  const data = Object.fromEntries(
    sharedFiles(cluster).map(([name, path]) => [name, machine.has(path) && !machine.isDry ? sealed(path) : ""]),
  );
  const secret = objectOf("Secret", SYSTEM, NAME, { metadata: { ownerReferences }, data });
  await api.put(secret, ...readers("kubeadm:kubeadm-certs", secret, groups(NODE_TOKEN_GROUP)));
}

/** @throws KubeadmError */
export async function downloadCertificates(
  machine: KubeadmHost,
  api: Api,
  cluster: ClusterConfiguration,
  key: string,
): Promise<void> {
  machine.say(`[download-certs] Downloading the certificates in Secret "${NAME}" in the "kube-system" Namespace`);
  const secret = await api.get("Secret", SYSTEM, NAME);
  if (secret === undefined)
    throw new KubeadmError(
      `error downloading the secret: Secret "${NAME}" was not found in the "kube-system" Namespace. This Secret might have expired. Please, run \`kubeadm init phase upload-certs --upload-certs\` on a control plane to generate a new one`,
    );
  const opened = sharedFiles(cluster).flatMap(([name, path]) => {
    const bytes = Buffer.from(String((secret["data"] as JsonMap)[name] ?? ""), "base64");
    if (bytes.length === 0) return [];
    try {
      const cipher = createDecipheriv("aes-256-gcm", Buffer.from(key, "hex"), bytes.subarray(0, NONCE)).setAuthTag(
        bytes.subarray(-TAG),
      );
      return [[path, Buffer.concat([cipher.update(bytes.subarray(NONCE, -TAG)), cipher.final()]).toString()] as const];
    } catch (error) {
      throw new KubeadmError("error decoding secret data with provided key: cipher: message authentication failed", {
        cause: error,
      });
    }
  });
  machine.say(`[download-certs] Saving the certificates to the folder: "${machine.placed(cluster.certificatesDir)}"`);
  for (const [path, text] of opened) machine.write(path, text, path.endsWith(".crt") ? 0o644 : 0o600);
}
