/** Whether the files that a component's settings name exist, and are mounted into its container. */
import { posix } from "node:path";
import type { Evidence, FixStep } from "../../../../contract/diagnosis/report.ts";
import { step } from "../../../procedures/index.ts";
import { type Component, titleOf } from "../model/component.ts";
import { type ExaminedHost, LINK_OF } from "../model/examined-host.ts";
import { placeOf, wholeWord } from "../model/host-facts.ts";
import { fatalLine, quoted } from "../model/log-lines.ts";
import { editAndApply, restart } from "./fixes.ts";
import { renewal } from "./renewal.ts";

/** The flags whose files must exist at the start. */
const INPUT = /^(?!bootstrap-|log-|config-dir)[\w-]*(?:file|config|-certificate|-key)$/;
/** If such a file is missing, the setting is right, and the file was removed. */
const OF_KUBEADM =
  /^\/etc\/kubernetes\/(?:(?:scheduler|controller-manager)\.conf|pki\/(?:sa\.(?:key|pub)|(?:ca|apiserver(?:-(?:etcd|kubelet)-client)?|front-proxy-(?:ca|client)|etcd\/(?:ca|server|peer))\.(?:crt|key)))$/;
const KUBELET_KEYS = [
  ["client-ca-file", "authentication.x509.clientCAFile"],
  ["tls-cert-file", "tlsCertFile"],
  ["tls-private-key-file", "tlsPrivateKeyFile"],
] as const;

export function checkNamedFiles(host: ExaminedHost, component: Component): void {
  const flags = [...component.flags.keys()].filter((flag) => INPUT.test(flag)).map((flag) => [flag] as const);
  for (const [flag, key] of [...flags, ...(component.name === "kubelet" ? KUBELET_KEYS : [])]) {
    const path = component.setting(flag, key);
    if (path?.startsWith("/") && !/[$%,]/.test(path))
      checkFile(host, component, path, component.pathOf(flag, key)!, component.lineOf(flag, key));
  }
}

/** @param path as the component sees it */
function checkFile(host: ExaminedHost, component: Component, path: string, onHost: string, line: Evidence): void {
  const { facts } = host;
  const { name, manifest, mounts, title } = component;
  const fatal = fatalLine(component.log);
  const complaint = fatal?.text.includes(`${path}: no such file`) ? [quoted(facts, fatal)] : [];
  const common = { link: LINK_OF[name], id: "file-missing", affects: [name], atStart: true } as const;
  const mount = mounts
    .filter(({ mountPath }) => `${path}/`.startsWith(posix.join(mountPath, "/")))
    .sort((a, b) => b.mountPath.length - a.mountPath.length)[0];
  if (manifest !== undefined && mount === undefined && facts.has(path))
    return host.report({
      ...common,
      id: "file-not-mounted",
      summary: `${title} cannot read ${path}: the file is on the host, but in no volume of its pod.`,
      place: placeOf(line),
      evidence: [line, ...complaint],
      fix: editAndApply(component, line, `add a hostPath volume and a volumeMount for ${path}.`),
    });
  if (!facts.lacks(onHost) && (facts.has(onHost) || complaint.length === 0)) return;
  const [volume] = onHost === path || !facts.has(path) ? [] : facts.linesWith([manifest!], wholeWord(mount!.hostPath));
  if (volume !== undefined)
    return host.report({
      ...common,
      link: "manifests",
      summary: `${title} cannot read ${path}, because its volume has the hostPath ${mount!.hostPath}.`,
      place: placeOf(volume),
      evidence: [volume, line, ...complaint],
      fix: editAndApply(component, volume, "correct the volume's hostPath."),
    });
  const isUsual = host.isKubeadm && OF_KUBEADM.test(onHost);
  host.report({
    ...common,
    ...(isUsual && { link: "certificates" }),
    summary: `${onHost} does not exist, and ${titleOf(name)} needs that file.`,
    place: isUsual ? onHost : placeOf(line),
    evidence: [line, ...complaint],
    fix: isUsual
      ? replacement(host, component, onHost)
      : editAndApply(component, line, "correct the path. If the path is right, put the file back."),
  });
}

function replacement(host: ExaminedHost, component: Component, path: string): FixStep[] {
  const certificate = path.replace(/\.key$/, ".crt");
  if (/(?:ca|sa)\.\w+$/.test(path))
    return [step("Copy the file from another control-plane host, or from a backup."), ...restart(component)];
  // A renewal makes a new key.
  if (certificate !== path && host.facts.has(certificate))
    return renewal(host, { file: certificate, owner: component });
  return [step("Put the file back from a backup of this host."), ...restart(component)];
}
