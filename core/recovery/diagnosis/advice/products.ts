/** The steps for products that are no platform. An unknown platform gets kubeadm's commands, which they do not have. */
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import { argument } from "../../findings/index.ts";
import { examineStep, step } from "../../procedures/index.ts";
import type { Product } from "../logs/platform.ts";
import type { Advice } from "./common.ts";

const OF_OTHER_PLATFORMS =
  /kubeadm|kubelet$|\/etc\/kubernetes\/|\/etc\/containerd\/|(?:journalctl -u|systemctl \w+) etcd/;

/** @param unit the unit of systemd that failed */
export function productStep(product: Product, unit?: string): FixStep {
  switch (product) {
    // `microk8s inspect` prints this command for a service that is down.
    case "microk8s":
      return step(
        "MicroK8s is not supported, so follow its documentation. This prints the last lines of its log.",
        `sudo journalctl -u ${argument(unit ?? "snap.microk8s.*")} -n 200`,
      );
    case "dqlite":
      return step(
        "dqlite is not supported, and the procedures for etcd do not apply to it. Keep a copy of its directory, and follow the documentation of the product that runs it.",
      );
    // openshift/openshift-ansible, roles/openshift_control_plane/files/scripts/docker/master-logs
    case "openshift-3":
      return step(
        "This comes from OpenShift 3, for which we have no procedures. On a master of 3.10 or 3.11, save the logs of etcd and the API server as root. Then run `quorum-lab diagnose` on both files.",
        "/usr/local/bin/master-logs etcd etcd > etcd.log 2>&1\n/usr/local/bin/master-logs api api > api-server.log 2>&1",
      );
    case "k3s-or-rke2":
      return examineStep(undefined, "a server of K3s or RKE2");
  }
}

/** A part of a procedure is not safe to follow, so a fix with a command of another platform is replaced as a whole. */
export function adviceOnProduct(advice: Advice, product: Product | undefined): Advice {
  if (product === undefined || product === "openshift-3") return advice;
  const fits =
    product === "k3s-or-rke2" &&
    !advice.fix.some(({ text, command }) => OF_OTHER_PLATFORMS.test(text) || OF_OTHER_PLATFORMS.test(command));
  const avoid = advice.avoid.filter((text) => !OF_OTHER_PLATFORMS.test(text));
  return { ...advice, avoid, fix: fits ? advice.fix : [productStep(product)] };
}
