import { databasePath, unpack } from "../../procedure/backup-file.ts";
import { on, quote, WORKSTATION_DIRECTORY } from "../../procedure/shell.ts";
import { NOTHING_TO_UNDO, type ProcedureInput, WORKSTATION } from "../../procedure/step.ts";
import { CANNOT_UNDO, NODES_ARE_READY, type VendorProcedures, type VendorStep } from "./vendor.ts";

const SURVIVOR = `${WORKSTATION_DIRECTORY}/survivor`;

export function talos({ profile, backup }: ProcedureInput): VendorProcedures {
  // Node names need not resolve on the workstation.
  const nodes = profile.members.map(
    ({ peerUrls, host }) => /\/\/\[?([^/\]]+?)\]?(:\d+)?$/.exec(peerUrls[0]!)?.[1] ?? host,
  );
  const talosctl = (addresses: readonly string[], command: string): string =>
    `talosctl --nodes=${quote(addresses.join(","))} ${command}`;
  const first = nodes.slice(0, 1);
  const recover = (database: string, hasDigest: boolean): VendorStep[] => [
    {
      title: "Check the nodes",
      why: "Go on only if the quorum cannot be regained. Replace dead machines, using their saved machine configuration.",
      actions: [on(WORKSTATION, talosctl(nodes, "service etcd"))],
      verify: {
        expect: "Every node has the type `controlplane`. Change a node of the type `init` first.",
        actions: [on(WORKSTATION, talosctl(nodes, "get machinetype"))],
      },
      backOut: NOTHING_TO_UNDO,
    },
    {
      title: "Wipe etcd's data",
      why: "**This erases the EPHEMERAL partition**, with everything else under `/var`, and reboots. Skip new machines. If etcd has a volume of its own, see the vendor's page.",
      actions: nodes.map((node) =>
        on(WORKSTATION, talosctl([node], "reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL")),
      ),
      verify: {
        expect: "etcd is in the state `Preparing` on every node.",
        actions: [on(WORKSTATION, talosctl(nodes, "service etcd"))],
      },
      backOut: CANNOT_UNDO,
    },
    {
      title: "Bootstrap one node from the database",
      why: "The others join when the control plane is up.",
      actions: [
        on(
          WORKSTATION,
          talosctl(first, `bootstrap --recover-from ${database}${hasDigest ? "" : " --recover-skip-hash-check"}`),
        ),
      ],
      verify: {
        expect: `All members are listed. ${NODES_ARE_READY.expect}`,
        actions: [on(WORKSTATION, talosctl(first, "etcd members")), ...NODES_ARE_READY.actions],
      },
      backOut: { text: "To use another backup, wipe the nodes again.", actions: [] },
    },
  ];
  return {
    page: "https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery",
    needs: [
      "On the workstation: `talosctl`, the `talosconfig`, and the machine configuration of every control-plane node.",
    ],
    totalLoss: [...unpack(backup.file), ...recover(databasePath(backup.file), backup.hasDigest)],
    lostQuorum: [
      {
        title: "Copy the survivor's database",
        why: "Without a quorum, a snapshot may fail. The copy can lack the last writes.",
        actions: [
          on(
            WORKSTATION,
            `mkdir -p -m 700 ${WORKSTATION_DIRECTORY} ${SURVIVOR}`,
            talosctl(first, `cp /var/lib/etcd/member/snap/db ${SURVIVOR}`),
          ),
        ],
        verify: {
          expect: "The copy will restore. **Do not go on otherwise**: the original is about to be erased.",
          actions: [on(WORKSTATION, `quorum-lab backup check ${SURVIVOR}/db`)],
        },
        backOut: NOTHING_TO_UNDO,
      },
      ...recover(`${SURVIVOR}/db`, false),
    ],
  };
}
