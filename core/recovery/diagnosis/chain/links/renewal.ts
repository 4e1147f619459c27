/** How a certificate of the control plane is issued again. */
import type { FixStep } from "../../../../contract/diagnosis/report.ts";
import { step } from "../../../procedures/index.ts";
import { newKubeletCertificate } from "../../advice/control-plane.ts";
import type { ExaminedHost } from "../model/examined-host.ts";
import type { Use } from "./credentials.ts";
import { asideOf, restartOf } from "./fixes.ts";

const RENEWABLE =
  /^\/etc\/kubernetes\/(?:pki\/((?:etcd\/)?(?!ca|front-proxy-ca)[a-z-]+)\.crt|((?:admin|scheduler|controller-manager)\.conf))$/;

/** The steps that give a certificate a new key and new dates, from the CA on this host. */
export function renewal(host: ExaminedHost, { file, owner }: Pick<Use, "file" | "owner">): FixStep[] {
  const [, certificate, kubeconfig] = RENEWABLE.exec(file) ?? [];
  const name = certificate?.replace("/", "-") ?? kubeconfig;
  if (owner?.name === "kubelet" && host.isKubeadm) return newKubeletCertificate(host.platform);
  if (file === "/root/.kube/config")
    return [
      step(
        "Replace it with the cluster's own kubeconfig.",
        `mv ${file} ${asideOf("kubeconfig")} && install -m 600 /etc/kubernetes/admin.conf ${file}`,
      ),
    ];
  if (name === undefined || !host.isKubeadm)
    return [step(`Keep a copy of ${file}, and issue it again from its CA.`), ...restartOf(owner)];
  return [
    step(
      "Copy the present files, and renew the certificate. Then check the other control-plane hosts.",
      `cp -a /etc/kubernetes ${asideOf("kubernetes")} && kubeadm certs renew ${name}`,
    ),
    ...restartOf(owner),
  ];
}
