/** How etcd is started in the user's cluster, and the file that has its settings. */
import { basename, resolve, sep } from "node:path";
import type { EtcdService } from "../../contract/rehearsal/state.ts";
import { at } from "../../kubernetes/server/objects/kube-object.ts";
import { absolutePath, isUserName, type Settings, type StartingUnit } from "../configuration/index.ts";
import { clientCertificates } from "./api-servers.ts";
import { etcdOf, type Evidence, type Provenance } from "./evidence.ts";
import type { Overrides } from "./overrides.ts";
import { unitOf } from "./selection.ts";

const MANIFESTS = "/etc/kubernetes/manifests";
const UNITS = "/etc/systemd/system";
const KUBESPRAY = { environment: "/etc/etcd.env", certificates: "/etc/ssl/etcd/ssl/" };
/** Nobody keeps a copy in these directories, so a file there is where etcd's host has it. */
const INSTALLED = /^\/(etc|usr\/local\/etc|(usr\/)?lib\/systemd|opt\/etcd)\//;

interface UnitFile {
  readonly form: Exclude<EtcdService["form"], "manifest">;
  readonly path: string;
}

/** Where the host has a file of --config, if its path shows that: it is installed, or in a copy of the host's /etc. */
function pathOnHost(source: string): string | undefined {
  const path = resolve(source).replaceAll(sep, "/");
  return absolutePath(INSTALLED.test(path) ? path : /^.*(\/etc\/.*)$/.exec(path)?.[1]);
}

export function manifestService(
  { mirrored, configured }: Evidence,
  overrides: Overrides,
  notes: Provenance,
): EtcdService {
  if (overrides.owner !== undefined) notes.conflicts.add("Not used: --set owner, because etcd is a static pod.");
  if (overrides.file?.form === "manifest") return { form: "manifest", path: overrides.file.path };
  const given = etcdOf(configured).filter(({ startedBy }) => startedBy?.kind === "pod");
  const [path = `${MANIFESTS}/etcd.yaml`, other] = new Set(given.flatMap(({ source }) => manifestPath(source) ?? []));
  if (other !== undefined)
    notes.conflicts.add(
      `etcd's manifest is both ${path}, which is used, and ${other}. --set manifest=PATH decides otherwise.`,
    );
  const isKubeadms =
    path === `${MANIFESTS}/etcd.yaml` && [...given, ...etcdOf(mirrored).filter(hasKubeadmsName)].length > 0;
  if (!isKubeadms && !given.some(({ source }) => resolve(source) === path))
    notes.assumptions.add(`etcd is the static pod ${path}.`);
  return { form: "manifest", path };
}

/** A mirror pod does not show its manifest's name. kubeadm's pod is "etcd", to which the kubelet adds the node. */
const hasKubeadmsName = ({ source, startedBy }: Settings): boolean =>
  startedBy?.kind === "pod" && source.endsWith(`/etcd-${startedBy.node}`);

/** @returns undefined for a pipe, or another name that a manifest would not have */
function manifestPath(source: string): string | undefined {
  const path = pathOnHost(source);
  if (path?.includes("/manifests/")) return path;
  return /\.(ya?ml|json|manifest)$/.test(source) ? absolutePath(`${MANIFESTS}/${basename(source)}`) : undefined;
}

