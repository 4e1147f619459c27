/**
 * K3s and RKE2, which share their code for etcd (k3s-io/k3s, pkg/etcd/etcd.go). The reset and the restore follow
 * k3s-io/docs, docs/cli/etcd-snapshot.md, and rancher/rke2-docs, docs/datastore/backup_restore.md.
 */
import { quote } from "../../../base/text/shell-quote.ts";
import type { FixStep } from "../../../contract/diagnosis.ts";
import { PLATFORM_NAMES } from "../../../contract/platforms.ts";
import { argument } from "../../findings/index.ts";
import { accessWith, inEtcdContainer, onLocalhost, ownClient, whereToRun } from "../etcdctl.ts";
import type { Procedures } from "../procedures.ts";
import type { MemberFacts, Situation } from "../situation.ts";
import { chain, diagnosed, keepAsOld, keepCopy, latencyFromMetrics, overSsh, sentences, step } from "../steps.ts";
import { journalOf } from "./systemd.ts";

export type Program = "k3s" | "rke2";

export const PRODUCTS = {
  k3s: { unit: "k3s", page: "https://docs.k3s.io/cli/etcd-snapshot" },
  rke2: { unit: "rke2-server", page: "https://docs.rke2.io/datastore/backup_restore" },
} as const;
export const MEMBER_CONTROLLER = "https://github.com/k3s-io/k3s/blob/v1.27.9%2Bk3s1/pkg/etcd/member_controller.go";

export const defaultDataDir = (program: Program): string => `/var/lib/rancher/${program}`;
export const configFile = (program: Program): string => `/etc/rancher/${program}/config.yaml`;
/** the directory with etcd's data and the local snapshots */
export const dbDirectory = (dataDir: string): string => `${dataDir}/server/db`;

/** RKE2's containers of etcd and the API server outlive its unit. */
export const killAll = (program: Program, dataDir: string): string =>
  program === "rke2" ? `RKE2_DATA_DIR=${quote(dataDir)} rke2-killall.sh` : "";
export const stopServer = (program: Program, dataDir: string): string =>
  chain(`systemctl stop ${PRODUCTS[program].unit}`, killAll(program, dataDir));
export const startServer = (program: Program): string => `systemctl start --no-block ${PRODUCTS[program].unit}`;

export const clusterReset = (program: Program, dataDir?: string): string =>
  `${program} server --cluster-reset${dataDir === undefined ? "" : ` --data-dir=${quote(dataDir)}`}`;
/** @param snapshot a shell word for an absolute path */
export const restoreFlags = (snapshot: string): string => `--etcd-s3=false --cluster-reset-restore-path=${snapshot}`;

/** An etcdctl that the operator has installed on a server. */
export function hostEtcdctl(dataDir: string): string {
  const tls = `${dataDir}/server/tls/etcd`;
  return onLocalhost(2379, { ca: `${tls}/server-ca.crt`, cert: `${tls}/client.crt`, key: `${tls}/client.key` });
}

/** https://github.com/rancher/rancher-docs/issues/1452 */
function containerEtcdctl(dataDir: string): string {
  const tls = `${dataDir}/server/tls/etcd`;
  const crictl = `${quote(`${dataDir}/bin/crictl`)} --config ${quote(`${dataDir}/agent/etc/crictl.yaml`)}`;
  const files = { ca: `${tls}/server-ca.crt`, cert: `${tls}/server-client.crt`, key: `${tls}/server-client.key` };
  return inEtcdContainer(files, crictl);
}

/** A log can have the directory of the temporary etcd, which is a copy. */
function dataDirOf(program: Program, { dataDirectory = "" }: MemberFacts): string {
  return /^(\/.+)\/server\/db\/etcd(-tmp)?\/?$/.exec(dataDirectory)?.[1] ?? defaultDataDir(program);
}

/** A member's name is that of its node with a random suffix. */
const nodeOf = ({ name = "" }: MemberFacts): string | undefined => /^(.+)-[0-9a-f]{8}$/.exec(name)?.[1];

