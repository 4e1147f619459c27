/** Decides whether a path from the user's cluster can be used on a lab host. Pure. */
import type { Flavour } from "../../contract/labs/state.ts";
import { KUBE_PKI } from "../../hosts/apiserver/kubernetes-pki.ts";
import { etcdPkiOf } from "../../hosts/member/lab-pki.ts";
import { SERVICE_NAMES_FILE } from "../../hosts/member/service-names.ts";

/** In a directory that the API server's pod mounts. */
export const ENCRYPTION_FILE = "/etc/kubernetes/pki/encryption-config.yaml";

const under = (directory: string, names: string): string[] => names.split(" ").map((name) => `${directory}/${name}`);

/** The files and directories that a host has, or that its programs create, read or empty. */
const HOST_PATHS = [
  ...under("", "bin dev lib proc root run sbin sys tmp"),
  ...under("/usr", "bin lib libexec sbin share local/bin local/share"),
  ...under("/var", "log run spool lib/containerd lib/dpkg lib/kubelet lib/systemd"),
  ...under("/opt", "cni real-etcd"),
  ...under("/etc", "apt ca-certificates cni containerd cron.d crontab environment everybody-is-root fstab group"),
  ...under("/etc", "hostname hosts machine-id modules-load.d os-release passwd profile profile.d sysctl.conf sysctl.d"),
  ...under("/etc", "systemd bash.bashrc default/kubelet ssl/openssl.cnf ssl/certs/ca-certificates.crt"),
  ...under(
    "/etc/kubernetes",
    "manifests admin.conf super-admin.conf kubelet.conf scheduler.conf controller-manager.conf",
  ),
  ...under("/etc/kubernetes", "etcd.yaml kube-apiserver.yaml kube-scheduler.yaml kube-controller-manager.yaml"),
  ...Object.values(KUBE_PKI),
  ENCRYPTION_FILE,
  SERVICE_NAMES_FILE,
];
/** Others may put files in these, but not replace them. */
const SHARED_DIRECTORIES = ["/home", "/var/backups"];

/** Leaves room for the lab's directory, and for the suffixes that a recovery appends. */
const BYTES_MAX = 160;

/** Whether the text survives in unit, environment and YAML files, and in file names. */
export const isStorable = (text: string): boolean =>
  text !== "" && Buffer.byteLength(text) <= BYTES_MAX && !/[\p{C}\p{Zl}\p{Zp}]/u.test(text);

/** macOS and Windows ignore case, and macOS also Unicode normalization. */
const folded = (path: string): string => `${path.normalize("NFD").toLowerCase()}/`;

export const isInside = (path: string, directory: string): boolean => path.startsWith(`${directory}/`);

/** The paths that are in use on one host. */
export class HostPaths {
  private readonly used: string[];

  constructor(flavour: Flavour) {
    const { clientName: _, ...certificates } = etcdPkiOf(flavour);
    this.used = [...HOST_PATHS, ...Object.values(certificates)].map(folded);
  }

  /** Reserves all of the paths, or none. @returns false if one is unusable, or is, contains or is inside a used one */
  claim(...paths: readonly string[]): boolean {
    const claimed: string[] = [];
    for (const path of paths) {
      const own = folded(path);
      const overlaps = (other: string): boolean => own.startsWith(other) || other.startsWith(own);
      if (!isUsable(path) || [...this.used, ...claimed].some(overlaps)) return false;
      claimed.push(own);
    }
    this.used.push(...claimed);
    return true;
  }

  /** Reserves the first free one of `path`, `path-2`, ... or, if a file is in their way, a path in the root directory. */
  claimDefault(path: string): string {
    for (let count = 1; ; count++) {
      const candidates = [path, `/${path.split("/").at(-1)!}`].map((one) => (count === 1 ? one : `${one}-${count}`));
      const free = candidates.find((one) => this.claim(one));
      if (free !== undefined) return free;
    }
  }
}

function isUsable(path: string): boolean {
  const [first, ...names] = path.split("/");
  return (
    isStorable(path) &&
    first === "" &&
    names.every((name) => !["", ".", ".."].includes(name)) &&
    !SHARED_DIRECTORIES.some((shared) => folded(shared) === folded(path))
  );
}