export function unitService(evidence: Evidence, overrides: Overrides, notes: Provenance): EtcdService {
  const settings = etcdOf(evidence.configured);
  const started = settings.find((one) => unitOf(one) !== undefined);
  const startedBy = started?.startedBy?.kind === "unit" ? started.startedBy : undefined;
  const unit = overrides.unit ?? (started && unitOf(started)) ?? "etcd";
  const owner = overrides.owner ?? startedBy?.user ?? "";
  const user = isUserName(owner) && owner !== "root" && owner !== "0" ? owner : "";
  const { form, path } = overrides.file ?? {};
  const set = form === undefined || form === "manifest" ? undefined : { form, path: path! };
  if (startedBy !== undefined) return { ...(set ?? fileOfUnit(started!, startedBy, unit, notes)), unit, user };
  const file = set ?? fileWithoutUnit(evidence, unit);
  const assumed = [
    ...(overrides.owner === undefined ? ["as root"] : []),
    ...(overrides.unit === undefined ? ["in etcd.service"] : []),
    ...(set === undefined ? [`with its settings in ${file.path}`] : []),
  ];
  if (assumed.length > 0)
    notes.assumptions.add(
      `etcd runs ${assumed.join(" ")}. Pass the unit and its files with --config to replace this assumption.`,
    );
  if (
    settings.length === 0 &&
    overrides.isStaticPod === undefined &&
    at(evidence.kubeadm, "etcd.external") !== undefined
  )
    notes.assumptions.add(
      `The external etcd is not a static pod. In kubeadm's guide it is one, under a kubelet that creates no mirror pod: in that case, add --set manifest=${MANIFESTS}/etcd.yaml.`,
    );
  return { ...file, unit, user };
}

function fileOfUnit({ flags, source }: Settings, startedBy: StartingUnit, unit: string, notes: Provenance): UnitFile {
  const { file, hasFlags, environmentFile } = startedBy;
  const [yaml, environment] = [flags.get("config-file"), environmentFile].map(absolutePath);
  if (yaml?.endsWith(".json") === true)
    notes.assumptions.add(`${yaml} has one setting on each line, as YAML. If it is JSON, edit it by hand.`);
  if (yaml !== undefined) return { form: "yaml", path: yaml };
  if (startedBy.hasFlagsInVariable)
    notes.assumptions.add(
      `The member's settings are ETCD_ variables. ${unit}.service gets them as flags from a variable instead, and etcd rejects a setting that is both: rewrite --initial-cluster and --initial-cluster-state as ETCD_INITIAL_CLUSTER and ETCD_INITIAL_CLUSTER_STATE before you follow the runbook.`,
    );
  if (!hasFlags) {
    // An EnvironmentFile overrides Environment= lines, but etcd rejects a flag that is also set by a variable.
    const path = environment ?? `/etc/default/${unit}`;
    if (environment === undefined)
      notes.assumptions.add(
        `${path} exists, and ${unit}.service reads it. The given unit does not: create the empty file, add EnvironmentFile=${path} to the unit, and run systemctl daemon-reload. The recovery from lost quorum writes its settings there.`,
      );
    return { form: "environment", path };
  }
  if (file === `${unit}.service` && INSTALLED.test(resolve(source)) && absolutePath(resolve(source)) !== undefined)
    return { form: "flags", path: resolve(source) };
  // A copy of the unit does not show which of systemd's directories it came from.
  const path = (file.startsWith(`${unit}.service`) && absolutePath(`${UNITS}/${file}`)) || `${UNITS}/${unit}.service`;
  notes.assumptions.add(`etcd's ExecStart is in ${path}; systemctl cat ${unit} shows the file.`);
  return { form: "flags", path };
}

function fileWithoutUnit(evidence: Evidence, unit: string): UnitFile {
  const settings = etcdOf(evidence.configured).find(({ startedBy }) => startedBy === undefined);
  if (settings === undefined)
    return clientCertificates(evidence).some(({ files }) => files.ca.startsWith(KUBESPRAY.certificates))
      ? { form: "environment", path: KUBESPRAY.environment }
      : { form: "flags", path: `${UNITS}/${unit}.service` };
  const { source, flags, isConfigFile } = settings;
  const yaml = absolutePath(flags.get("config-file"));
  if (yaml !== undefined) return { form: "yaml", path: yaml };
  const name = basename(source);
  const byName = absolutePath(/^\d+$/.test(name) ? undefined : `/etc/etcd/${name}`);
  if (isConfigFile) return { form: "yaml", path: pathOnHost(source) ?? byName ?? "/etc/etcd/etcd.conf.yml" };
  const isKubesprays = name === "etcd.env" && flags.get("cert-file")?.startsWith("/etc/etcd/") !== true;
  const usual = isKubesprays ? KUBESPRAY.environment : name === "etcd" ? undefined : byName;
  return { form: "environment", path: pathOnHost(source) ?? usual ?? "/etc/default/etcd" };
}
