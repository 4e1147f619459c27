/** Talos: the catalog's steps, with the guards that need facts about the cluster. */
import { code } from "../../../../base/text/markdown.ts";
import { refuseUnless, TALOS_PAGES, TALOS_STEPS, talosctl, type TalosNodes } from "../../../procedures/index.ts";
import { databasePath, unpack } from "../../procedure/backup-file.ts";
import { on, quote, WORKSTATION_DIRECTORY } from "../../procedure/shell.ts";
import { WORKSTATION } from "../../procedure/step.ts";
import type { RunbookInput } from "../input.ts";
import { isSet, isSurvivor, isThisCluster } from "./guards.ts";
import {
  allPrinted,
  FROM_HEALTHY,
  MAKE_DIRECTORY,
  NODES_ARE_READY,
  printed,
  type PrintedStep,
  READ_STATUS,
  type VendorRunbook,
} from "./vendor.ts";

const SURVIVOR = `${WORKSTATION_DIRECTORY}/survivor.db`;
const NODE = '"$NODE"';
const NODES: TalosNodes = {
  node: NODE,
  healthy: '"$HEALTHY"',
  member: '"$MEMBER"',
  who: "the member",
  directory: WORKSTATION_DIRECTORY,
};

const IS_BROKEN = refuseUnless(`! ${talosctl(NODE, "service etcd")} | grep '^HEALTH  *OK'`, "etcd works on this node.");
const CAN_BE_WIPED = [
  isSet("NODE"),
  refuseUnless(
    `${talosctl(NODE, "get machinetype")} | grep -w controlplane`,
    "This node does not answer, or its type is not controlplane.",
  ),
  MAKE_DIRECTORY,
];

/** @param guard refuses a database that must not replace the nodes' data */
function recover(all: string, database: string, guard: string, hasDigest: boolean): PrintedStep[] {
  return allPrinted(TALOS_STEPS.recover(NODES, database, hasDigest, guard), {
    wipe: {
      why: "Set `NODE` to each in turn. Replace dead machines from their saved configuration; new ones need no wipe. If etcd works but its data is wrong, set `ROLL_BACK=yes`.",
      first: [...CAN_BE_WIPED, `{ [ "$ROLL_BACK" = yes ] ||\n  ${IS_BROKEN}; }`],
      verify: {
        expect: "etcd is in the state `Preparing` on every node.",
        actions: [on(WORKSTATION, talosctl(all, "service etcd"))],
      },
      backOut: { text: "This cannot be undone. The node's copy can only be used like a backup.", actions: [] },
    },
    bootstrap: {
      why: "Set `NODE` to any of them.",
      first: [isSet("NODE")],
      verify: {
        expect: `All members are listed. ${NODES_ARE_READY.expect}`,
        actions: [on(WORKSTATION, talosctl(NODE, "etcd members")), ...NODES_ARE_READY.actions],
      },
      backOut: { text: "This cannot be undone, except by another recovery.", actions: [] },
    },
  });
}

const MEMBERS = talosctl(NODES.healthy, "etcd members");
const REPLACE = allPrinted(TALOS_STEPS.replace(NODES, FROM_HEALTHY.options), {
  copy: FROM_HEALTHY.additions,
  remove: {
    why: 'Set `NODE` to its address, and `MEMBER` to its ID in `talosctl --nodes="$HEALTHY" etcd members`.',
    first: [
      ...["NODE", "HEALTHY", "MEMBER"].map(isSet),
      refuseUnless(
        `${MEMBERS} | grep -wF "$MEMBER" | grep -F -e "//$NODE:" -e "//[$NODE]:"`,
        "MEMBER is not the ID of the member at NODE.",
      ),
      IS_BROKEN,
    ],
    verify: { expect: "It is no longer listed.", actions: [on(WORKSTATION, MEMBERS)] },
    backOut: { text: "This cannot be undone: go on, and the node joins as a new member.", actions: [] },
  },
  wipe: {
    why: "If the machine is dead, delete its Node object and boot a new one with the control-plane configuration instead.",
    first: [...CAN_BE_WIPED, IS_BROKEN],
    verify: { expect: "The node is listed.", actions: [on(WORKSTATION, MEMBERS)] },
    backOut: { text: "This cannot be undone. The other members keep the data.", actions: [] },
  },
});

function freeSpace(all: string): PrintedStep[] {
  return allPrinted(TALOS_STEPS.freeSpace(NODES, FROM_HEALTHY.options), {
    copy: FROM_HEALTHY.additions,
    defragment: {
      why: "Set `NODE` to each in turn.",
      first: [isSet("NODE")],
      verify: {
        expect: "`DB SIZE` is well below the quota.",
        actions: [on(WORKSTATION, talosctl(all, "etcd status"))],
      },
    },
    disarm: {
      first: [isSet("NODE")],
      verify: { expect: "No alarm is listed.", actions: [on(WORKSTATION, talosctl(NODE, "etcd alarm list"))] },
    },
  });
}

export function talos(input: RunbookInput): VendorRunbook {
  const { profile, backup } = input;
  // Node names need not resolve on the workstation.
  const addresses = [...profile.members, ...profile.learners].map(
    ({ peerUrls, host }) => /\/\/\[?([^/\]]+?)\]?(:\d+)?$/.exec(peerUrls[0]!)?.[1] ?? host,
  );
  const all = quote(addresses.join(","));
  const note = `The control-plane nodes are ${addresses.map(code).join(", ")}.`;
  const page = TALOS_PAGES.recovery;
  const database = databasePath(backup.file);
  const copies = { nodes: addresses.map(quote).join(" "), directory: WORKSTATION_DIRECTORY };
  const copySurvivors = printed(TALOS_STEPS.copyAll({ ...copies, snapshot: SURVIVOR }), {
    first: [MAKE_DIRECTORY],
    verify: {
      expect:
        "The snapshot is this cluster's, and not older than the backup. Otherwise follow [Total loss](#total-loss).",
      actions: [on(WORKSTATION, isSurvivor(SURVIVOR, input), 'echo "revision $revision"')],
    },
  });
  return {
    needs: [
      "On the workstation: `talosctl`, the `talosconfig`, and the machine configuration of every control-plane node.",
    ],
    triage: {
      actions: [on(WORKSTATION, talosctl(all, "etcd status"))],
      reading: READ_STATUS,
    },
    procedures: {
      "total-loss": {
        page,
        note,
        steps: [
          printed(TALOS_STEPS.copyAll({ ...copies, mayBeLost: true }), { first: [MAKE_DIRECTORY] }),
          ...unpack(backup.file),
          ...recover(all, database, isThisCluster(database, input), backup.hasDigest),
        ],
      },
      "lost-quorum": {
        page,
        note,
        steps: [copySurvivors, ...recover(all, SURVIVOR, isSurvivor(SURVIVOR, input), true)],
      },
      "replace-member": { page: TALOS_PAGES.removeMember, note, steps: REPLACE },
      nospace: { page: TALOS_PAGES.maintenance, note, steps: freeSpace(all) },
    },
  };
}
