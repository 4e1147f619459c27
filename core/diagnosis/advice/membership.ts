/** Advice for members that do not fit or reach their cluster. See https://etcd.io/docs/v3.5/op-guide/runtime-configuration/. */
import { type Advice, replaceMemberAdvice } from "./damage.ts";
import type { FixStep } from "../../contract/diagnosis.ts";
import { argument } from "../../findings/format.ts";
import { type Adviser, etcdctl, harmless, type Observed, START_AND_CHECK, step, WITH_TLS } from "./common.ts";

const OTHERS = "etcdctl --endpoints=OTHER_CLIENT_URLS";
const NOT_NEW = "Do not set --initial-cluster-state=new to get past the error: that can start a second, empty cluster.";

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

/** https://docs.k3s.io/cli/etcd-snapshot and https://docs.rke2.io/backup_restore */
function clusterReset(condition: string, distribution: string | undefined): FixStep {
  return step(
    `${condition}, stop all servers, copy server/db, and reset the cluster to the server with the newest data${distribution === undefined ? " (on RKE2, with rke2)" : ""}. Start it as usual. On the others, move server/db aside before you start them.`,
    `${distribution ?? "k3s"} server --cluster-reset`,
  );
}

function forceNewCluster({ facts }: Observed): FixStep[] {
  const condition = "Only if a majority is lost for good";
  if (facts.distribution !== undefined) return [clusterReset(condition, facts.distribution)];
  return [
    step(
      `${condition}: stop all members, and copy their data directories. \`quorum-lab diagnose\` on the copies says which has the newest data. With Talos or an operator, use its recovery procedure from here.`,
    ),
    step(
      "Start that member once with --force-new-cluster, and remove the flag again. Then add the others one by one, with `etcdctl member add` and empty data directories.",
    ),
  ];
}

function newAddress({ facts, situation, errors }: Observed): FixStep[] {
  if (facts.distribution !== undefined || errors.includes("not a member of the etcd cluster"))
    return [
      clusterReset(
        "If that is impossible: while the other servers have a quorum, replace this one. Otherwise",
        facts.distribution,
      ),
    ];
  const update = `member update ${facts.id ?? "MEMBER_ID"} --peer-urls=NEW_PEER_URL`;
  const lookup = facts.id === undefined ? " `etcdctl member list` shows the ID." : "";
  const flags = step(
    "Otherwise put the new address in --listen-peer-urls, --listen-client-urls, --initial-advertise-peer-urls and --advertise-client-urls, in the member's certificates, and in its clients' endpoints. Behind NAT, change only the two --listen flags, and skip the update.",
  );
  if (situation.others?.length === 0)
    return [flags, START_AND_CHECK, step(`Update the stored peer URL.${lookup}`, etcdctl(update))];
  return [
    flags,
    step(
      `Update the stored peer URL.${lookup} If the others have no quorum without this member, or there are none, start it first and use its own client URL. If all addresses of a larger cluster changed, recover as from a lost quorum.`,
      `${OTHERS} ${update}`,
    ),
    START_AND_CHECK,
  ];
}

export const MEMBERSHIP_ADVICE = {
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
  "removed-peer": () => ({
    ...replaceMemberAdvice({}, false),
    fix: [
      step(
        `Leave the member that logged this as it is. The removed one is on the host or pod that this list lacks. ${WITH_TLS}`,
        etcdctl("member list -w table"),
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
          "Check that --data-dir is right and that its volume is mounted. If that brings the member's current files back, just start it.",
        ),
        ...advice.fix,
      ],
    };
  },
  "member-not-added": ({ facts }) =>
    harmless(
      "member-does-not-start",
      [
        step(`List the members. ${WITH_TLS}`, `${OTHERS} member list -w table`),
        step(
          'If this member is listed as "started", it has lost its data: remove it with `etcdctl member remove`. Also remove members that no longer exist.',
        ),
        step(
          'Add it, unless it is listed as "unstarted". Check the URL first: a cluster of one has no quorum until the new member runs.',
          `${OTHERS} member add ${argument(facts.name ?? "NAME")} --peer-urls=${argument(facts.peerUrls ?? "PEER_URL")}`,
        ),
        step(
          "Set --initial-cluster-state=existing, and an --initial-cluster with exactly the listed members and this one, as `member add` prints it.",
        ),
        START_AND_CHECK,
      ],
      NOT_NEW,
    ),
  // Both clusters log the same message, so the member of this log must not be named in a command.
  "cluster-id-mismatch": twoClustersAdvice,
  "address-changed": (observed) =>
    harmless("member-does-not-start", [
      step(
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
      step(
        "If this member has run before, check that --data-dir is right and mounted. Check the URLs in --initial-cluster too.",
      ),
      reachPeers(observed),
      START_AND_CHECK,
    ],
    drill: "replace-lost-member",
  }),
  "no-quorum": (observed) => ({
    dataAtRisk: "unknown",
    risk: "Nothing is lost if a majority returns with its data. Otherwise the newest writes may be only on the lost members.",
    avoid: [
      "Do not use --force-new-cluster or restore a snapshot while other members may be running: they may have a quorum without this one, and you would have two clusters.",
      "Do not delete this member's data directory: it may be the last copy.",
    ],
    fix: [
      reachPeers(observed),
      step(
        `The cluster recovers by itself when a majority is connected. Check that. ${WITH_TLS}`,
        etcdctl("endpoint health"),
      ),
      ...forceNewCluster(observed),
    ],
    drill: "lost-quorum",
  }),
  "peer-unreachable": (observed) =>
    harmless(
      "replace-lost-member",
      [
        step(`See which members are healthy. ${WITH_TLS}`, etcdctl("endpoint health --cluster")),
        reachPeers(observed),
        step("If it is gone for good, remove it with `etcdctl member remove` before you add a replacement."),
      ],
      "Do not restart the other members now: the cluster could lose its quorum.",
    ),
  "learner-stuck": () =>
    harmless("learner", [
      step(`Find the learner. ${WITH_TLS}`, `${OTHERS} member list -w table`),
      step(
        "If it runs and has caught up, promote it with `etcdctl member promote`. Otherwise remove it.",
        `${OTHERS} member remove LEARNER_ID`,
      ),
    ]),
} satisfies Record<string, Adviser>;

/** For when nothing shows which of the clusters is the right one. */
export function twoClustersAdvice(): Advice {
  return {
    dataAtRisk: "unknown",
    risk: "If clients have written to both clusters, each has writes that the other lacks.",
    avoid: [
      "Do not wipe a member because it logs this error: the members of both clusters do.",
      "Do not assume that the larger group has your data: two members that lost their files can form a new, empty cluster.",
    ],
    fix: [
      step(
        `Compare the cluster IDs and revisions of all members, and decide which cluster has your data. For a member that does not answer, run \`quorum-lab diagnose\` on its data directory. ${WITH_TLS}`,
        "etcdctl --endpoints=ALL_CLIENT_URLS endpoint status -w fields | grep -E 'ClusterID|Revision|Endpoint'",
      ),
      step(
        "If a member of the wrong cluster is only a leftover, stop it. If it should be in yours, replace it as follows; OTHER_CLIENT_URLS are those of the cluster that you keep.",
      ),
      ...replaceMemberAdvice({}).fix,
    ],
    drill: "replace-lost-member",
  };
}
