/** Advice for members that do not fit or reach their cluster. See https://etcd.io/docs/v3.5/op-guide/runtime-configuration/. */
import { type Advice, replaceMemberAdvice } from "./damage.ts";
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import {
  onlyIf,
  proceduresFor,
  quorumStep,
  replaceSteps,
  requestStep,
  type Situation,
} from "../../procedures/index.ts";
import {
  type Adviser,
  anotherMember,
  checkFilesAndStart,
  copyFirst,
  harmless,
  likeliest,
  type Observed,
  onHost,
  step,
} from "./common.ts";

const NOT_NEW = "Do not set --initial-cluster-state=new: that can start a second, empty cluster.";

/** What the error of a connection says about the peer. */
const CONNECTION_ERRORS: readonly (readonly [RegExp, string])[] = [
  [
    /connection refused/,
    "A refused connection usually means that etcd is not running there, or listens on another address.",
  ],
  [
    /timeout|timed out|no route|unreachable/,
    "A timeout or a missing route means that the host is down or has a new address, or that a firewall blocks the peer port.",
  ],
  [/no such host|lookup /, "A peer's name does not resolve: check DNS."],
  [
    /proxy|Forbidden|Service Unavailable|Gateway|invalid character/,
    "A proxy appears to answer: add the peers to NO_PROXY.",
  ],
];

function reachPeers({ errors }: Observed): FixStep {
  const hints = CONNECTION_ERRORS.filter(([pattern]) => pattern.test(errors)).map(([, hint]) => hint);
  return step(
    [
      "Start the other members, and make their peer URLs reachable from this host.",
      ...hints,
      "If one does not start, diagnose its log.",
    ].join(" "),
  );
}

/** Makes a removal depend on what the member list shows. */
function removeIf(condition: string, situation: Situation): FixStep[] {
  return proceduresFor(situation)
    .remove(situation)
    .map(({ text, command }) => step(`Only if ${condition}: ${text}`, command));
}

/** etcd logs this only when it has no WAL. The cluster that it asked may be what is left after a total loss. */
function notAddedAdvice({ situation }: Observed): Advice {
  const { text, command } = quorumStep(situation, "the cluster's data");
  // The ID in its log was computed from its flags.
  const unlisted = { ...situation, id: undefined };
  return {
    dataAtRisk: "unknown",
    risk: "This member has no data. The cluster that it tries to join may have lost its data too.",
    avoid: ["Do not join a cluster of one before you know that it has the data: it may have restarted empty.", NOT_NEW],
    fix: [
      step(
        `${text} Otherwise stop here, and diagnose the files of all members. If none has the data, you need a backup.`,
        command,
      ),
      step('If this member is listed as "unstarted", it has been added already: skip the step that adds it.'),
      ...removeIf('this member is listed as "started", or for a member that no longer exists', unlisted),
      ...replaceSteps(unlisted, false),
    ],
    drill: "member-does-not-start",
  };
}

function newAddress({ situation, errors }: Observed): FixStep[] {
  // https://github.com/k0sproject/k0s/issues/3202
  if (situation.platform === "k0s")
    return [
      ...copyFirst(situation),
      step(
        "Set spec.storage.etcd.peerAddress and spec.api.address in k0s.yaml to the host's address, and restart k0s.",
      ),
      ...onlyIf("If the other members list the old address", proceduresFor(situation).changeAddress(situation)),
    ];
  if (situation.platform !== undefined || !errors.includes("not a member of the etcd cluster"))
    return proceduresFor(situation).changeAddress(situation);
  return [
    step("This message is from K3s or RKE2. The next steps are for K3s; for RKE2, add --platform rke2."),
    ...proceduresFor({ platform: "k3s" }).changeAddress(situation),
  ];
}

const NO_FORCE_YET =
  "Do not use --force-new-cluster or restore a snapshot while other members may be running: they may have a quorum without this one, and you would have two clusters.";
