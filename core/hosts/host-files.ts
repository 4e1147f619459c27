/** The initial files of a host: etcd's configuration, unit files, programs and root's home directory. */
import { dirname } from "node:path";
import type { HostAddress } from "./addresses.ts";
import type { HostTree } from "./files/host-tree.ts";
import { makeStandardDirectories } from "./files/standard-directories.ts";
import { programFile } from "../userland/web/releases.ts";
import { UnitDirectories } from "./units/unit-directories.ts";
import { provisionPackages } from "./kubelet/kubelet-files.ts";
import { APISERVER_UNIT, apiserverUnit } from "./apiserver/apiserver-unit.ts";
import type { Flavour, RealEtcdRelease } from "../contract/labs/state.ts";
import {
  clientUrlOf,
  CONFIG_FILE,
  etcdConfig,
  etcdUnit,
  type MemberPlan,
  PROFILE_FILE,
  profile,
} from "./member/member-files.ts";
import { asUuid, idOf } from "../userland/kernel/machine.ts";
import { PKI } from "./member/lab-pki.ts";
import { SERVICE_NAMES_FILE } from "./member/service-names.ts";
import { FIRST_ACCOUNTS } from "../userland/accounts.ts";
import { CONFIG_PATH, DEFAULT_CONFIG } from "../userland/tools/openssl/config.ts";
import { chmodSync, existsSync, mkdirSync } from "../base/platform/permissions/fs.ts";
import { statAt, unlessPathConflict } from "../base/platform/node/path-conflicts.ts";
import { RELEASES_DIRECTORY } from "./real-etcd/releases.ts";
import { replaceFile } from "../base/platform/confinement/fs.ts";

export const UNIT_DIRECTORY = "/etc/systemd/system";
export const ETCD_UNIT = `${UNIT_DIRECTORY}/etcd.service`;

const CONTAINERD = `[Unit]
Description=containerd container runtime
Documentation=https://containerd.io

[Service]
ExecStart=/usr/bin/containerd
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`;

const CRON = `[Unit]
Description=Regular background program processing daemon
Documentation=man:cron(8)

[Service]
ExecStart=/usr/sbin/cron -f
Restart=on-failure

[Install]
WantedBy=multi-user.target
`;

export interface HostPlan {
  readonly all: readonly HostAddress[];
  readonly member: MemberPlan;
  /** etcd is not set up yet: the host has only the extracted binaries in /root. */
  readonly spare: boolean;
  /** A kubeadm worker node. It is also `spare`. */
  readonly worker: boolean;
  /** "" if the host is in no zone */
  readonly zone: string;
  readonly auth: boolean;
  readonly flavour: Flavour;
  /** kube-apiserver is enabled on this host. */
  readonly kubernetes: boolean;
  /** The lab holds a copy of a user's backup, which no program on the host may change by itself. */
  readonly rehearsal: boolean;
}

/** Writes missing files. Existing files are left as the user edited them. */
export function provisionHost(tree: HostTree, plan: HostPlan, releases: readonly RealEtcdRelease[] = []): void {
  const { all, member, spare } = plan;
  makeStandardDirectories(tree);
  const programs = ["etcd", "etcdctl", "etcdutl"];
  // With the version of real etcd, so that a copy of the lab emulates that version and does not upgrade its data.
  const fileOf = (program: string): string =>
    programFile(program, programs.includes(program) ? member.real : undefined);
  // As after downloading and extracting a release: the binaries are in the shell's initial directory.
  for (const program of programs) write(tree, `/root/${program}`, fileOf(program), 0o755);
  for (const { version } of releases)
    for (const program of programs)
      write(tree, `${RELEASES_DIRECTORY}/v${version}/${program}`, programFile(program, version), 0o755);
  installUnit(tree, "cron.service", CRON);
  write(tree, "/etc/hostname", `${member.own.host}\n`);
  write(tree, "/etc/machine-id", `${idOf("machine", member.own.host)}\n`);
  write(tree, "/sys/class/dmi/id/product_uuid", `${asUuid(idOf("product", member.own.host))}\n`);
  for (const [name, text] of Object.entries(FIRST_ACCOUNTS)) write(tree, `/etc/${name}`, text);
  write(
    tree,
    "/etc/os-release",
    'PRETTY_NAME="Quorum Lab host"\nNAME="Quorum Lab"\nID=quorum-lab\nHOME_URL="https://etcd.io/"\n',
  );
  write(
    tree,
    "/etc/hosts",
    ["127.0.0.1\tlocalhost", ...all.map((host) => `${host.address}\t${host.host}`)].join("\n") + "\n",
  );
  write(
    tree,
    "/etc/fstab",
    "# <file system> <mount point> <type> <options> <dump> <pass>\n/dev/vda1 / ext4 defaults 0 1\n",
  );
  write(tree, CONFIG_PATH, DEFAULT_CONFIG);
  if (plan.flavour === "kubeadm") {
    provisionPackages(tree, member.kubernetes);
    installUnit(tree, "containerd.service", CONTAINERD);
    for (const program of programs) write(tree, `/usr/local/bin/${program}`, fileOf(program), 0o755);
  }
  // On kubeadm hosts these run as static pods, not as units.
  if (spare || plan.flavour === "kubeadm") return;
  for (const program of [...programs, "kube-apiserver"])
    write(tree, `/usr/local/bin/${program}`, fileOf(program), 0o755);
  if (plan.rehearsal && statAt(tree, SERVICE_NAMES_FILE) !== undefined) return;
  const config = etcdConfig(member);
  if (config !== undefined) write(tree, CONFIG_FILE, config);
  write(tree, ETCD_UNIT, etcdUnit(member));
  write(
    tree,
    APISERVER_UNIT,
    apiserverUnit(member.own, { url: clientUrlOf(member.own, member.tls), ca: member.tls ? PKI.ca : undefined }),
  );
  const exports = profile(member.tls, plan.auth);
  if (exports !== undefined) write(tree, PROFILE_FILE, exports);
}

/** Like a package install: a newly installed unit is enabled. */
function installUnit(tree: HostTree, name: string, text: string): void {
  const file = `/usr/lib/systemd/system/${name}`;
  if (write(tree, file, text))
    unlessPathConflict(() => new UnitDirectories(tree).enable(name, file, ["multi-user.target"]));
}

/** @returns whether the file was missing and has been created */
function write(tree: HostTree, name: string, text: string, mode = 0o644): boolean {
  const written = unlessPathConflict(() => {
    const path = tree.real(name);
    if (existsSync(path)) return false;
    mkdirSync(dirname(path), { recursive: true });
    replaceFile(path, text, mode);
    // Windows does not store file modes itself.
    chmodSync(path, mode);
    return true;
  });
  return written === true;
}
