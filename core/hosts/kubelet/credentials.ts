/** Who a kubelet is to its API server. One that has only a bootstrap token makes a key, and asks the cluster to certify it (TLS bootstrap). */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { newPrivateKey } from "../../ground/tls/authority.ts";
import { requestPem } from "../../ground/tls/requests.ts";
import type { KubeClient } from "../../kubernetes/client/kube-client.ts";
import { type Access, KubeconfigError, kubeconfigText, readAccess } from "../../kubernetes/client/kubeconfig.ts";
import { textAt } from "../../kubernetes/server/kube-object.ts";
import { KUBELET_CLIENT } from "../../programs/kubeadm/files/kubelet.ts";
import { StartProblem } from "../control-plane/flags.ts";
import type { FileTree } from "../files/host-tree.ts";
import type { KubeletSettings } from "./settings.ts";

const REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";

function keep(tree: FileTree, { cert = "", key = "" }: Pick<Access, "cert" | "key">): void {
  mkdirSync(dirname(tree.real(KUBELET_CLIENT)), { recursive: true });
  writeFileSync(tree.real(KUBELET_CLIENT), cert + key, { mode: 0o600 });
}

/** @returns `isBootstrap` where it is still to ask for its certificate @throws StartProblem */
export function credentialsOf(
  { kubeconfig, bootstrapKubeconfig }: KubeletSettings,
  tree: FileTree,
): { readonly access: Access; readonly isBootstrap: boolean } {
  const isBootstrap = bootstrapKubeconfig !== "" && !existsSync(tree.real(kubeconfig));
  try {
    const access = readAccess(isBootstrap ? bootstrapKubeconfig : kubeconfig, (path) => readFileSync(tree.real(path), "utf8"));
    if (access.cert !== undefined && !existsSync(tree.real(KUBELET_CLIENT))) keep(tree, access);
    return { access, isBootstrap };
  } catch (error) {
    if (!(error instanceof KubeconfigError)) throw error;
    throw new StartProblem(`failed to run Kubelet: ${isBootstrap ? "unable to load bootstrap kubeconfig" : "invalid kubeconfig"}: ${error.message}`, {
      cause: error,
    });
  }
}

export class Bootstrap {
  private readonly own = newPrivateKey();
  private request: string | undefined;

  constructor(
    private readonly client: KubeClient,
    private readonly node: string,
  ) {}

  /** Asks, or looks whether it has been answered. @returns undefined where nobody has signed yet @throws ApiError */
  async step(tree: FileTree, kubeconfig: string): Promise<Access | undefined> {
    const { client, own } = this;
    const request = Buffer.from(requestPem({ name: `system:node:${this.node}`, organizations: ["system:nodes"] }, own)).toString("base64");
    const spec = { request, signerName: "kubernetes.io/kube-apiserver-client-kubelet", usages: ["digital signature", "client auth"] };
    const body = { apiVersion: "certificates.k8s.io/v1", kind: "CertificateSigningRequest", metadata: { generateName: "csr-" }, spec };
    const found = this.request === undefined ? await client.call("POST", REQUESTS, { body }) : await client.find("GET", `${REQUESTS}/${this.request}`);
    this.request = found?.metadata.name;
    const cert = Buffer.from(textAt(found, "status.certificate"), "base64").toString();
    if (cert === "") return undefined;
    const { token: _, ...cluster } = client.access;
    keep(tree, { cert, key: own.pem });
    writeFileSync(tree.real(kubeconfig), kubeconfigText("default-cluster", "default-auth", cluster, KUBELET_CLIENT), { mode: 0o600 });
    return { ...cluster, cert, key: own.pem };
  }
}
