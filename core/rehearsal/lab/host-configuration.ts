/** Replaces the default configuration of a new lab's host with one that resembles the user's. */
import { posix } from "node:path";
import {
  appendFileSync,
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "../../base/platform/permissions/fs.ts";
import type { ControlPlaneProfile, EtcdService } from "../../contract/rehearsal/state.ts";
import { APISERVER_UNIT } from "../../hosts/apiserver/apiserver-unit.ts";
import { ETCD_UNIT, UNIT_DIRECTORY } from "../../hosts/host-files.ts";
import { preparedPlan } from "../../hosts/kubelet/prepared-plan.ts";
import { etcdPkiOf, type EtcdPkiPaths } from "../../hosts/member/lab-pki.ts";
import { clientUrlOf, CONFIG_FILE, peerUrlOf, PROFILE_FILE } from "../../hosts/member/member-files.ts";
import { DEFAULT_NAMES, SERVICE_NAMES_FILE, serviceNamesText } from "../../hosts/member/service-names.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import type { Argument } from "../../programs/kubeadm/configuration.ts";
import { apiserverFlags, COMPONENTS, manifestOf, manifestPath } from "../../programs/kubeadm/files/manifests.ts";
import { Accounts } from "../../userland/accounts.ts";
import type { MemberLayout } from "./layout.ts";
import { ENCRYPTION_FILE, isInside } from "./paths.ts";
import { etcdUnitFiles, execStart, type Settings, unitText } from "./unit-files.ts";

export interface HostConfiguration {
  readonly member: MemberLayout;
  readonly service: EtcdService;
  readonly initialCluster: string;
  readonly tuning: Settings;
  readonly controlPlane: Omit<ControlPlaneProfile, "hosts"> | null;
  readonly encryptionConfig: string | undefined;
}

const SERVICE_ID = 998;

const argumentsOf = (settings: Settings): Argument[] =>
  Object.entries(settings).map(([name, value]) => ({ name, value }));

export function configureHost(host: SimulatedHost, configuration: HostConfiguration): void {
  const { service, member, controlPlane } = configuration;
  const pki = etcdPkiOf(host.kubeadm === undefined ? "systemd" : "kubeadm");
  removeDefaults(host);
  copyCertificates(host, member, pki);
  const directories = [
    member.dataDir,
    ...(member.walDir === "" || isInside(member.walDir, member.dataDir) ? [] : [member.walDir]),
  ];
  for (const directory of directories) makeDirectory(host, directory, 0o700);
  if (service.form === "manifest") write(host, service.path, etcdManifest(host, configuration, directories), 0o600);
  else {
    for (const [path, text] of Object.entries(etcdUnitFiles(service, unitSettings(host, configuration, pki))))
      write(host, path, text);
    if (service.user !== "") giveToUser(host, service.user, directories, pki);
  }
  const names = service.form === "manifest" ? { manifest: posix.basename(service.path) } : { unit: service.unit };
  write(host, SERVICE_NAMES_FILE, serviceNamesText({ ...DEFAULT_NAMES, ...names }));
  const units = controlPlane === null ? [] : writeControlPlane(host, controlPlane, configuration.encryptionConfig, pki);
  host.reload();
  for (const unit of [...(service.form === "manifest" ? [] : [service.unit]), ...units])
    host.services.setEnabled(unit, true);
}

/** Including the ETCDCTL_ variables, which would conflict with the flags in the runbook. */
function removeDefaults(host: SimulatedHost): void {
  for (const unit of ["etcd.service", "kube-apiserver.service"])
    if (host.services.has(unit)) host.services.setEnabled(unit, false);
  const manifests = (["etcd", ...COMPONENTS] as const).map(manifestPath);
  for (const path of [ETCD_UNIT, APISERVER_UNIT, CONFIG_FILE, PROFILE_FILE, "/var/lib/etcd", ...manifests])
    rmSync(host.files.real(path), { force: true, recursive: true });
}

/** The paths that exist are the lab's own files for the same purpose. */
function copyCertificates(host: SimulatedHost, { tls }: MemberLayout, pki: EtcdPkiPaths): void {
  const read = (path: string): string => readFileSync(host.files.real(path), "utf8");
  if (!existsSync(host.files.real(tls.ca))) write(host, tls.ca, read(pki.ca));
  if (existsSync(host.files.real(tls.cert))) return;
  write(host, tls.key, (tls.key === tls.cert ? read(pki.clientCert) : "") + read(pki.clientKey), 0o600);
  if (tls.key !== tls.cert) write(host, tls.cert, read(pki.clientCert));
}

function memberSettings({ member, initialCluster }: HostConfiguration): Settings {
  return {
    name: member.name,
    "data-dir": member.dataDir,
    ...(member.walDir !== "" && { "wal-dir": member.walDir }),
    "initial-cluster": initialCluster,
  };
}

function etcdManifest(
  host: SimulatedHost,
  configuration: HostConfiguration,
  [dataDir, walDir]: readonly string[],
): string {
  const plan = preparedPlan(host.memberPlan);
  const settings = { ...memberSettings(configuration), ...configuration.tuning };
  const usual = plan.cluster.etcd.local!;
  const local = {
    ...usual,
    dataDir: dataDir!,
    extraArgs: [...usual.extraArgs!.filter(({ name }) => !(name in settings)), ...argumentsOf(settings)],
    extraVolumes:
      walDir === undefined
        ? []
        : [{ name: "etcd-wal", hostPath: walDir, mountPath: walDir, pathType: "DirectoryOrCreate" }],
  };
  return manifestOf("etcd", { ...plan, cluster: { ...plan.cluster, etcd: { local } } });
}

function unitSettings(host: SimulatedHost, configuration: HostConfiguration, pki: EtcdPkiPaths): Settings {
  const { own } = host.memberPlan;
  const [client, peer] = [clientUrlOf(own, true), peerUrlOf(own, true)];
  return {
    ...memberSettings(configuration),
    "initial-cluster-state": "new",
    "initial-advertise-peer-urls": peer,
    "listen-peer-urls": peer,
    "advertise-client-urls": client,
    "listen-client-urls": client,
    "cert-file": pki.serverCert,
    "key-file": pki.serverKey,
    "trusted-ca-file": pki.ca,
    "client-cert-auth": "true",
    "peer-cert-file": pki.peerCert,
    "peer-key-file": pki.peerKey,
    "peer-trusted-ca-file": pki.ca,
    "peer-client-cert-auth": "true",
    ...configuration.tuning,
  };
}

/** Creates the user, who owns only etcd's directories and keys. */
function giveToUser(host: SimulatedHost, name: string, directories: readonly string[], pki: EtcdPkiPaths): void {
  const { files } = host;
  if (new Accounts(files).user(name) === undefined) {
    appendFileSync(
      files.real("/etc/passwd"),
      `${name}:x:${SERVICE_ID}:${SERVICE_ID}::/nonexistent:/usr/sbin/nologin\n`,
    );
    if (new Accounts(files).row("group", name) === undefined)
      appendFileSync(files.real("/etc/group"), `${name}:x:${SERVICE_ID}:\n`);
  }
  const { uid, gid } = new Accounts(files).user(name)!;
  // etcd creates its WAL directory under a temporary name, next to the final one.
  const walParent = directories.slice(1).map((path) => posix.dirname(path));
  for (const path of [...directories, ...walParent, pki.serverKey, pki.peerKey]) chownSync(files.real(path), uid, gid);
  for (const path of [pki.ca, pki.serverCert, pki.peerCert]) chmodSync(files.real(path), 0o644);
  makeDirectory(host, posix.dirname(pki.ca));
}

/** @returns the units to enable */
function writeControlPlane(
  host: SimulatedHost,
  { form, prefix }: Omit<ControlPlaneProfile, "hosts">,
  encryptionConfig: string | undefined,
  pki: EtcdPkiPaths,
): string[] {
  if (encryptionConfig !== undefined) write(host, ENCRYPTION_FILE, encryptionConfig, 0o600);
  const usual = preparedPlan(host.memberPlan);
  const extraArgs = argumentsOf({
    "etcd-servers": clientUrlOf(host.memberPlan.own, true),
    "etcd-cafile": pki.ca,
    "etcd-prefix": prefix,
    ...(encryptionConfig !== undefined && { "encryption-provider-config": ENCRYPTION_FILE }),
  });
  const plan = { ...usual, cluster: { ...usual.cluster, apiServer: { extraArgs } } };
  if (form === "static-pods") {
    for (const name of COMPONENTS) write(host, manifestPath(name), manifestOf(name, plan), 0o600);
    return [];
  }
  const units = {
    "kube-apiserver": ["Type=notify", execStart(["/usr/local/bin/kube-apiserver", ...apiserverFlags(plan)])],
    "kube-controller-manager": [execStart(["/usr/bin/kube-controller-manager", "--bind-address=127.0.0.1"])],
    "kube-scheduler": [execStart(["/usr/bin/kube-scheduler", "--bind-address=127.0.0.1"])],
    kubelet: [execStart(["/usr/bin/kubelet"])],
  };
  for (const [name, lines] of Object.entries(units))
    write(host, `${UNIT_DIRECTORY}/${name}.service`, unitText(name, [...lines, "Restart=on-failure", "RestartSec=2"]));
  return Object.keys(units);
}

function write(host: SimulatedHost, path: string, text: string, mode = 0o644): void {
  makeDirectory(host, posix.dirname(path));
  writeFileSync(host.files.real(path), text, { mode });
  chmodSync(host.files.real(path), mode);
}

/** Sets the modes explicitly, so that a service user can reach the directory whatever the umask of the lab's process. */
function makeDirectory(host: SimulatedHost, path: string, mode = 0o755): void {
  if (path !== "/") makeDirectory(host, posix.dirname(path));
  mkdirSync(host.files.real(path), { recursive: true });
  chmodSync(host.files.real(path), mode);
}