const LAST_COPY = "Do not delete this member's data directory: it may be the last copy.";

/** Two members commit a write only when both have it. This is what `member add` with a wrong URL leaves of one member. */
export function oneOfTwoAdvice(observed: Observed): Advice {
  const { situation } = observed;
  return {
    dataAtRisk: "unknown",
    risk: "Each member of two has every acknowledged write, unless the other was forced or restored.",
    avoid: ["Do not use --force-new-cluster while the other member runs: you would have two clusters.", LAST_COPY],
    fix: [
      step(
        "Start the other member, and make its peer URL reachable. The cluster then recovers by itself. If that member does not start, diagnose its log.",
      ),
      ...likeliest("Only if the other member has never started, or is gone for good", [
        requestStep(
          situation,
          "others",
          "If the other member answers this, stop here: it runs.",
          "revision",
          "members",
        ),
        ...proceduresFor(situation).lostQuorum({ ...situation, others: [] }),
      ]),
    ],
    drill: "lost-quorum",
  };
}

/** The addresses in the first list of Talos's error that its second list lacks. */
function unknownAddresses(errors: string): string {
  const [, members = "", nodes = ""] = /member ips \[(.*?)\] .*? node ips \[(.*?)\]/.exec(errors) ?? [];
  const addressesIn = (list: string): string[] => list.match(/[\da-f.:]{3,45}/g) ?? [];
  return (
    addressesIn(members)
      .filter((address) => !addressesIn(nodes).includes(address))
      .join(" and ") || "that address"
  );
}

