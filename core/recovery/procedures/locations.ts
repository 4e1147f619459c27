/** Where each platform keeps etcd's files and logs by default, and the command that copies them from a host. */
import type { Platform } from "../../contract/diagnosis/platforms.ts";
import { dbDirectory, defaultDataDir, PRODUCTS } from "./platforms/k3s.ts";
import { DATA_DIR as OPENSHIFT_DATA_DIR } from "./platforms/openshift.ts";
import { K0S, RKE1 } from "./platforms/others.ts";
import { overSsh } from "./steps.ts";

/** A pod's logs are in NAMESPACE_NAME_UID/CONTAINER below it (kubernetes/kubernetes, pkg/kubelet/kuberuntime/helpers.go). */
export const POD_LOGS = "/var/log/pods";
/** A journal can have gigabytes, and only its end shows a problem that lasts. */
const JOURNAL_LINES = 50_000;

export interface Location {
  /** etcd's --data-dir, as a path on the host */
  readonly data: string;
  /** how the directories of its static pod in `POD_LOGS` begin */
  readonly pod?: string;
  /** the unit whose journal has the log of etcd, or of the program that manages it */
  readonly unit?: string;
  /** the Docker container */
  readonly container?: string;
  /** who logs in and uses sudo, if root cannot */
  readonly user?: string;
}

const STATIC_POD = "kube-system_etcd-";

export const LOCATIONS = {
  kubeadm: { data: "/var/lib/etcd", pod: STATIC_POD },
  systemd: { data: "/var/lib/etcd", unit: "etcd" },
  k3s: { data: `${dbDirectory(defaultDataDir("k3s"))}/etcd`, unit: PRODUCTS.k3s.unit },
  // https://docs.rke2.io/reference/logging
  rke2: { data: `${dbDirectory(defaultDataDir("rke2"))}/etcd`, unit: PRODUCTS.rke2.unit, pod: STATIC_POD },
  // https://docs.k0sproject.io/head/directories/
  k0s: { data: K0S.data, unit: K0S.unit },
  openshift: { data: OPENSHIFT_DATA_DIR, pod: "openshift-etcd_etcd-", user: "core" },
  // rancher/rancher-docs, docs/troubleshooting/kubernetes-components/troubleshooting-etcd-nodes.md
  rke1: { data: RKE1.data, container: "etcd" },
} as const satisfies Partial<Record<Platform, Location>>;

export const journalArguments = (unit: string): string[] => ["-u", unit, "-n", `${JOURNAL_LINES}`, "-o", "short-iso"];

/**
 * Writes HOST.tar.gz, with the logs and `member`. The shell sorts `wal` after `snap`, so the WAL of a running member is
 * not older than its database. Links are followed, because people move the WAL to another disk with them.
 */
export function collectCommand({ data, pod, unit, container, user }: Location): string {
  const pods = pod === undefined ? "" : ` ${POD_LOGS.slice(1)}/${pod}*/etcd`;
  const tar = `cd / && tar -czhf - ${data.slice(1)}/member/*${pods}`;
  const log = container ? `docker logs ${container}` : unit && `journalctl ${journalArguments(unit).join(" ")}`;
  // tar needs a file. /run is in memory, so this works on a full disk too.
  const file = `${container ?? unit}.log`;
  const script = log ? `d=$(mktemp -d -p /run) || exit; ${log} > $d/${file} 2>&1; ${tar} -C $d ${file}; rm -r $d` : tar;
  return `${overSsh(undefined, user === undefined ? script : `sudo sh -c "${script}"`, user)} > HOST.tar.gz`;
}
