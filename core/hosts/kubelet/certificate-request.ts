/**
 * A kubelet's CertificateSigningRequest: it creates a key, requests a certificate for it, and waits until the request
 * is approved and signed.
 */
import type { Clock } from "../../base/platform/clock.ts";
import { newPrivateKey } from "../../base/tls/certificate-authority.ts";
import { requestPem } from "../../base/tls/requests.ts";
import type { KubeClient } from "../../kubernetes/client/kube-client.ts";
import type { KubeObject } from "../../kubernetes/schema/index.ts";
import { ApiError } from "../../kubernetes/server/api-error.ts";
import { conditionOf } from "../../kubernetes/server/objects/conditions.ts";
import { textAt } from "../../kubernetes/server/objects/kube-object.ts";
import type { Klog } from "./klog.ts";

/** PEM */
export interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

export interface CertificateRequestOptions {
  readonly client: KubeClient;
  readonly node: string;
  /** the names and addresses of a serving certificate; absent: a client certificate */
  readonly hosts?: readonly string[];
  readonly clock: Clock;
  readonly log: Klog;
  /** the kubelet has exited */
  readonly isStopped: () => boolean;
}

const REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
const RETRY_MS = 300;
/** The delay before a denied request is replaced by a new one. */
const DENIED_MS = 10_000;

/** @returns undefined if the kubelet exits first */
export async function requestCertificate({
  client,
  node,
  hosts,
  clock,
  log,
  isStopped,
}: CertificateRequestOptions): Promise<KeyPair | undefined> {
  const own = newPrivateKey();
  const spec = {
    request: Buffer.from(
      requestPem({ name: `system:node:${node}`, organizations: ["system:nodes"] }, own, hosts),
    ).toString("base64"),
    signerName: hosts === undefined ? "kubernetes.io/kube-apiserver-client-kubelet" : "kubernetes.io/kubelet-serving",
    usages: ["digital signature", hosts === undefined ? "client auth" : "server auth"],
  };
  const body = {
    apiVersion: "certificates.k8s.io/v1",
    kind: "CertificateSigningRequest",
    metadata: { generateName: "csr-" },
    spec,
  };
  let name: string | undefined;
  let logged = "";
  let notBefore = -Infinity;
  for (; !isStopped(); await new Promise<void>((resolve) => clock.after(RETRY_MS, resolve))) {
    if (clock.monotonic() < notBefore) continue;
    try {
      let found =
        name === undefined
          ? await client.call("POST", REQUESTS, { body })
          : await client.find("GET", `${REQUESTS}/${name}`);
      name = found?.metadata.name;
      if (found !== undefined && !isDecided(found)) found = await decision(client, found);
      if (found === undefined || isStopped()) continue;
      const cert = Buffer.from(textAt(found, "status.certificate"), "base64").toString();
      if (cert !== "") return { cert, key: own.pem };
      log.error("certificate_manager.go:579", "Certificate request was not signed", refusalOf(found));
      name = undefined;
      notBefore = clock.monotonic() + DENIED_MS;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      if (error.message !== logged && !isStopped())
        log.error(
          "certificate_manager.go:562",
          "Failed while requesting a signed certificate from the control plane",
          error.message,
        );
      logged = error.message;
    }
  }
  return undefined;
}

/** @returns "" unless the request was denied or has failed */
function refusalOf(request: KubeObject): string {
  const denied = conditionOf(request, "Denied");
  const condition = denied ?? conditionOf(request, "Failed");
  if (condition === undefined) return "";
  return `certificate signing request ${denied === undefined ? "failed" : "is denied"}, reason: ${textAt(condition, "reason")}, message: ${textAt(condition, "message")}`;
}

const isDecided = (request: KubeObject): boolean =>
  textAt(request, "status.certificate") !== "" || refusalOf(request) !== "";

/**
 * Uses a watch, because a serving certificate waits for manual approval.
 * @returns undefined if the watch closes or the request is deleted first
 */
function decision(client: KubeClient, { metadata }: KubeObject): Promise<KubeObject | undefined> {
  return new Promise((resolve) => {
    const stop = client.watch(
      `${REQUESTS}?fieldSelector=metadata.name%3D${metadata.name!}&watch=true&resourceVersion=${metadata.resourceVersion!}`,
      (type, request) => {
        if (type !== "DELETED" && !isDecided(request)) return;
        stop();
        resolve(type === "DELETED" ? undefined : request);
      },
      () => resolve(undefined),
    );
  });
}
