/** The manifests of the static pods: whether each exists, is a valid pod, has no rival, and probes its program. */
import { posix } from "node:path";
import { quote } from "../../../../base/text/shell-quote.ts";
import type { Evidence } from "../../../../contract/diagnosis/report.ts";
import { at, listAt, textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { step } from "../../../procedures/index.ts";
import { addressOf, webAnswer, works } from "../model/answers.ts";
import { type Component, CONTROL_PLANE, type Parsed, podNameOf, titleOf } from "../model/component.ts";
import { ADMIN_CONF, type ExaminedHost, type LinkCheck, LINK_OF, working } from "../model/examined-host.ts";
import { placeOf, wholeWord } from "../model/host-facts.ts";
import { journalOf, quoted, reasonIn } from "../model/log-lines.ts";
import { asideOf, editAndApply, restart } from "./fixes.ts";

export const checkManifests: LinkCheck = (host) => {
  const isControlPlane =
    host.isKubeadm &&
    (host.all(...CONTROL_PLANE.slice(1)).length > 0 || host.facts.has("/etc/kubernetes/pki/apiserver.crt"));
  if (host.get("kubelet") === undefined || (!isControlPlane && host.manifests.length === 0)) return undefined;
  if (isControlPlane) checkPresence(host);
  for (const component of host.all(...CONTROL_PLANE, "haproxy", "keepalived", "kube-vip")) {
    if (component.manifest === undefined) continue;
    checkValidity(host, component, component.manifest);
    checkRivals(host, component, component.manifest);
    checkProbes(host, component, component.manifest);
  }
  return working("");
};

function checkPresence(host: ExaminedHost): void {
  const { facts, manifestDirectory } = host;
  const servers = host.get("kube-apiserver")?.setting("etcd-servers");
  const isStacked =
    facts.has("/etc/kubernetes/pki/etcd/peer.crt") &&
    (servers === undefined || facts.isOwnAddress(addressOf(servers.split(",")[0]!).host));
  for (const name of CONTROL_PLANE) {
    const path = `${manifestDirectory}/${name}.yaml`;
    if (host.get(name) !== undefined || (name === "etcd" && !isStacked)) continue;
    const copies = [...facts.paths].filter(
      ([other, { isMissing }]) => !isMissing && other !== path && posix.basename(other).startsWith(`${name}.yaml`),
    );
    const copy = copies.sort(([, a], [, b]) => b.changedAt - a.changedAt)[0]?.[0];
    const isThere = facts.has(path);
    host.report({
      link: "manifests",
      id: isThere ? "manifest-invalid" : "manifest-missing",
      summary: `${path} ${isThere ? "is empty, or is not that pod's manifest" : "does not exist"}, so the kubelet does not run ${titleOf(name)}.`,
      place: path,
      evidence: [
        facts.about(
          isThere ? path : ADMIN_CONF,
          isThere ? `It has ${facts.paths.get(path)!.bytes} bytes.` : "This is a control-plane host.",
        ),
        ...(copy ? [facts.about(copy, "This may be the manifest.")] : []),
      ],
      affects: [name],
      fix: [
        copy === undefined || isThere
          ? step(
              "Restore the manifest from a backup. Or copy it from another control-plane host, and replace that host's name and address.",
            )
          : step(
              `Read ${copy}. If it is this host's current manifest, and nobody stopped the pod on purpose, put it back.`,
              `cp -n ${quote(copy)} ${quote(path)}`,
            ),
      ],
    });
  }
}

/** @returns why the kubelet refuses it, and the words on the line at fault */
function flawOf({ value, error }: Parsed): readonly [reason: string, line?: RegExp] | undefined {
  if (error !== "") return [error];
  if (textAt(value, "kind") !== "Pod") return ["its kind is not Pod", /^kind:/];
  if (textAt(value, "apiVersion") !== "v1") return ["its apiVersion is not v1", /^apiVersion:/];
  const containers = listAt(value, "spec.containers");
  if (containers.length === 0) return ["it has no containers", /^spec:/];
  const volumes = listAt(value, "spec.volumes").map((one) => textAt(one, "name"));
  const mounts = containers.flatMap((one) => listAt(one, "volumeMounts")).map((one) => textAt(one, "name"));
  const lacking = mounts.find((name) => !volumes.includes(name));
  return lacking === undefined
    ? undefined
    : [`it mounts the volume "${lacking}", which it does not have`, wholeWord(lacking)];
}

function checkValidity(host: ExaminedHost, component: Component, manifest: Parsed): void {
  const { facts } = host;
  const changedAt = facts.paths.get(manifest.file)?.changedAt ?? 0;
  // Only the kubelet knows the whole schema of a pod.
  const refusal = journalOf(facts, "kubelet").findLast(
    ({ time, text }) =>
      time > changedAt &&
      /Could not process manifest|Unable to process watch event/.test(text) &&
      wholeWord(manifest.file).test(text),
  );
  const [reason, pattern] = flawOf(manifest) ?? (refusal ? [reasonIn(refusal)] : []);
  const common = { link: "manifests", id: "manifest-invalid", affects: [component.name] } as const;
  if (reason !== undefined) {
    const number = /line (\d+)/.exec(reason)?.[1];
    const field = /struct field \S*?(\w+) of type/.exec(reason)?.[1];
    const found = pattern ?? (field === undefined ? undefined : new RegExp(`\\b${field}:`));
    const line: Evidence =
      (number ? facts.lineAt(manifest, Number(number)) : found && facts.linesWith([manifest], found)[0]) ||
      facts.about(manifest.file, reason);
    const change = number
      ? "correct that line. The mistake can also be in the indentation of a line near it."
      : "correct it.";
    host.report({
      ...common,
      summary: `The kubelet refuses ${manifest.file}: ${reason}`,
      place: placeOf(line),
      evidence: [line, ...(refusal ? [quoted(facts, refusal)] : [])],
      fix: editAndApply(component, line, change),
    });
  } else if (at(manifest.value, "spec.hostNetwork") !== true && component.state === "failing") {
    const line =
      facts.linesWith([manifest], /hostNetwork/i)[0] ?? facts.about(manifest.file, "It does not set hostNetwork.");
    host.report({
      ...common,
      summary: `The pod of ${titleOf(component.name)} is not on the host's network.`,
      place: placeOf(line),
      evidence: [line],
      fix: editAndApply(component, line, "set `hostNetwork: true` in its spec."),
    });
  }
}

/** The kubelet reads every file whose name does not begin with a dot. */
function checkRivals(host: ExaminedHost, component: Component, manifest: Parsed): void {
  const rivals = host.manifests.filter(
    (other) => other !== manifest && podNameOf(other) !== "" && podNameOf(other) === podNameOf(manifest),
  );
  for (const { file, text } of rivals) {
    const summary = `${file} and ${posix.basename(manifest.file)} describe the same pod, and the kubelet can run either.`;
    if (text === manifest.text || component.state !== "failing")
      host.warn(`${summary} Move the copy out of that directory.`);
    else
      host.report({
        link: "manifests",
        id: "manifest-duplicate",
        summary,
        place: file,
        evidence: [
          host.facts.about(file, "It differs from the other manifest."),
          host.facts.about(manifest.file, "This file has the usual name."),
        ],
        affects: [component.name],
        fix: [
          step(
            "Compare the two files, and move the copy out of the directory.",
            `diff ${quote(manifest.file)} ${quote(file)}; mv ${quote(file)} ${asideOf(file)}`,
          ),
          ...restart(...host.all("kubelet")),
        ],
      });
  }
}

/** The kubelet kills a container that works, if its probes fail. */
function checkProbes(host: ExaminedHost, component: Component, manifest: Parsed): void {
  const { facts } = host;
  const { name, health } = component;
  const failed = facts.seen
    .all("probe", name)
    .map(webAnswer)
    .find((probe) => !works(probe) && probe.status < 500 && !/timed out/.test(probe.evidence.text));
  if (failed === undefined || component.state !== "working") return;
  const [probed, served] = [URL.parse(failed.target), URL.parse(health!.target)];
  if (probed === null || served === null) return;
  // It has started or stopped between the two requests.
  if (failed.status === 0 && probed.origin === served.origin) return;
  const isRefused = failed.failure === "unauthorized" && component.setting("anonymous-auth") === "false";
  const wrong =
    probed.port !== served.port
      ? `[pP]ort: "?${addressOf(failed.target).port}\\b`
      : probed.protocol !== served.protocol
        ? "scheme:|httpGet:"
        : failed.status === 0
          ? "host:"
          : `path: ${probed.pathname.replace(/\W/g, "\\$&")}`;
  const line = isRefused
    ? component.lineOf("anonymous-auth")
    : (facts.linesWith([manifest], new RegExp(wrong))[0] ?? facts.about(manifest.file, "It has the probes."));
  const port =
    probed.port !== served.port && name !== "etcd" && component.flags.has("secure-port")
      ? [component.lineOf("secure-port")]
      : [];
  host.report({
    link: isRefused ? LINK_OF[name] : "manifests",
    id: "probe-fails",
    summary: isRefused
      ? `${component.title} refuses anonymous requests, so the kubelet's probes fail, and the kubelet keeps restarting it.`
      : `${component.title} answers at ${served.origin}, but its probe of ${failed.target} fails, so the kubelet keeps restarting it.`,
    place: placeOf(line),
    evidence: [line, ...port, failed.evidence],
    affects: [name],
    fix: editAndApply(
      component,
      line,
      isRefused
        ? "remove that flag. To limit anonymous requests to the health endpoints, use --authentication-config."
        : "make the probes agree with the program's own port, scheme and paths.",
    ),
  });
}
