/**
 * The CSR controllers (kubernetes pkg/controller/certificates): they approve kubelet requests that RBAC allows, and
 * sign approved requests.
 */
import type { CertificateAuthority } from "../../base/tls/certificate-authority.ts";
import { subjectOf } from "../../base/tls/requests.ts";
import type { KubeObject } from "../schema/index.ts";
import { requestIn } from "../server/registry/signing-requests.ts";
import { conditionOf, withStatusCondition } from "../server/objects/conditions.ts";
import { at, type JsonMap, listAt, numberAt, textAt } from "../server/objects/kube-object.ts";
import type { Cluster } from "./cluster.ts";

/** --cluster-signing-* */
export interface Signing {
  readonly authority: CertificateAuthority;
  readonly durationMs: number;
}

const NAME = "certificate-controller";
const GROUP = "certificates.k8s.io";
const PLURAL = "certificatesigningrequests";
const KUBELET_CLIENT = "kubernetes.io/kube-apiserver-client-kubelet";
/** The controller manager's signers, and the key usage that each signs for. */
const SIGNERS: Readonly<Record<string, "client" | "server">> = {
  "kubernetes.io/kube-apiserver-client": "client",
  [KUBELET_CLIENT]: "client",
  "kubernetes.io/kubelet-serving": "server",
};
const BACKDATE_MS = 300_000;

const isOpen = (request: KubeObject): boolean => listAt(request, "status.conditions").length === 0;

export async function approveRequests(cluster: Cluster): Promise<void> {
  for (const request of cluster
    .all(PLURAL)
    .filter((one) => isOpen(one) && textAt(one, "spec.signerName") === KUBELET_CLIENT)) {
    const { name, organizations } = subjectOf(requestIn(request).subject);
    if (!name.startsWith("system:node:") || organizations.join() !== "system:nodes") continue;
    const user = textAt(request, "spec.username");
    const resourceAttributes = {
      group: GROUP,
      resource: PLURAL,
      subresource: user === name ? "selfnodeclient" : "nodeclient",
      verb: "create",
    };
    const review = {
      apiVersion: "authorization.k8s.io/v1",
      kind: "SubjectAccessReview",
      spec: { user, groups: at(request, "spec.groups"), resourceAttributes },
    };
    if (
      at(await cluster.api.create("authorization.k8s.io", "subjectaccessreviews", review, NAME), "status.allowed") !==
      true
    )
      continue;
    const message = `Auto approving ${user === name ? "self " : ""}kubelet client certificate after SubjectAccessReview.`;
    await cluster.change(GROUP, PLURAL, request, "approval", NAME, (found) =>
      withStatusCondition(found, { type: "Approved", status: "True", reason: "AutoApproved", message }, cluster.now()),
    );
  }
}

export async function signRequests(cluster: Cluster, { authority, durationMs }: Signing, now: number): Promise<void> {
  for (const request of cluster.all(PLURAL)) {
    const use = SIGNERS[textAt(request, "spec.signerName")];
    const has = (type: string): boolean => conditionOf(request, type) !== undefined;
    if (
      use === undefined ||
      !has("Approved") ||
      has("Denied") ||
      has("Failed") ||
      textAt(request, "status.certificate") !== ""
    )
      continue;
    const usages = listAt(request, "spec.usages").map(String);
    const odd = usages.find((one) => ![`${use} auth`, "digital signature", "key encipherment"].includes(one));
    const message =
      odd !== undefined
        ? `invalid usage for ${use} certificate: ${odd}`
        : usages.includes(`${use} auth`)
          ? ""
          : `missing required usage for ${use} certificate: ${use} auth`;
    const span = Math.min(durationMs, numberAt(request, "spec.expirationSeconds", Infinity) * 1000);
    await cluster.change(GROUP, PLURAL, request, "status", NAME, (found) => {
      if (message !== "")
        return withStatusCondition(
          found,
          { type: "Failed", status: "True", reason: "SignerValidationFailure", message },
          cluster.now(),
        );
      const certificate = authority.sign(requestIn(found), use, {
        notBefore: new Date(now - BACKDATE_MS),
        notAfter: new Date(now + span),
      });
      return {
        ...found,
        status: { ...(found["status"] as JsonMap), certificate: Buffer.from(certificate).toString("base64") },
      };
    });
  }
}
