import { COPY_BY_HAND, KOPS, onLocalhost, refuseUnless, ROLES } from "../../../procedures/index.ts";
import { posix } from "node:path";
import { code } from "../../../../base/text/markdown.ts";
import { on } from "../../procedure/shell.ts";
import { NOTHING_TO_UNDO, WORKSTATION } from "../../procedure/step.ts";
import type { RunbookInput } from "../input.ts";
import { isSet } from "./guards.ts";
import {
  FREE_SPACE,
  NODES_ARE_READY,
  onEach,
  type PrintedStep,
  READ_STATUS,
  STATUS,
  type VendorRunbook,
} from "./vendor.ts";

const PKI = "/etc/kubernetes/pki/kube-apiserver";
const TLS = { ca: `${PKI}/etcd-ca.crt`, cert: `${PKI}/etcd-client.crt`, key: `${PKI}/etcd-client.key` };
const HAS_STORE = ["KOPS_STATE_STORE", "CLUSTER_NAME"].map(isSet);

/** The command for each of the two etcd clusters, from `etcd-manager-ctl` with its store and the variable with its backup. */
const forBoth = (command: (manager: string, variable: string) => string): string[] =>
  ["main", "events"].map((cluster) =>
    command(
      KOPS.manager(`"$KOPS_STATE_STORE/$CLUSTER_NAME/backups/etcd/${cluster}"`),
      `${cluster.toUpperCase()}_BACKUP`,
    ),
  );

function totalLoss(hosts: readonly string[], rehearsed: string | undefined): PrintedStep[] {
  const listCommands = forBoth((manager) => `${manager} list-commands`);
  return [
    {
      title: "Choose the backups",
      why:
        "kOps has two etcd clusters, `main` and `events`, each with its own backups. Set `MAIN_BACKUP` and `EVENTS_BACKUP` to your choice." +
        (rehearsed === undefined ? "" : ` This runbook was written from ${code(rehearsed)}.`),
      actions: [on(WORKSTATION, ...HAS_STORE, ...forBoth((manager) => `${manager} list-backups`))],
      verify: {
        expect: "No restore is queued yet. Withdraw any with the back-out of the next step.",
        actions: [on(WORKSTATION, ...listCommands)],
      },
      backOut: NOTHING_TO_UNDO,
    },
    {
      title: "Request the restore",
      why: "**The request stays queued, and runs at the next change of etcd-manager's leader**, even if you stop here.",
      actions: [
        on(
          WORKSTATION,
          ...HAS_STORE,
          ...forBoth((manager, variable) =>
            refuseUnless(`${manager} list-backups |\n  grep -xF "$${variable}"`, `${variable} is not a listed backup.`),
          ),
          ...forBoth((manager, variable) => `${manager} restore-backup "$${variable}"`),
        ),
      ],
      verify: { expect: "Each cluster has one queued restore.", actions: [on(WORKSTATION, ...listCommands)] },
      backOut: {
        text: "Before the restore has begun, withdraw both requests. The lists must then be empty.",
        actions: [
          on(
            WORKSTATION,
            ...forBoth((manager, variable) => `${manager} delete-command "$${variable}"`),
            ...listCommands,
          ),
        ],
      },
    },
    {
      title: "Restart etcd-manager",
      why: "The kubelet starts the containers again, and they create a new cluster from the backup. Follow `/var/log/etcd.log` and `/var/log/etcd-events.log`.",
      actions: onEach(
        hosts,
        "containers=$(crictl ps -q --name etcd-manager)",
        refuseUnless('[ -n "$containers" ]', "etcd-manager does not run on this host."),
        "crictl stop $containers",
      ),
      verify: NODES_ARE_READY,
      backOut: { text: "This cannot be undone, except by another restore.", actions: [] },
    },
    {
      title: "Remove the addresses of old API servers",
      why: "If more addresses are listed than you have control-plane nodes, delete the old ones under `/registry/masterleases/`, as the vendor's page shows. Then roll the worker nodes.",
      actions: [on(WORKSTATION, "kubectl get endpoints kubernetes -n default -o yaml")],
      verify: { expect: "Only the running API servers are listed.", actions: [] },
      backOut: NOTHING_TO_UNDO,
    },
  ];
}

export function kops({ profile, backup: { file } }: RunbookInput): VendorRunbook {
  const rehearsed = /(?:^|\/)(\d{4}-\d\d-\d\dT[\d:]+Z-\d+)\/etcd\.backup\.gz$/.exec(
    posix.join(file.name, file.entry),
  )?.[1];
  // The members' host names resolve only on the nodes, where etcd-manager writes them to /etc/hosts.
  const nodes = profile.vendor?.controlPlaneNodes ?? [];
  const hosts = nodes.length > 0 ? nodes.map(({ name }) => name) : [ROLES.controlPlane];
  const listed = nodes.map(({ name, address }) => code(name) + (address && ` (${code(address)})`)).join(", ");
  return {
    needs: [
      "On the workstation: `etcd-manager-ctl` and access to the state store. kOps restores from there, not from a local file.",
      `Root access to the control-plane nodes, and \`etcdctl\` on them.${listed && ` At the time of the backup they were ${listed}; kOps may have replaced them since.`}`,
    ],
    triage: {
      actions: onEach(hosts, `${onLocalhost(4001, TLS)} ${STATUS}`),
      reading: READ_STATUS,
    },
    procedures: {
      "total-loss": {
        page: KOPS.recovery,
        note: `${COPY_BY_HAND} Each node has two members, each on its own volume. On the workstation, set \`KOPS_STATE_STORE\`, such as \`s3://bucket\`, and \`CLUSTER_NAME\`.`,
        steps: totalLoss(hosts, rehearsed),
      },
      "lost-quorum": `Otherwise follow [Total loss](#total-loss): [the kOps documentation](${KOPS.recovery}) has no recovery from a survivor.`,
      "replace-member": `Do not change the members by hand: [etcd-manager](${KOPS.members}) tries to remove an unhealthy member and to add a new one, so repair or replace the node, and follow \`/var/log/etcd.log\`.`,
      nospace: `With the \`etcdctl\` variables of the [triage](#triage), ${FREE_SPACE}.`,
    },
  };
}
