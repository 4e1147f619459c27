/** Whether the etcd of a kubeadm cluster has lost its data. It is then healthy by its own account, and every client fails. */
import type { Evidence } from "../../../../contract/diagnosis/report.ts";
import { textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { jsonOf, webAnswer, works } from "../model/answers.ts";
import type { ExaminedHost } from "../model/examined-host.ts";
import { Kubeconfig } from "../model/kubeconfig.ts";

/** @returns undefined if they could not be counted */
export function kubeadmObjects({ facts }: ExaminedHost): number | undefined {
  const counted = jsonOf(facts.seen.all("kubeadm-objects").map(webAnswer).find(works));
  return textAt(counted, "header.revision") === "" ? undefined : Number(textAt(counted, "count"));
}

/** @returns undefined unless etcd is empty, beside a sign of earlier data */
export function evidenceOfLoss(host: ExaminedHost): Evidence[] | undefined {
  const { facts } = host;
  // kubeadm gives the kubelet this file only after it has stored its objects.
  const certificate = Kubeconfig.at(facts, host.get("kubelet")?.pathOf("kubeconfig"))?.pathOf("client-certificate");
  const isOfKubeadm = host.isKubeadm && host.get("kube-apiserver")?.flags.has("etcd-prefix") === false;
  if (!isOfKubeadm || kubeadmObjects(host) !== 0 || certificate === undefined || !facts.has(certificate))
    return undefined;
  return [
    { file: "etcd", text: "It has none of the ClusterRoleBindings that kubeadm creates." },
    facts.about(certificate, "The cluster issued this certificate, so it had data."),
  ];
}
