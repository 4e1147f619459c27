/**
 * K3s and RKE2, which share their code for etcd (k3s-io/k3s, pkg/etcd/etcd.go). The reset and the restore follow
 * k3s-io/docs, docs/cli/etcd-snapshot.md, and rancher/rke2-docs, docs/datastore/backup_restore.md.
 */
import { quote } from "../../../base/text/shell-quote.ts";
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import { PLATFORM_NAMES } from "../../../contract/diagnosis/platforms.ts";
import { argument } from "../../findings/index.ts";
import { COPY_AND_CHECK, copyingFirst, copyOne, filesOverSsh, oneNode, type Source } from "../copies.ts";
import { accessWith, inEtcdContainer, onLocalhost, ownClient, whereToRun } from "../etcdctl.ts";
import { refuseUnless } from "../guards.ts";
import type { Procedures } from "../procedures.ts";
import type { MemberFacts, Situation } from "../situation.ts";
import { chain, continued, latencyFromMetrics, sentences, step } from "../steps.ts";
import { asStep, asSteps, ROLES, type VendorStep, type VendorSteps } from "../vendor-step.ts";

export type Program = "k3s" | "rke2";

export const PRODUCTS = {
  k3s: { unit: "k3s", page: "https://docs.k3s.io/cli/etcd-snapshot" },
  rke2: { unit: "rke2-server", page: "https://docs.rke2.io/datastore/backup_restore" },
} as const;

export const defaultDataDir = (program: Program): string => `/var/lib/rancher/${program}`;
export const configFile = (program: Program): string => `/etc/rancher/${program}/config.yaml`;
/** the directory with etcd's data and the local snapshots */
export const dbDirectory = (dataDir: string): string => `${dataDir}/server/db`;

/** RKE2's containers of etcd and the API server outlive its unit. */
export const killAll = (program: Program, dataDir: string): string =>
  program === "rke2" ? `RKE2_DATA_DIR=${quote(dataDir)} rke2-killall.sh` : "";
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

/** Rancher writes its drop-in as JSON. */
export const SERVER_OPTION = '^ *"?server"?:[^#]*https';

/**
 * Without etcd's files, a server starts a cluster of its own unless it has `server:`, and then exits unless it also has a token
 * (`shouldBootstrapLoad` in k3s-io/k3s, pkg/cluster/bootstrap.go; rancher/rke2-docs, docs/install/ha.md). The first server often
 * has no token in its settings, because it generated the file `server/token` (https://docs.k3s.io/cli/token).
 */
function canJoin(program: Program, dataDir: string): string {
  const [{ unit }, prefix] = [PRODUCTS[program], program.toUpperCase()];
  const files = `${configFile(program)}{,.d/*.yaml} /etc/{default,sysconfig}/${unit}`;
  const has = (pattern: string): string => `grep -qE ${quote(pattern)} <<< "$settings"`;
  return chain(
    `settings=$(grep -hs . ${files} \\\n  /etc/systemd/system/${unit}.service.env; systemctl cat ${unit})`,
    refuseUnless(has(`${SERVER_OPTION}|^[^#]*(--server|${prefix}_URL=.*https)`), "Set server: first."),
    refuseUnless(
      has(`^ *"?token(-file)?"?:[^#]*\\w|^[^#]*(--token|${prefix}_TOKEN(_FILE)?=.*\\w)`),
      `Set token: first, to the content of ${dataDir}/server/token on a running server.`,
    ),
  );
}

/** RKE2's kubectl is not on the path (rancher/rke2-docs, docs/install/quickstart.md and docs/reference/cli_tools.md). */
const kubectl = (program: Program, dataDir: string): string =>
  program === "k3s" ? "kubectl" : `KUBECONFIG=/etc/rancher/rke2/rke2.yaml ${quote(`${dataDir}/bin/kubectl`)}`;

