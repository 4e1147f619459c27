import { copyOne, K0S, refuseUnless, ROLES } from "../../../procedures/index.ts";
import { code } from "../../../../base/text/markdown.ts";
import { backupName } from "../../procedure/backup-file.ts";
import { chain, HOST_DIRECTORY, localPath, moveAside, on, quote } from "../../procedure/shell.ts";
import { WORKSTATION } from "../../procedure/step.ts";
import type { RunbookInput } from "../input.ts";
import { isClosed, isSet } from "./guards.ts";
import {
  copyMembers,
  copyTo,
  FREE_SPACE,
  FROM_HEALTHY,
  hostsOf,
  NODES_ARE_READY,
  onEach,
  printed,
  type PrintedStep,
  type VendorRunbook,
} from "./vendor.ts";

const ARCHIVE = `${HOST_DIRECTORY}/k0s_backup.tar.gz`;
const DATA_DIR = "/var/lib/k0s";
const CONFIG = "/etc/k0s/k0s.yaml";
const TOKEN = "/etc/k0s/controller-token";
const PEER_ADDRESS = quote(`s/^[^#]*peerAddress"?:[[:space:]]*["']?([[:alnum:].:-]*).*/\\1/p`);

/** @param variable has an address or a host name */
const isLocal = (variable: string): string =>
  `ip -o addr | grep -F " $(getent ahosts "$${variable}" | awk '{ print $1; exit }')/"`;

/** @param read prints a k0s.yaml. Without a peerAddress, k0s takes one of the host's addresses. */
const hasOwnPeerAddress = (read: string, problem: string): string =>
  chain(
    `config=$(${read})`,
    `peer=$(sed -nE ${PEER_ADDRESS} <<< "$config")`,
    refuseUnless(`[ -z "$peer" ] || ${isLocal("peer")}`, problem, '"$peer"'),
  );

const IS_FRESH = refuseUnless(
  `[ ! -e ${DATA_DIR}/pki ] && [ ! -e ${DATA_DIR}/etcd ]`,
  `This host has old data. Copy ${DATA_DIR} elsewhere, run k0s reset, and reboot.`,
);

/** @param running where the token is made */
function join(title: string, running: string, joining: string): PrintedStep {
  return {
    title,
    why: `After the first block, copy \`${TOKEN}\` and \`${CONFIG}\` to the joining host, and change the addresses in the configuration to its own.`,
    actions: [
      on(running, `(umask 077 && k0s token create --role=controller --expiry=1h > ${TOKEN})`),
      on(
        joining,
        IS_FRESH,
        hasOwnPeerAddress(`cat ${CONFIG}`, `The peerAddress in ${CONFIG} is not this host's:`),
        `k0s install controller --token-file ${TOKEN} -c ${CONFIG}`,
        "k0s start",
      ),
    ],
    verify: { expect: "It is listed.", actions: [on(running, "k0s etcd member-list")] },
    backOut: { text: "Remove it from the cluster again.", actions: [on(joining, "k0s etcd leave", "k0s stop")] },
  };
}

function totalLoss(input: RunbookInput, archive: string, owner: string | undefined): PrintedStep[] {
  const hosts = hostsOf(input);
  const host = owner ?? ROLES.restored;
  const fits = hasOwnPeerAddress(
    `tar -xzOf ${ARCHIVE} k0s.yaml`,
    "Restore on the host with the archive's peerAddress:",
  );
  const copy = copyTo(owner === undefined ? undefined : [owner], archive, ARCHIVE);
  return [
    copyMembers(K0S.source, hosts, true),
    { ...copy, verify: { expect: "The archive can be restored on this host.", actions: [on(host, fits)] } },
    {
      title: "Stop the old controllers",
      why: "Keep those that you cannot reach powered off.",
      actions: onEach(hosts, "{ ! k0s status || k0s stop; }"),
      verify: {
        expect: "No process has the database open.",
        actions: onEach(hosts, isClosed(`${DATA_DIR}/etcd/member/snap/db`)),
      },
      backOut: { text: "Start those that you have not reset.", actions: onEach(hosts, "k0s start") },
    },
    {
      title: "Restore one controller",
      why: "The restore gives the etcd member the `peerAddress` in the archive's `k0s.yaml`. Changing it afterward is too late.",
      actions: [
        on(
          host,
          fits,
          IS_FRESH,
          "mkdir -p /etc/k0s",
          moveAside(CONFIG, `${CONFIG}.before-recovery`),
          K0S.restore("--config-out", CONFIG, ARCHIVE),
        ),
      ],
      verify: { expect: "The configuration is there.", actions: [on(host, `ls -l ${CONFIG}`)] },
      backOut: {
        text: "`k0s reset` erases the restored data, for another try. It does not bring the old cluster back.",
        actions: [],
      },
    },
    {
      title: "Start it",
      why: "Add the flags that your controllers had, such as `--enable-worker`.",
      actions: [on(host, `k0s install controller -c ${CONFIG}`, "k0s start")],
      verify: {
        expect: NODES_ARE_READY.expect,
        actions: [on(host, "k0s status"), on(WORKSTATION, "kubectl get nodes")],
      },
      backOut: { text: "Stop it again.", actions: [on(host, "k0s stop")] },
    },
    ...(hosts.length > 1 ? [join("Join the other controllers, one at a time", host, ROLES.others)] : []),
  ];
}

