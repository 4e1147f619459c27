/** K3s and RKE2, which share their code for etcd. */
import { posix } from "node:path";
import { code } from "../../procedure/markdown.ts";
import { continued, HOST_DIRECTORY, moveAside, on, quote } from "../../procedure/shell.ts";
import type { ProcedureInput } from "../../procedure/step.ts";
import {
  copyDatabaseTo,
  hostsOf,
  needsDigest,
  NODES_ARE_READY,
  onEach,
  type VendorProcedures,
  type VendorStep,
} from "./vendor.ts";

const BEFORE = ".before-recovery";
const SNAPSHOT = `${HOST_DIRECTORY}/snapshot.db`;
const PRODUCTS = {
  k3s: { unit: "k3s", page: "https://docs.k3s.io/cli/etcd-snapshot" },
  rke2: { unit: "rke2-server", page: "https://docs.rke2.io/datastore/backup_restore" },
};

export function k3s(program: keyof typeof PRODUCTS, input: ProcedureInput): VendorProcedures {
  const { unit, page } = PRODUCTS[program];
  const [first, ...others] = hostsOf(input);
  const all = [first, ...others];
  const { dataDir } = input.profile.members[0]!;
  const db = dataDir.endsWith("/server/db/etcd") ? posix.dirname(dataDir) : `/var/lib/rancher/${program}/server/db`;
  const config = code(`/etc/rancher/${program}/config.yaml`);
  const stop: VendorStep = {
    title: "Stop every server",
    why: "Keep a server that you cannot reach powered off until you have moved its data aside.",
    actions: onEach(all, `systemctl stop ${unit}`),
    verify: { expect: "The unit is not `active`.", actions: onEach(all, `! systemctl is-active ${unit}`) },
    backOut: { text: "Start them again.", actions: onEach(all, `systemctl start --no-block ${unit}`) },
  };
  const reset = (title: string, why: string, commands: readonly string[], backOut: string): VendorStep => ({
    title,
    why: `${why} Add any server flags that the unit passes, and first remove \`server:\` from this host's ${config}.`,
    actions: [on(first, ...commands)],
    verify: { expect: "The command says that the membership has been reset, and exits.", actions: [] },
    backOut: { text: backOut, actions: [] },
  });
  const start: VendorStep = {
    title: "Start that server",
    why: "It is now a cluster of one.",
    actions: [on(first, `systemctl start ${unit}`)],
    verify: NODES_ARE_READY,
    backOut: { text: "Stop it again.", actions: [on(first, `systemctl stop ${unit}`)] },
  };
  const rejoin: VendorStep = {
    title: "Rejoin the other servers, one at a time",
    why: `**Not on the server that you reset.** Each needs \`server:\` in ${config}, or \`--server\`, with the address of a running server. Without it, it starts a cluster of its own.`,
    actions: onEach(others, moveAside(db, db + BEFORE), `systemctl start ${unit}`),
    verify: NODES_ARE_READY,
    backOut: { text: `Its old data, with its local snapshots, is in ${code(db + BEFORE)}.`, actions: [] },
  };
  const end = others.length > 0 ? [start, rejoin] : [start];
  return {
    page,
    needs: [
      `The server token from the time of the backup (${code(`${posix.dirname(db)}/token`)}). On a new host, set it as \`token:\` in ${config}.`,
      `${code(program)} in a release that has the same minor version of etcd, and root access to every server.`,
      ...needsDigest(input),
    ],
    totalLoss: [
      ...copyDatabaseTo([first], input, SNAPSHOT),
      stop,
      reset(
        "Restore one server",
        "This also restores the cluster's CAs.",
        [continued(`${program} server --cluster-reset --etcd-s3=false`, `--cluster-reset-restore-path=${SNAPSHOT}`)],
        `The old data is in ${code(`${db}/etcd-old-*`)}. To reset again before a normal start, remove ${code(`${db}/reset-flag`)}.`,
      ),
      ...end,
    ],
    lostQuorum: [
      stop,
      reset(
        "Reset the survivor",
        "Without a snapshot, the reset keeps the data and removes the other members.",
        [
          moveAside(db + BEFORE, `${db}${BEFORE}.older`),
          `cp -a ${quote(db)} ${quote(db + BEFORE)}`,
          `${program} server --cluster-reset`,
        ],
        `The data from before the reset is in ${code(db + BEFORE)}.`,
      ),
      ...end,
    ],
  };
}