/** The procedures that a fix and the runbook share. Each follows a copy from `source`. */
export interface K3sSteps {
  readonly source: Source;
  /** @param snapshot a shell word for an absolute path; without it, the survivor keeps its data */
  reset(snapshot?: string): VendorSteps<"stop" | "reset" | "start" | "rejoin">;
  /** @param node a shell word for the name of the Node object */
  replace(node: string): VendorSteps<"stop" | "remove" | "rejoin" | "check">;
  readonly freeSpace: VendorSteps<"restart">;
}

export function k3sSteps(program: Program, dataDir: string): K3sSteps {
  const [product, { unit }, db] = [PLATFORM_NAMES[program], PRODUCTS[program], quote(dbDirectory(dataDir))];
  const stop = (title: string, role: VendorStep["role"] & string): VendorStep => ({
    title,
    role,
    text: sentences(`Stop ${product}.`, program === "rke2" ? "This also kills every pod on the host." : ""),
    command: chain(`systemctl stop ${unit}`, killAll(program, dataDir)),
  });
  const rejoin = (title: string, role: VendorStep["role"] & string, last = ""): VendorStep => ({
    title,
    role,
    text: sentences(
      "Move the old files aside, and join. Its config.yaml needs `token:`, and `server:` with the address of a running server.",
      last,
    ),
    command: chain(
      canJoin(program, dataDir),
      `{ [ ! -e ${db} ] || mv -T --backup=numbered ${db}{,.before-recovery}; }`,
      `systemctl start ${unit}`,
    ),
  });
  return {
    source: filesOverSsh(`${dbDirectory(dataDir)}/etcd`),
    reset(snapshot) {
      const role = snapshot === undefined ? ROLES.survivor : ROLES.restored;
      return {
        stop: stop("Stop every server", ROLES.controlPlane),
        reset: {
          title: snapshot === undefined ? "Reset the survivor" : "Restore one server",
          role,
          text: `Comment out \`server:\` in config.yaml and config.yaml.d, and ${snapshot === undefined ? "reset the cluster, which keeps this server's data" : "restore the snapshot, which needs the cluster's `server/token`"}. Add any flags that the unit passes, except --server.`,
          command: continued(clusterReset(program, dataDir), snapshot === undefined ? "" : restoreFlags(snapshot)),
        },
        start: {
          title: "Start that server",
          role,
          text: "When that has exited, start it.",
          command: startServer(program),
        },
        rejoin: rejoin(
          "Rejoin the other members, one at a time",
          ROLES.others,
          "Do one at a time. Then put `server:` back on the server that you reset.",
        ),
      };
    },
    replace: (node) => ({
      stop: stop("Stop the broken server", ROLES.replaced),
      // k3s-io/k3s, pkg/etcd/member_controller.go
      remove: {
        title: "Remove its member",
        role: ROLES.healthy,
        text: "Delete the broken server's node, which also removes its member.",
        command: `${kubectl(program, dataDir)} delete node ${node}`,
      },
      rejoin: rejoin("Join it as a new member", ROLES.replaced),
      check: {
        title: "Check the node",
        role: ROLES.healthy,
        text: "Check that the node becomes Ready.",
        command: `${kubectl(program, dataDir)} get nodes`,
      },
    }),
    // `Test` in etcd.go defragments and disarms at each start. The setting is from rancher/rke2-docs,
    // docs/reference/tune-etcd-large-installations.md.
    freeSpace: {
      restart: {
        title: "Restart one server at a time",
        role: ROLES.controlPlane,
        text: `Restart one server at a time. ${product} defragments its member and disarms the alarm when it starts. If the alarm returns, or ${product} exits, raise the quota on every server and restart again: pass --etcd-arg=quota-backend-bytes=4294967296, or add it under \`etcd-arg:\` in config.yaml. \`quorum-lab backup size\` shows what fills the copy.`,
        command: `systemctl restart ${unit}`,
      },
    },
  };
}

