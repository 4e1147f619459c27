/** Tour: start a kubeadm control plane, find a Deployment among etcd's keys, and trace a kubectl command. */
import { base64OfText } from "../../derive/bytes.ts";
import { kubernetesTourText as t } from "../../text/welcome.ts";
import { kubernetes } from "../../views/kubernetes/store.svelte.ts";
import type { Tour } from "../tour.ts";
import { countBelow, versionOf } from "./observed.ts";

/** kubeadm writes it after it has given admin.conf its permissions. Until then, kubectl gets "forbidden". */
const KUBEADM_CONFIG = "/registry/configmaps/kube-system/kubeadm-config";
const DEPLOYMENT = "/registry/deployments/default/web";

function showDeployment(): void {
  kubernetes.open("deployments", "");
  kubernetes.show(base64OfText(DEPLOYMENT));
}

export const kubernetesTour: Tour = {
  shape: { voters: 1, flavour: "kubeadm" },
  keptAs: "Kubernetes",
  steps: () => [
    {
      ...t.plane,
      view: "kubernetes",
      at: ["kubernetes-strip"],
      until: async () => (await countBelow("/registry/pods/kube-system/")) > 0 && (await versionOf(KUBEADM_CONFIG)) > 0,
    },
    {
      ...t.create,
      view: "kubernetes",
      at: ["terminal"],
      type: { host: "m1", line: "kubectl create deployment web --image=nginx" },
      until: async () => (await versionOf(DEPLOYMENT)) > 0,
    },
    {
      ...t.scale,
      view: "kubernetes",
      at: ["object-detail"],
      begin: showDeployment,
      type: { host: "m1", line: "kubectl scale deployment web --replicas=3" },
      until: async () => (await countBelow("/registry/pods/default/web-")) > 1,
    },
    { ...t.follow, view: "kubernetes", at: ["journey"], begin: () => (kubernetes.tab = "commands") },
    { ...t.yours, at: ["lab-menu"] },
  ],
};