const REPLACE: readonly PrintedStep[] = [
  printed(copyOne(K0S.source, FROM_HEALTHY.options), FROM_HEALTHY.additions),
  {
    title: "Remove the broken controller",
    why: "Set `NAME` and `PEER` to its name and its address, without scheme and port, in `k0s etcd member-list`. If it is also a worker, drain and delete its Node first.",
    actions: [
      on(
        ROLES.healthy,
        isSet("NAME"),
        isSet("PEER"),
        refuseUnless(
          `k0s etcd member-list | tr -d '[] ' | grep -F "\\"$NAME\\":\\"https://$PEER:2380\\""`,
          "No member has this NAME and PEER.",
        ),
        refuseUnless(`! ${isLocal("PEER")}`, "PEER is this host."),
        'k0s kubectl delete --ignore-not-found controlnode.autopilot.k0sproject.io "$NAME"',
        'k0s etcd leave --peer-address "$PEER"',
      ),
    ],
    verify: {
      expect: "It is no longer listed. To use its host again, run `k0s stop` and `k0s reset` there, and reboot.",
      actions: [on(ROLES.healthy, "k0s etcd member-list")],
    },
    backOut: { text: "This cannot be undone: go on, and it joins as a new member.", actions: [] },
  },
  join("Join the new controller", ROLES.healthy, ROLES.replaced),
];

export function k0s(input: RunbookInput): VendorRunbook {
  const { file } = input.backup;
  const isArchive = file.containers.join() === "gzip,tar";
  const address = input.profile.vendor?.peerAddress;
  const member = input.profile.members.find(({ peerUrls }) =>
    peerUrls.some((url) => url.replace(/[[\]]/g, "").endsWith(`//${address}:2380`)),
  );
  const owner = member?.host ?? address;
  return {
    needs: [
      isArchive
        ? "The whole archive of `k0s backup`, which has the PKI and the configuration."
        : "**The archive of `k0s backup`**, in place of `K0S_BACKUP.tar.gz` below. k0s cannot restore this file alone.",
      "Fresh machines with `k0s`, and the same `externalAddress` as before. With k0sctl, `k0sctl apply --restore-from` does all the steps.",
    ],
    triage: {
      actions: onEach(hostsOf(input), "k0s etcd member-list"),
      reading:
        "Where it fails, the member is down or has no quorum. It shows no alarms: with NOSPACE, writes with `kubectl` fail with `database space exceeded`.",
    },
    procedures: {
      "total-loss": {
        page: K0S.recovery,
        note:
          address === undefined
            ? "On the workstation, set `NODE` to the name or address of the host to restore on."
            : `This archive can be restored only on a host with the address ${code(address)}.`,
        steps: totalLoss(input, isArchive ? localPath(backupName(file)) : "K0S_BACKUP.tar.gz", owner),
      },
      "lost-quorum": `Otherwise follow [Total loss](#total-loss): [the k0s documentation](${K0S.recovery}) has no recovery from a survivor.`,
      "replace-member": { page: K0S.members, steps: REPLACE },
      nospace: `k0s documents no steps for this: on the controllers, ${FREE_SPACE}.`,
    },
  };
}
