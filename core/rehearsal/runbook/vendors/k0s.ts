import { backupName } from "../../procedure/backup-file.ts";
import { HOST_DIRECTORY, localPath, on } from "../../procedure/shell.ts";
import { type ProcedureInput, WORKSTATION } from "../../procedure/step.ts";
import { copyTo, hostsOf, NODES_ARE_READY, onEach, type VendorProcedures, type VendorStep } from "./vendor.ts";

const ARCHIVE = `${HOST_DIRECTORY}/k0s_backup.tar.gz`;
const CONFIG = "/etc/k0s/k0s.yaml";
const TOKEN = "/etc/k0s/controller-token";

export function k0s(input: ProcedureInput): VendorProcedures {
  const { file } = input.backup;
  const [first, ...others] = hostsOf(input);
  const isArchive = file.containers.join() === "gzip,tar";
  const join: VendorStep = {
    title: "Join the other controllers, one at a time",
    why: `They must be fresh machines too. After the first command, copy \`${TOKEN}\` and \`${CONFIG}\` to each, and adjust the addresses in the configuration.`,
    actions: [
      on(first, `(umask 077 && k0s token create --role=controller --expiry=1h > ${TOKEN})`),
      ...onEach(others, `k0s install controller --token-file ${TOKEN} -c ${CONFIG}`, "k0s start"),
    ],
    verify: { expect: "All controllers are listed.", actions: [on(first, "k0s etcd member-list")] },
    backOut: { text: "Run `k0s etcd leave` on the controller, then `k0s stop`.", actions: [] },
  };
  return {
    page: "https://docs.k0sproject.io/stable/backup/",
    needs: [
      isArchive
        ? "The whole archive of `k0s backup`, which has the PKI and the configuration."
        : "**The archive of `k0s backup`**, in place of `K0S_BACKUP.tar.gz` below. k0s cannot restore this file alone.",
      "Fresh machines with `k0s`, and the same `externalAddress` as before. With k0sctl, `k0sctl apply --restore-from` does all the steps.",
    ],
    totalLoss: [
      copyTo([first], isArchive ? localPath(backupName(file)) : "K0S_BACKUP.tar.gz", ARCHIVE),
      {
        title: "Restore one controller",
        why: "Stop all old controllers first. The restore fails if k0s has data on this machine. If its address has changed, correct `spec.storage.etcd.peerAddress` in the restored configuration.",
        actions: [on(first, "mkdir -p /etc/k0s", `k0s restore --config-out ${CONFIG} ${ARCHIVE}`)],
        verify: { expect: "The configuration is there.", actions: [on(first, `ls -l ${CONFIG}`)] },
        backOut: { text: "`k0s reset` erases all of k0s's data on this machine.", actions: [] },
      },
      {
        title: "Start it",
        why: "Add the flags that your controllers had, such as `--enable-worker`.",
        actions: [on(first, `k0s install controller -c ${CONFIG}`, "k0s start")],
        verify: {
          expect: NODES_ARE_READY.expect,
          actions: [on(first, "k0s status"), on(WORKSTATION, "kubectl get nodes")],
        },
        backOut: { text: "Stop it again.", actions: [on(first, "k0s stop")] },
      },
      ...(others.length > 0 ? [join] : []),
    ],
  };
}
