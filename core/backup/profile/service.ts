/** How etcd and the control plane are started in the user's cluster. */
import { basename } from "node:path";
import type { ControlPlaneProfile, EtcdService, MemberProfile } from "../../contract/rehearsal.ts";
import type { Settings } from "../check/config/settings.ts";
import { etcdOf, type Evidence, type Provenance } from "./evidence.ts";
import { absolutePath, hostOf, isHost, printable } from "./values.ts";

const MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";
const UNITS = "/etc/systemd/system";

export function manifestService({ mirrored, configured }: Evidence, notes: Provenance): EtcdService {
  if (!etcdOf([...mirrored, ...configured]).some(({ startedBy }) => startedBy?.kind === "pod"))
    notes.assumptions.add(`etcd is the static pod ${MANIFEST}.`);
  return { form: "manifest", path: MANIFEST };
}

export function unitService({ configured }: Evidence, notes: Provenance): EtcdService {
  const settings = etcdOf(configured);
  const started = settings.find(({ startedBy }) => startedBy?.kind === "unit");
  if (started?.startedBy?.kind !== "unit") return withoutUnit(settings[0], notes);
  const { file, hasFlags, environmentFile } = started.startedBy;
  const unit = /^(\w[\w@.:-]*?)\.service(\.d\/|$)/.exec(file)?.[1] ?? "etcd";
  const user = /^\w[\w.-]*$/.test(started.startedBy.user) ? started.startedBy.user.replace(/^root$/, "") : "";
  const [yaml, environment] = [started.flags.get("config-file"), environmentFile].map(absolutePath);
  if (yaml?.endsWith(".json") === true)
    notes.assumptions.add(`${yaml} has one setting on each line, as YAML. If it is JSON, edit it by hand.`);
  if (yaml !== undefined) return { form: "yaml", path: yaml, unit, user };
  if (!hasFlags) {
    // An EnvironmentFile overrides Environment= lines, but etcd rejects a flag that is also set by a variable.
    const path = environment ?? `/etc/default/${unit}`;
    if (environment === undefined)
      notes.assumptions.add(
        `${path} exists, and ${unit}.service reads it. The given unit does not: create the empty file, add EnvironmentFile=${path} to the unit, and run systemctl daemon-reload. The recovery from lost quorum writes its settings there.`,
      );
    return { form: "environment", path, unit, user };
  }
  // A copy of the unit does not show which of systemd's directories it came from.
  const path =
    absolutePath(`${UNITS}/${file.startsWith(`${unit}.service`) ? file : "etcd.service"}`) ?? `${UNITS}/etcd.service`;
  notes.assumptions.add(`etcd's ExecStart is in ${path}; systemctl cat ${unit} shows the file.`);
  return { form: "flags", path, unit, user };
}

function withoutUnit(settings: Settings | undefined, notes: Provenance): EtcdService {
  const name = basename(settings?.source ?? "");
  const [form, path]: [Exclude<EtcdService["form"], "manifest">, string] =
    settings === undefined || settings.startedBy !== undefined
      ? ["flags", `${UNITS}/etcd.service`]
      : /\.(ya?ml|json)$/.test(name)
        ? ["yaml", `/etc/etcd/${printable(name)}`]
        : ["environment", name === "etcd" ? "/etc/default/etcd" : `/etc/etcd/${printable(name)}`];
  notes.assumptions.add(
    `etcd runs as root in etcd.service, with its settings in ${path}. Pass the unit and its files with --config to replace this assumption.`,
  );
  return { form, path, unit: "etcd", user: "" };
}

export function controlPlaneOf(
  evidence: Evidence,
  members: readonly MemberProfile[],
  service: EtcdService,
  notes: Provenance,
): ControlPlaneProfile | null {
  const [prefix] = evidence.backup.summary.prefixes;
  if (prefix === undefined) return null;
  const servers = [...evidence.mirrored, ...evidence.configured].filter(({ program }) => program === "kube-apiserver");
  const known = servers.find(({ startedBy }) => startedBy !== undefined)?.startedBy?.kind;
  const arePods = known === undefined ? service.form === "manifest" || evidence.kubeadm !== undefined : known === "pod";
  if (known === undefined && !arePods)
    notes.assumptions.add("kube-apiserver, kube-controller-manager, kube-scheduler and the kubelet are systemd units.");
  const hosts = controlPlaneHosts(evidence, prefix, members, notes);
  return { form: arePods ? "static-pods" : "units", hosts, prefix: printable(prefix) };
}

function controlPlaneHosts(
  { backup, mirrored, nodes }: Evidence,
  prefix: string,
  members: readonly MemberProfile[],
  notes: Provenance,
): string[] {
  const { records } = backup.database;
  const leases = `${prefix}/masterleases/`;
  const hostAt = (address: string): string =>
    members.find(({ peerUrls }) => peerUrls.some((url) => hostOf(url) === address))?.host ??
    nodes.find(({ addresses }) => addresses.includes(address))?.name ??
    address;
  // Each source can miss an API server, and one that keeps running during a restore serves stale data.
  const found = [
    ...mirrored.flatMap(({ program, startedBy }) =>
      program === "kube-apiserver" && startedBy?.kind === "pod" ? startedBy.node : [],
    ),
    ...nodes.flatMap(({ name, isControlPlane }) => (isControlPlane ? name : [])),
  ].filter(isHost);
  // An API server may advertise a load balancer's address, so the leases count only if nothing else does.
  const hosts =
    found.length > 0
      ? found
      : records.keys
          .filter((key) => key.startsWith(leases) && !records.at(key)!.deleted)
          .map((key) => hostAt(key.slice(leases.length)))
          .filter(isHost);
  if (hosts.length === 0) notes.assumptions.add("The API servers run on the members' hosts.");
  else
    notes.sources.add(
      `The control-plane hosts are from ${found.length > 0 ? "the backup's nodes and mirror pods" : "the addresses that the API servers advertise"}.`,
    );
  return [...new Set(hosts.length > 0 ? hosts.sort() : members.map(({ host }) => host))];
}