function proceduresOf(program: Program): Procedures {
  const [product, { unit, page }] = [PLATFORM_NAMES[program], PRODUCTS[program]];
  const dataDir = (situation: Situation): string => dataDirOf(program, situation);
  const db = (situation: Situation): string => quote(dbDirectory(dataDir(situation)));
  const restart = `systemctl restart ${unit}`;
  const needsServer = `Its ${configFile(program)} needs \`server:\` with the address of a running server, or it starts a cluster of its own.`;
  const stop = (situation: Situation, where: string): FixStep =>
    step(
      sentences(`On ${where}, stop ${product}.`, program === "rke2" ? "This also kills every pod on the host." : ""),
      stopServer(program, dataDir(situation)),
    );
  const rejoin = (situation: Situation, text: string): FixStep =>
    step(`${text} ${needsServer}`, chain(keepAsOld(db(situation)), `systemctl start ${unit}`));
  const remove = (situation: Situation): FixStep[] => [
    step(
      "From a server that works, delete the member's node, which also removes the member.",
      `kubectl delete node ${argument(nodeOf(situation) ?? "NODE")}`,
    ),
  ];
  const reset = (situation: Situation, text: string, flags = ""): FixStep[] => [
    step(
      `${text} First comment out \`server:\` in its ${configFile(program)} and config.yaml.d. Add any flags that its unit passes, except --server. If Rancher provisioned the cluster, restore it in Rancher instead. See ${page}`,
      sentences(clusterReset(program, dataDir(situation)), flags),
    ),
    step("When the reset has exited, start that server. It is now a cluster of one.", startServer(program)),
    rejoin(situation, "On each other server, one at a time, move the old files aside and start it."),
  ];
  const client = ownClient((situation, target) => {
    const where = whereToRun(situation, target, "server");
    return program === "k3s"
      ? { program: hostEtcdctl(dataDir(situation)), note: `${where} K3s does not install etcdctl.` }
      : { program: containerEtcdctl(dataDir(situation)), note: where };
  });
  return {
    hasShell: true,
    page,
    dataDirectory: (member) => `${dbDirectory(dataDirOf(program, member))}/etcd`,
    access: accessWith(client),
    // rancher/rke2-docs, docs/reference/logging.md
    log: (host) =>
      step(
        `Diagnose the log of ${product} and its etcd on ${host ?? "a server"}.`,
        diagnosed(
          overSsh(
            host,
            journalOf(unit) + (program === "rke2" ? "; cat /var/log/pods/kube-system_etcd-*/etcd/*.log" : ""),
          ),
        ),
      ),
    // The port is from https://github.com/rancherlabs/support-tools/pull/434.
    diskLatency: latencyFromMetrics,
    start: () => step(`Start ${product}, and check that its node becomes Ready.`, restart),
    remove,
    replace(situation, isListed) {
      const server = nodeOf(situation) ?? "the affected server";
      return [
        stop(situation, server),
        ...(isListed ? remove(situation) : []),
        rejoin(situation, `On ${server}, move the old files aside, and start it. It joins as a new member.`),
        step("Check that the node becomes Ready.", "kubectl get nodes"),
      ];
    },
    lostQuorum: (situation) => [
      stop(situation, "every server"),
      step(
        "On every server, copy the files. `quorum-lab diagnose` on the copies says which server has the newest data.",
        keepCopy(db(situation)),
      ),
      ...reset(situation, "Reset the cluster to that server, which keeps its data."),
    ],
    prepareRestore: (situation) => [
      step(
        "The old files are kept, so check that their volume has space for a second copy.",
        `df -h ${db(situation)} && du -sh ${db(situation)}`,
      ),
      stop(situation, "every server"),
    ],
    restore: (situation, { file }) =>
      reset(
        situation,
        `Copy ${file} to one server, and restore it there. That server needs the cluster's token in ${dataDir(situation)}/server/token.`,
        `\\\n  ${restoreFlags(`"$PWD"/${file}`)}`,
      ),
    // `Test` in etcd.go defragments and disarms at each start. The setting is from rancher/rke2-docs,
    // docs/reference/tune-etcd-large-installations.md.
    freeSpace: (situation) => [
      step(
        "See how large the database is. The default quota is 2 GiB.",
        `ls -lh ${quote(`${dbDirectory(dataDir(situation))}/etcd/member/snap/db`)}`,
      ),
      step(
        `Restart one server at a time. ${product} defragments its member and disarms the alarm when it starts.`,
        restart,
      ),
      step(
        `If the alarm returns, or ${product} exits, raise the quota on every server and restart again: pass --etcd-arg=quota-backend-bytes=4294967296, or add it under \`etcd-arg:\` in ${configFile(program)}. \`quorum-lab backup size\` shows what fills a snapshot.`,
      ),
    ],
    // k3s-io/docs, docs/cli/certificate.md; rancher/rke2-docs, docs/security/certificates.md
    renewCertificates: () => [
      step(
        `Restart one server at a time. ${product} renews expired certificates when it starts, except those of its CAs.`,
        restart,
      ),
    ],
    // https://github.com/k3s-io/k3s/issues/3551 and https://github.com/rancher/rke2/issues/5651
    changeAddress: (situation) => [
      step(
        `If the host still has the address that the cluster lists, ${product} has chosen another interface. Set \`node-ip:\` to the listed address in ${configFile(program)}, and restart it. Nothing else is needed.`,
        restart,
      ),
      step(
        `Otherwise the member cannot keep its place. While the other servers have a quorum and the data, delete its node and join it again without ${dbDirectory(dataDir(situation))}. If it is the only server, stop it, copy that directory, and run \`${clusterReset(program)}\`, which stores the new address.`,
      ),
    ],
  };
}

export const K3S = proceduresOf("k3s");
export const RKE2 = proceduresOf("rke2");
