/**
 * Bitnami's Helm chart. The image's entry point manages the membership: see `etcd_initialize` in bitnami/containers,
 * bitnami/etcd/3.6/debian-12/rootfs/opt/bitnami/scripts/libetcd.sh, and bitnami/charts, bitnami/etcd/templates.
 */
import { quote } from "../../../base/text/shell-quote.ts";
import { argument } from "../../findings/index.ts";
import { ownClient, removeMember } from "../etcdctl.ts";
import type { Procedures } from "../procedures.ts";
import type { MemberFacts } from "../situation.ts";
import { chain, diagnosed, hostOf, step, voters } from "../steps.ts";
import { linked } from "./linked.ts";

const PAGE = "https://github.com/bitnami/charts/tree/main/bitnami/etcd";

/** A member's host is POD.SERVICE.NAMESPACE.svc.DOMAIN. */
function podAt(host = ""): { pod?: string | undefined; kubectl: string } {
  const [, pod, namespace = "NAMESPACE"] = /^(\w[\w-]*)\.[\w-]+\.(\w[\w-]*)\.svc\b/.exec(host) ?? [];
  return { pod, kubectl: `kubectl -n ${namespace}` };
}

function podOf({ name = "", peerUrls }: MemberFacts): ReturnType<typeof podAt> {
  const { pod, kubectl } = podAt(hostOf(peerUrls?.[0] ?? ""));
  return { pod: pod ?? /^\w[\w-]*-\d+$/.exec(name)?.[0], kubectl };
}

const client = ownClient((situation, target) => {
  const pod =
    target === "self" ? (podOf(situation).pod ?? "POD") : (podOf(voters(situation.others)[0] ?? {}).pod ?? "OTHER_POD");
  return {
    program: `${podOf(situation).kubectl} exec ${argument(pod)} -- etcdctl`,
    note: `${pod === "OTHER_POD" ? "OTHER_POD is another pod of the StatefulSet that runs. " : ""}With authentication or TLS, add the flags that the chart's notes list.`,
  };
});

export const BITNAMI: Procedures = {
  ...linked("Bitnami's chart", { recovery: PAGE, members: PAGE }, client),
  hasShell: false,
  // Files are read from a copy of the volume.
  dataDirectory: () => undefined,
  log(host) {
    const { pod = "POD", kubectl } = podAt(host);
    return step(
      "Diagnose the log of etcd's pod, and that of its previous run.",
      diagnosed(`{ ${kubectl} logs --previous ${pod}; ${kubectl} logs ${pod}; }`),
    );
  },
  remove: (situation) => removeMember(client, situation),
  // With an empty volume, the entry point removes the old member and adds the new one.
  replace(situation) {
    const { pod = "POD", kubectl } = podOf(situation);
    return [
      step("If your version of the chart has the value initialClusterState, make sure that it is `existing`."),
      step(
        `Delete the volume claim and the pod of ${pod}. That can delete its files, so take a snapshot of the volume first if you may need them. If the new pod stays Pending, delete it again.`,
        chain(`${kubectl} delete pvc ${quote(`data-${pod}`)} --wait=false`, `${kubectl} delete pod ${argument(pod)}`),
      ),
      step(
        `The new pod replaces the old member by itself. Check that it becomes ready. See ${PAGE}`,
        `${kubectl} get pod ${argument(pod)}`,
      ),
    ];
  },
  renewCertificates: () => [
    step(
      "Issue each certificate again from the same CA, with the same names. Update the Secret that auth.client.existingSecret or auth.peer.existingSecret names, and restart one pod at a time.",
    ),
  ],
};