export const MEMBERSHIP_ADVICE = {
  // https://github.com/rancher/rke2/issues/5080
  "peer-url-taken": ({ situation, topic }) => {
    const old = { ...anotherMember(situation), name: topic };
    return harmless("replace-lost-member", [
      quorumStep(old, "the cluster's data"),
      ...removeIf("they have both, and the old member no longer runs", old),
      step("The new server keeps trying, and then joins by itself."),
    ]);
  },
  // https://github.com/siderolabs/talos/issues/12410 and https://github.com/siderolabs/terraform-provider-talos/issues/153
  "advertised-address-unknown": ({ situation, errors }) =>
    harmless("", [
      requestStep(anotherMember(situation), "self", `Find the member that has ${unknownAddresses(errors)}.`, "members"),
      step("If it is a node's own address, add that node to the health check's nodes. Nothing else is needed."),
      ...copyFirst(situation),
      step(
        "If it is the VIP or another interface, set `cluster.etcd.advertisedSubnets` in the machine configuration to a subnet that has only the node's own address, and reboot one node at a time.",
      ),
    ]),
  "member-removed": ({ situation }) => {
    const advice = replaceMemberAdvice(situation, false);
    return {
      ...advice,
      fix: [
        step("If it was removed on purpose, only keep it from restarting. The next steps make it a member again."),
        ...advice.fix,
      ],
    };
  },
  // The member of this log is still in the cluster, so it must not be named in a command.
  "removed-peer": ({ situation }) => ({
    ...replaceMemberAdvice(anotherMember(situation), false),
    fix: [
      requestStep(
        situation,
        "self",
        "Leave the member that logged this as it is. The removed one is on the host or pod that this list lacks.",
        "members",
      ),
      step(
        "If it was removed on purpose, only keep it from restarting. Otherwise run `quorum-lab diagnose` on its log, which gives the commands that make it a member again.",
      ),
    ],
  }),
  "member-data-lost": ({ situation, errors }) => {
    // With this error, the ID is computed from the flags. A member that was added later has another.
    const advice = replaceMemberAdvice(errors.includes("bootstrapped") ? { ...situation, id: undefined } : situation);
    return {
      ...advice,
      fix: [
        // https://github.com/k3s-io/k3s/issues/4210
        ...(errors.includes("duplicate node name")
          ? [step("If another server has the same name, give this one its own --node-name, and skip the other steps.")]
          : []),
        step(
          "Check --data-dir, its mount, and a pod's hostPath. If that brings the member's current files back, just start it.",
        ),
        ...advice.fix,
      ],
    };
  },
  "member-not-added": notAddedAdvice,
  // Both clusters log the same message, so the member of this log must not be named in a command.
  "cluster-id-mismatch": ({ situation }) => twoClustersAdvice(situation),
  "address-changed": (observed) =>
    harmless("member-does-not-start", [
      onHost(
        observed.situation,
        "Compare the address in the error with the host's. If you can give the host that address back, or it is a typing error, correct that and start etcd: nothing else is needed.",
        "ip addr",
      ),
      ...newAddress(observed),
    ]),
  "join-failed": (observed) => ({
    dataAtRisk: "unknown",
    risk: "This member has no data, and the log does not show the state of the others.",
    avoid: [`${NOT_NEW} It is right only if the cluster has never run.`],
    fix: [
      step("Check the URLs in --initial-cluster, and that --data-dir is right and mounted."),
      reachPeers(observed),
      ...checkFilesAndStart(observed.situation),
    ],
    drill: "replace-lost-member",
  }),
  "no-quorum": (observed) => ({
    dataAtRisk: "unknown",
    risk: "Nothing is lost if a majority returns with its data. Otherwise the newest writes may be only on the lost members.",
    avoid: [NO_FORCE_YET, LAST_COPY],
    fix: [
      reachPeers(observed),
      requestStep(
        observed.situation,
        "self",
        "The cluster recovers by itself when a majority is connected. Check that.",
        "health",
      ),
      ...onlyIf("Only if a majority is lost for good", [
        quorumStep(observed.situation),
        step("If they have both, stop here: only this member is cut off from them."),
        ...proceduresFor(observed.situation).lostQuorum(observed.situation),
      ]),
    ],
    drill: "lost-quorum",
  }),
  "peer-unreachable": (observed) => {
    const { situation } = observed;
    const peer = anotherMember(situation);
    return harmless(
      "replace-lost-member",
      [
        requestStep(situation, "self", "See which members are healthy.", "cluster-health"),
        reachPeers(observed),
        ...onlyIf("Only if the peer is gone for good", [
          quorumStep(peer, "the peer's data"),
          ...removeIf("they have both", peer),
          step("Add a replacement only after the removal."),
        ]),
      ],
      "Do not restart the other members now: the cluster could lose its quorum.",
    );
  },
  "learner-stuck": ({ situation }) => {
    const learner = anotherMember(situation);
    return harmless("learner", [
      quorumStep(learner, "the cluster's data"),
      step("If the learner in that list runs, diagnose its log. It can be promoted when it has caught up."),
      ...removeIf("the learner does not run, and the others have the data", learner),
    ]);
  },
} satisfies Record<string, Adviser>;

/** For when nothing shows which of the clusters is the right one. */
function twoClustersAdvice(situation: Situation): Advice {
  const member = anotherMember(situation);
  return {
    dataAtRisk: "unknown",
    risk: "If clients have written to both clusters, each has writes that the other lacks.",
    avoid: [
      "Do not wipe a member because it logs this error: the members of both clusters do.",
      "Do not assume that the larger group has your data: two members that lost their files can form a new, empty cluster.",
    ],
    fix: [
      requestStep(
        { ...member, name: "each member", clientUrls: ["ALL_CLIENT_URLS"] },
        "self",
        "Compare the cluster IDs and revisions of all members, and decide which cluster has your data. For a member that does not answer, run `quorum-lab diagnose` on its data directory.",
        "revision",
      ),
      ...copyFirst(situation),
      step(
        "If a member of the wrong cluster is only a leftover, stop it. If it should be in yours, replace it as follows; the other members are those of the cluster that you keep.",
      ),
      quorumStep(member, "your data"),
      ...replaceSteps(member, true),
    ],
    drill: "cluster-id-mismatch",
  };
}
