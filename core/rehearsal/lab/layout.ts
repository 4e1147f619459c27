/** Chooses the names and paths of the lab's hosts: the user's own wherever a lab host can have them. Pure. */
import { posix } from "node:path";
import type { Flavour } from "../../contract/labs/state.ts";
import type { EtcdService, MemberProfile, TlsFiles } from "../../contract/rehearsal/state.ts";
import { KUBE_PKI } from "../../hosts/apiserver/kubernetes-pki.ts";
import { UNIT_DIRECTORY } from "../../hosts/host-files.ts";
import { etcdPkiOf } from "../../hosts/member/lab-pki.ts";
import { CONFIG_FILE } from "../../hosts/member/member-files.ts";
import { DEFAULT_NAMES, isServiceName } from "../../hosts/member/service-names.ts";
import { MANIFESTS } from "../../programs/kubeadm/configuration.ts";
import { HostPaths, isInside, isStorable } from "./paths.ts";

export type UnitService = Exclude<EtcdService, { form: "manifest" }>;

export interface MemberLayout extends Pick<MemberProfile, "name" | "dataDir" | "walDir"> {
  readonly tls: TlsFiles;
}

interface Layout {
  readonly service: EtcdService;
  readonly members: readonly MemberLayout[];
}

/** Records that the lab uses `own` in place of the user's `given`. @returns `own` */
type Substitute = (what: string, given: string, own: string) => string;

/** The units and manifests that a lab host has for other programs. */
const OTHER_SERVICES =
  /^(?:cron|containerd|haproxy|kubelet|kube-.*)(?:\.\w+)?$|\.(?:service|timer|conf)$|^(?:pki|manifests)$/i;
const VENDOR_UNITS = "/usr/lib/systemd/system";
const SHOWN_CHARS_MAX = 80;

export function layoutOf(
  given: { readonly service: EtcdService; readonly members: readonly MemberProfile[] },
  flavour: Flavour,
  note: (difference: string) => void,
): Layout {
  const substitute: Substitute = (what, value, own) => {
    const shown = value.length > SHOWN_CHARS_MAX ? `${value.slice(0, SHOWN_CHARS_MAX)}...` : value;
    note(`The lab cannot use the ${what} "${shown.replace(/[\p{C}\p{Zl}\p{Zp}]/gu, "?")}" and has ${own} instead.`);
    return own;
  };
  const service =
    given.service.form === "manifest"
      ? manifestOf(given.service.path, substitute)
      : unitOf(given.service, flavour, substitute);
  const names = memberNames(given.members, substitute);
  const members = given.members.map((member, at) => {
    const paths = new HostPaths(flavour);
    paths.claim(service.path);
    const tls = tlsOf(member.tls, flavour, paths, substitute);
    return { name: names[at]!, tls, ...directoriesOf(member, paths, substitute) };
  });
  return { service, members };
}

/** Whether the settings are in the unit file or in a drop-in, and not in a file that the unit names. */
export function unitFileKind({ path, unit }: Pick<UnitService, "path" | "unit">): "unit" | "drop-in" | undefined {
  const files = [UNIT_DIRECTORY, VENDOR_UNITS].map((directory) => `${directory}/${unit}.service`);
  if (files.includes(path)) return "unit";
  const isDropIn = path.endsWith(".conf") && isServiceName(posix.basename(path));
  return isDropIn && files.some((file) => posix.dirname(path) === `${file}.d`) ? "drop-in" : undefined;
}

const isFreeName = (name: string): boolean => isServiceName(name) && !OTHER_SERVICES.test(name);

function manifestOf(path: string, substitute: Substitute): EtcdService {
  const name = posix.basename(path);
  const own = `${MANIFESTS}/${isFreeName(name) ? name : DEFAULT_NAMES.manifest}`;
  return { form: "manifest", path: own === path ? path : substitute("manifest path", path, own) };
}

function unitOf({ form, ...given }: UnitService, flavour: Flavour, substitute: Substitute): UnitService {
  const unit = isFreeName(given.unit) ? given.unit : substitute("unit name", given.unit, DEFAULT_NAMES.unit);
  const user = /^(?:[a-z_][\w.-]{0,31})?$/i.test(given.user) ? given.user : substitute("user name", given.user, "etcd");
  const isUsable =
    unitFileKind({ path: given.path, unit }) === undefined
      ? // a unit file has no way to end a path with these
        form !== "flags" && !/[\s\\]$/.test(given.path) && new HostPaths(flavour).claim(given.path)
      : form !== "yaml";
  const defaults = {
    flags: `${UNIT_DIRECTORY}/${unit}.service`,
    environment: /systemd\/system\//.test(given.path) ? `${UNIT_DIRECTORY}/${unit}.service` : "/etc/default/etcd",
    yaml: CONFIG_FILE,
  };
  return { form, unit, user, path: isUsable ? given.path : substitute("settings file", given.path, defaults[form]) };
}

function memberNames(members: readonly MemberProfile[], substitute: Substitute): string[] {
  const given = members.map(({ name }) => name);
  return given.map((name, at) => {
    // The lab rewrites URLs in --initial-cluster, and must not find one in a name.
    if (isStorable(name) && !/[,=]|:\/\//.test(name) && given.indexOf(name) === at) return name;
    let own = `m${at + 1}`;
    while (given.includes(own)) own += "-lab";
    return substitute("member name", name, own);
  });
}

function tlsOf(given: TlsFiles | null, flavour: Flavour, paths: HostPaths, substitute: Substitute): TlsFiles {
  const lab = etcdPkiOf(flavour);
  if (given === null) return { ca: lab.ca, cert: lab.clientCert, key: lab.clientKey };
  const ca = given.ca === lab.ca || paths.claim(given.ca) ? given.ca : substitute("CA file", given.ca, lab.ca);
  const { cert, key } = given;
  const pairs = [
    [lab.clientCert, lab.clientKey],
    [lab.serverCert, lab.serverKey],
    [lab.peerCert, lab.peerKey],
    [KUBE_PKI.etcdClientCert, KUBE_PKI.etcdClientKey],
  ];
  if (pairs.some((pair) => pair[0] === cert && pair[1] === key) || paths.claim(...new Set([cert, key])))
    return { ca, cert, key };
  return { ca, cert: substitute("certificate file", cert, lab.clientCert), key: lab.clientKey };
}

function directoriesOf(
  given: MemberProfile,
  paths: HostPaths,
  substitute: Substitute,
): Pick<MemberLayout, "dataDir" | "walDir"> {
  const claim = (what: string, path: string, usual: string): string =>
    paths.claim(path) ? path : substitute(what, path, paths.claimDefault(usual));
  const dataDir = claim("data directory", given.dataDir, "/var/lib/etcd");
  // etcd keeps its other files in member/snap, and replaces the WAL directory when it creates it.
  const isNested =
    isInside(given.walDir, dataDir) &&
    isStorable(given.walDir) &&
    posix.normalize(given.walDir) === given.walDir &&
    !/^\/member(?:$|\/snap(?:$|\/))/i.test(given.walDir.slice(dataDir.length));
  if (given.walDir === "" || isNested) return { dataDir, walDir: given.walDir };
  return { dataDir, walDir: claim("WAL directory", given.walDir, "/var/lib/etcd-wal") };
}
