/**
 * Bitnami's Helm chart. The image's entry point manages the membership: see `etcd_initialize` in bitnami/containers,
 * bitnami/etcd/3.6/debian-12/rootfs/opt/bitnami/scripts/libetcd.sh, and bitnami/charts, bitnami/etcd/templates.
 */
import { quote } from "../../../base/text/shell-quote.ts";
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import { argument } from "../../findings/index.ts";
import { allNodes, copyAll, copyingFirst, type Source } from "../copies.ts";
import { ownClient, removeMember } from "../etcdctl.ts";
import { refuseUnless } from "../guards.ts";
import type { Procedures } from "../procedures.ts";
import type { MemberFacts, Situation } from "../situation.ts";
import { chain, diagnosed, hostOf, sentences, step, voters } from "../steps.ts";
import { asStep } from "../vendor-step.ts";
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

const otherPod = ({ others }: Situation): string => podOf(voters(others)[0] ?? {}).pod ?? "OTHER_POD";

const client = ownClient((situation, target) => {
  const pod = target === "self" ? (podOf(situation).pod ?? "POD") : otherPod(situation);
  return {
    program: `${podOf(situation).kubectl} exec ${argument(pod)} -- etcdctl`,
    note: `${pod === "OTHER_POD" ? "OTHER_POD is another pod of the StatefulSet that runs. " : ""}With authentication or TLS, add the flags that the chart's notes list.`,
  };
});

/** The chart sets ETCD_DATA_DIR to this path. */
function sourceOf(situation: Situation): Source {
  const { kubectl } = podOf(situation);
  return {
    noun: "pod",
    note: "For a pod that does not run, take a snapshot of its volume.",
    nodeOf: (member) => podOf(member).pod,
    files: (pod, to) => `${kubectl} cp ${pod}:/bitnami/etcd/data ${to} && [ -d ${to}/member ]`,
    snapshot: (pod, to) =>
      `${kubectl} exec ${pod} -- etcdctl snapshot save /tmp/copy.db &&\n${kubectl} exec ${pod} -- cat /tmp/copy.db > ${to}`,
  };
}

/**
 * If fewer than a majority of the cluster pass its health check, not counting itself, a starting pod deletes its data directory
 * and restores the newest scheduled snapshot. It leaves a marker that makes the other pods do the same. See
 * `is_healthy_etcd_cluster` and `etcd_initialize` in libetcd.sh.
 */
const NO_RESTART = step(
  "Do not restart a pod, remove a member or change the chart's values while disasterRecovery.enabled is true and any other member is unhealthy: a pod that starts would delete its data, and restore an old snapshot. Do not turn that value off to be safe, because that restarts the pods too.",
);

/**
 * With an empty volume, the entry point joins only if `etcdctl endpoint status --cluster` succeeds, which needs every listed
 * member (`is_new_etcd_cluster`). So the old member must be removed first. With ETCD_START_FROM_SNAPSHOT, the empty volume gets
 * the initial snapshot. A removed member deletes its own files and joins again when its pod restarts (`is_node_still_a_member`).
 */
function replace(situation: Situation, isListed: boolean): FixStep[] {
  const { pod = "POD", kubectl } = podOf(situation);
  const { program } = client(situation, "others");
  const fromSnapshot = `${kubectl} exec ${otherPod(situation)} -- printenv ETCD_START_FROM_SNAPSHOT`;
  return [
    NO_RESTART,
    ...(isListed ? removeMember(client, situation) : []),
    // The entry point's health check fails while an alarm is active.
    ...(situation.hasAlarm ? [step("Disarm the alarm, or the pod cannot join.", `${program} alarm disarm`)] : []),
    step(
      sentences(
        `Unless ${pod} has joined again by itself, delete its volume claim and the pod. All other members must be up.`,
        "If the chart has the value initialClusterState, it must be `existing`. If the new pod stays Pending, delete it again.",
      ),
      chain(
        refuseUnless(`[ "$(${fromSnapshot})" = no ]`, "startFromSnapshot.enabled must be false."),
        `members=$(${program} member list)`,
        refuseUnless(`! grep -F ${quote(`//${pod}.`)} <<< "$members"`, "The pod is still a member."),
        `${program} endpoint health --cluster`,
        `${kubectl} delete pvc ${quote(`data-${pod}`)} --wait=false`,
        `${kubectl} delete pod ${argument(pod)}`,
      ),
    ),
    step(`Check that the new pod becomes ready. See ${PAGE}`, `${kubectl} get pod ${argument(pod)}`),
  ];
}

const LINKED = linked("Bitnami's chart", { recovery: PAGE, members: PAGE }, client);

const PROCEDURES: Procedures = {
  ...LINKED,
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
  remove: (situation) => [NO_RESTART, ...removeMember(client, situation)],
  replace,
  lostQuorum: (situation) => [NO_RESTART, ...LINKED.lostQuorum(situation)],
  prepareRestore: () => [NO_RESTART],
  changeAddress: (situation) => LINKED.changeAddress(situation).toSpliced(1, 0, NO_RESTART),
  // With expired certificates, no snapshot can be saved, and the health checks fail.
  renewCertificates: (situation) => [
    step(
      "See whether disaster recovery is on.",
      `${podOf(situation).kubectl} exec ${podOf(situation).pod ?? "POD"} -- printenv ETCD_DISASTER_RECOVERY`,
    ),
    asStep(copyAll(sourceOf(situation), allNodes(sourceOf(situation), situation))),
    step(
      "Issue each certificate again from the same CA, with the same names. Update the Secret that auth.client.existingSecret or auth.peer.existingSecret names.",
    ),
    NO_RESTART,
    step(
      "Only if disaster recovery is off, or all other members pass `etcdctl endpoint health`, restart one pod at a time.",
    ),
  ],
};

export const BITNAMI = copyingFirst(PROCEDURES, sourceOf);
