import { code } from "../../../../base/text/markdown.ts";
import { bootstrapFrom, RAISE_QUOTA, TALOS_DATA_DIR, TALOS_PAGES, talosctl, WIPE } from "../../../procedures/index.ts";
import { databasePath, unpack } from "../../procedure/backup-file.ts";
import { chain, on, quote, WORKSTATION_DIRECTORY } from "../../procedure/shell.ts";
import { NOTHING_TO_UNDO, WORKSTATION } from "../../procedure/step.ts";
import type { RunbookInput } from "../input.ts";
import { isSet, isSurvivor, isUsable, refuseUnless } from "./guards.ts";
import { NODES_ARE_READY, READ_STATUS, type VendorRunbook, type VendorStep } from "./vendor.ts";

const SURVIVOR = `${WORKSTATION_DIRECTORY}/survivor`;

const NODE = '"$NODE"';

/** Into a new directory each time, so that a repeated block cannot replace a good copy with an empty one. */
const copyOut = (node: string, path: string): string =>
  chain(
    `mkdir -p -m 700 ${WORKSTATION_DIRECTORY}`,
    `copy=$(mktemp -d ${WORKSTATION_DIRECTORY}/${node}.XXXXXX)`,
    talosctl(node, `cp ${path} "$copy"`),
  );

const IS_BROKEN = refuseUnless(`! ${talosctl(NODE, "service etcd")} | grep '^HEALTH  *OK'`, "etcd works on this node.");

/** @param guard refuses a node whose etcd must stay */
const wipe = (guard: string): string =>
  chain(
    refuseUnless(
      `${talosctl(NODE, "get machinetype")} | grep -w controlplane`,
      "This node does not answer, or its type is not controlplane.",
    ),
    guard,
    copyOut(NODE, TALOS_DATA_DIR),
    talosctl(NODE, WIPE),
  );
const ERASES = `The block copies etcd's data to \`${WORKSTATION_DIRECTORY}\`, **erases the EPHEMERAL partition** with everything under \`/var\`, and reboots the node.`;

/** @param guard refuses a database that must not replace the nodes' data */
function recover(all: string, database: string, guard: string, hasDigest: boolean): VendorStep[] {
  return [
    {
      title: "Wipe each node that is up without a working etcd",
      why: `Set \`NODE\` to each in turn. ${ERASES} Replace dead machines from their saved configuration; new ones need no wipe. Convert a node of the type \`init\` first. If etcd works but its data is wrong, set \`ROLL_BACK=yes\`.`,
      actions: [on(WORKSTATION, isSet("NODE"), guard, wipe(`{ [ "$ROLL_BACK" = yes ] ||\n  ${IS_BROKEN}; }`))],
      verify: {
        expect: "etcd is in the state `Preparing` on every node.",
        actions: [on(WORKSTATION, talosctl(all, "service etcd"))],
      },
      backOut: { text: "This cannot be undone. The node's copy can only be used like a backup.", actions: [] },
    },
    {
      title: "Bootstrap one node from the database",
      why: "Set `NODE` to any of them. The others join when the control plane is up.",
      actions: [on(WORKSTATION, isSet("NODE"), talosctl(NODE, bootstrapFrom(database, hasDigest)))],
      verify: {
        expect: `All members are listed. ${NODES_ARE_READY.expect}`,
        actions: [on(WORKSTATION, talosctl(NODE, "etcd members")), ...NODES_ARE_READY.actions],
      },
      backOut: { text: "This cannot be undone, except by another recovery.", actions: [] },
    },
  ];
}

function copySurvivor(input: RunbookInput): VendorStep {
  return {
    title: "Copy the survivor's database",
    why: "Set `SURVIVOR` to its address. If several nodes have data, choose the highest revision. Without a quorum, a snapshot may fail, and this copy can lack the last writes.",
    actions: [
      on(
        WORKSTATION,
        isSet("SURVIVOR"),
        copyOut('"$SURVIVOR"', `${TALOS_DATA_DIR}/member/snap/db`),
        `mkdir -p ${SURVIVOR}`,
        `ln -f "$copy/db" ${SURVIVOR}/db`,
      ),
    ],
    verify: {
      expect: "The copy is this cluster's, and not older than the backup. Otherwise follow [Total loss](#total-loss).",
      actions: [on(WORKSTATION, isSurvivor(`${SURVIVOR}/db`, input), 'echo "revision $revision"')],
    },
    backOut: NOTHING_TO_UNDO,
  };
}

const MEMBERS = talosctl('"$HEALTHY"', "etcd members");
const REPLACE: readonly VendorStep[] = [
  {
    title: "Remove the broken member",
    why: 'Set `NODE` to its address, `HEALTHY` to that of a working node, and `MEMBER` to its ID in `talosctl --nodes="$HEALTHY" etcd members`.',
    actions: [
      on(
        WORKSTATION,
        ...["NODE", "HEALTHY", "MEMBER"].map(isSet),
        refuseUnless(
          `${MEMBERS} | grep -wF "$MEMBER" | grep -F -e "//$NODE:" -e "//[$NODE]:"`,
          "MEMBER is not the ID of the member at NODE.",
        ),
        IS_BROKEN,
        talosctl('"$HEALTHY"', 'etcd remove-member "$MEMBER"'),
      ),
    ],
    verify: { expect: "It is no longer listed.", actions: [on(WORKSTATION, MEMBERS)] },
    backOut: { text: "This cannot be undone: go on, and the node joins as a new member.", actions: [] },
  },
  {
    title: "Wipe the node, or replace the machine",
    why: `${ERASES} If the machine is dead, delete its Node object and boot a new one with the control-plane configuration instead.`,
    actions: [on(WORKSTATION, isSet("NODE"), wipe(IS_BROKEN))],
    verify: { expect: "The node joins by itself, and is listed.", actions: [on(WORKSTATION, MEMBERS)] },
    backOut: { text: "This cannot be undone. The other members keep the data.", actions: [] },
  },
];

function freeSpace(all: string): VendorStep[] {
  return [
    {
      title: "Defragment each member",
      why: "Set `NODE` to each in turn. The member does not answer meanwhile.",
      actions: [on(WORKSTATION, isSet("NODE"), talosctl(NODE, "etcd defrag"))],
      verify: {
        expect: `\`DB SIZE\` is well below the quota, 2 GiB by default. If \`IN USE\` is not, ${RAISE_QUOTA}.`,
        actions: [on(WORKSTATION, talosctl(all, "etcd status"))],
      },
      backOut: NOTHING_TO_UNDO,
    },
    {
      title: "Disarm the alarm",
      why: "etcd refuses writes until then.",
      actions: [on(WORKSTATION, isSet("NODE"), talosctl(NODE, "etcd alarm disarm"))],
      verify: { expect: "No alarm is listed.", actions: [on(WORKSTATION, talosctl(NODE, "etcd alarm list"))] },
      backOut: NOTHING_TO_UNDO,
    },
  ];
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
  const [database, survivor] = [databasePath(backup.file), `${SURVIVOR}/db`];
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
        steps: [...unpack(backup.file), ...recover(all, database, isUsable(database, input), backup.hasDigest)],
      },
      "lost-quorum": {
        page,
        note,
        steps: [copySurvivor(input), ...recover(all, survivor, isSurvivor(survivor, input), false)],
      },
      "replace-member": { page: TALOS_PAGES.removeMember, note, steps: REPLACE },
      nospace: { page: TALOS_PAGES.maintenance, note, steps: freeSpace(all) },
    },
  };
}