function proceduresOf(program: Program): Procedures {
  const [product, { unit, page }] = [PLATFORM_NAMES[program], PRODUCTS[program]];
  const dataDir = (situation: Situation): string => dataDirOf(program, situation);
  const stepsOf = (situation: Situation): K3sSteps => k3sSteps(program, dataDir(situation));
  const replace = (situation: Situation): ReturnType<K3sSteps["replace"]> =>
    stepsOf(situation).replace(argument(nodeOf(situation) ?? "NODE_NAME"));
  const restart = `systemctl restart ${unit}`;
  const inRancher = "If Rancher provisioned the cluster, restore it in Rancher instead.";
  const copy = (situation: Situation): FixStep => {
    const { source } = stepsOf(situation);
    return asStep(copyOne(source, oneNode(source, situation, "self")));
  };
  const client = ownClient((situation, target) => {
    const where = whereToRun(situation, target, "server");
    return program === "k3s"
      ? { program: hostEtcdctl(dataDir(situation)), note: `${where} K3s does not install etcdctl.` }
      : { program: containerEtcdctl(dataDir(situation)), note: where };
  });
  const procedures: Procedures = {
    hasShell: true,
    page,
    dataDirectory: (member) => `${dbDirectory(dataDirOf(program, member))}/etcd`,
    access: accessWith(client),
    // The port is from https://github.com/rancherlabs/support-tools/pull/434.
    diskLatency: latencyFromMetrics,
    start: () =>
      step(
        `Start ${product}, and check that its node becomes Ready. If it already runs, ${COPY_AND_CHECK}, and then restart it.`,
        `systemctl start ${unit}`,
      ),
    remove: (situation) => [asStep(replace(situation).remove)],
    replace(situation, isListed) {
      const { stop, remove, rejoin, check } = replace(situation);
      const role = nodeOf(situation) ?? (situation.name || ROLES.replaced);
      return [{ ...stop, role }, ...(isListed ? [remove] : []), { ...rejoin, role }, check].map(asStep);
    },
    lostQuorum: (situation) => [
      step(
        `\`quorum-lab diagnose "$copies"/*\` names the server with the newest data: that is the survivor. ${inRancher}`,
      ),
      ...asSteps(stepsOf(situation).reset()),
    ],
    prepareRestore: (situation) => [
      step(
        `The old files are kept, so check on each server that there is space for a second copy. ${inRancher}`,
        `df -h ${quote(dbDirectory(dataDir(situation)))} && du -sh ${quote(dbDirectory(dataDir(situation)))}`,
      ),
      asStep(stepsOf(situation).reset().stop),
    ],
    restore: (situation, { file }) => [
      step(`Copy ${file} to the current directory of one server.`),
      ...asSteps(stepsOf(situation).reset(`"$PWD"/${file}`)).slice(1),
    ],
    freeSpace: (situation) => [
      step(
        "See how large the database is. The default quota is 2 GiB.",
        `ls -lh ${quote(`${dbDirectory(dataDir(situation))}/etcd/member/snap/db`)}`,
      ),
      ...asSteps(stepsOf(situation).freeSpace),
    ],
    // k3s-io/docs, docs/cli/certificate.md; rancher/rke2-docs, docs/security/certificates.md
    renewCertificates: (situation) => [
      copy(situation),
      step(
        `Restart one server at a time. ${product} renews expired certificates when it starts, except those of its CAs.`,
        restart,
      ),
    ],
    // https://github.com/k3s-io/k3s/issues/3551 and https://github.com/rancher/rke2/issues/5651
    changeAddress: (situation) => [
      // The peer URL has the old address.
      copy({ ...situation, peerUrls: undefined }),
      step(
        `If the host still has the address that the cluster lists, ${product} has chosen another interface. Set \`node-ip:\` to the listed address in ${configFile(program)}, and restart it. Nothing else is needed.`,
        restart,
      ),
      step(
        `Otherwise the member cannot keep its place. While the other servers have a quorum and the data, delete its node, move ${dbDirectory(dataDir(situation))} aside, and join it again with \`server:\` and \`token:\`. If it is the only server, stop it, and run \`${clusterReset(program)}\`, which stores the new address.`,
      ),
    ],
  };
  return copyingFirst(procedures, (situation) => stepsOf(situation).source);
}

export const K3S = proceduresOf("k3s");
export const RKE2 = proceduresOf("rke2");
