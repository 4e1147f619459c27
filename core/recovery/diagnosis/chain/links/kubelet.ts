/** The kubelet: its unit, its settings, and whether it reports its node as ready. */
import { posix } from "node:path";
import { quote } from "../../../../base/text/shell-quote.ts";
import { textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { MANIFESTS, step } from "../../../procedures/index.ts";
import { newKubeletCertificate } from "../../advice/control-plane.ts";
import { jsonOf } from "../model/answers.ts";
import type { Component } from "../model/component.ts";
import { type ExaminedHost, type LinkCheck, type Outcome, waitingFor, working } from "../model/examined-host.ts";
import { placeOf } from "../model/host-facts.ts";
import { Kubeconfig } from "../model/kubeconfig.ts";
import { lastErrors, quoted, reasonIn } from "../model/log-lines.ts";
import { explainClient } from "./clients.ts";
import { evidenceOfLoss } from "./empty-etcd.ts";
import { reportFailure, startProblem, staticPods } from "./failure.ts";
import { closedPort } from "./firewall.ts";
import { editAndApply, examineOther, restart } from "./fixes.ts";
import { checkNamedFiles } from "./named-files.ts";

/** The duration of a node's Lease, which the kubelet renews every ten seconds. */
const HEARTBEAT_MS = 40_000;

export const checkKubelet: LinkCheck = (host) => {
  const kubelet = host.get("kubelet");
  if (kubelet === undefined) return undefined;
  if (host.isUnused) {
    host.report({
      link: "kubelet",
      id: "node-not-joined",
      summary: "This host has not joined a cluster, or was reset: its kubelet has no configuration and no kubeconfig.",
      place: kubelet.pathOf("config"),
      evidence: [kubelet.lineOf("config")],
      fix: [step("If it should be a node, run `kubeadm join` on it, or `kubeadm init` for a new cluster.")],
    });
    return working("");
  }
  const kubeconfig = Kubeconfig.at(host.facts, kubelet.pathOf("kubeconfig"));
  checkNamedFiles(host, kubelet);
  checkPodPath(host, kubelet);
  if (kubeconfig !== undefined) checkClientFile(host, kubelet, kubeconfig);
  if (kubelet.state === "failing") {
    // A kubelet that was stopped does not wait for the runtime.
    const isStopped = kubelet.unit!.properties["ActiveState"] === "inactive";
    const outcome = (isStopped ? undefined : host.waiting("runtime")) ?? startProblem(host, kubelet);
    if (outcome === undefined) reportFailure(host, kubelet);
    return outcome ?? working("");
  }
  const answer = kubeconfig?.answer;
  if (answer === undefined)
    return (
      host.waiting("kubelet") ?? (kubelet.state === "working" ? working("its node was not checked") : host.unknown())
    );
  if (host.waiting("kubelet") !== undefined) return host.waiting("kubelet");
  if (evidenceOfLoss(host) !== undefined) return waitingFor("etcd");
  if (answer.failure === undefined)
    return checkNode(host, kubelet, Date.parse(textAt(jsonOf(answer), "spec.renewTime")));
  if (!/NotFound/.test(answer.evidence.text))
    return explainClient(host, kubeconfig!, kubelet) ?? working("but it reaches no API server");
  host.report({
    link: "kubelet",
    id: "node-missing",
    summary: "The kubelet runs, but the cluster does not have its node.",
    place: `node ${host.facts.name}`,
    evidence: [answer.evidence],
    fix: restart(kubelet),
  });
  return working("");
};

function checkPodPath(host: ExaminedHost, kubelet: Component): void {
  const path = kubelet.setting("pod-manifest-path", "staticPodPath");
  const isElsewhere = host.manifests.some(({ file }) => posix.dirname(file) !== host.manifestDirectory);
  if (host.manifests.length === 0 || (path === undefined ? kubelet.config?.value === undefined : !isElsewhere)) return;
  const line = kubelet.lineOf("pod-manifest-path", "staticPodPath");
  host.report({
    link: "kubelet",
    id: "static-pod-path-wrong",
    summary: `The kubelet reads static pods from ${path ? path : "no directory"}, but the manifests are in ${MANIFESTS}.`,
    place: placeOf(line),
    evidence: [line],
    affects: staticPods(host),
    atStart: true,
    fix: editAndApply(kubelet, line, `set staticPodPath to ${MANIFESTS}.`),
  });
}

function checkClientFile(host: ExaminedHost, kubelet: Component, kubeconfig: Kubeconfig): void {
  const { facts } = host;
  const path = kubeconfig.pathOf("client-certificate");
  if (path === undefined || !facts.lacks(path)) return;
  const issued = [...facts.paths.keys()]
    .filter((one) => /\/kubelet-client-\d[\d-]+\.pem$/.test(one) && facts.has(one))
    .sort();
  const newest = issued.at(-1);
  host.report({
    link: "kubelet",
    id: "file-missing",
    summary: `The kubelet's client certificate ${path} does not exist.`,
    place: path,
    evidence: [
      kubeconfig.lineOf("client-certificate"),
      ...(newest ? [facts.about(newest, "This is the newest certificate.")] : []),
    ],
    affects: ["kubelet"],
    fix:
      newest === undefined
        ? newKubeletCertificate(host.platform)
        : [
            step("Link that name to the newest certificate.", `ln -sfn ${quote(newest)} ${quote(path)}`),
            ...restart(kubelet),
          ],
  });
}

function checkNode(host: ExaminedHost, kubelet: Component, renewedAt: number): Outcome {
  const { facts } = host;
  const conditions = facts.rows("node");
  const [type, status, message = ""] =
    conditions.find(([type, status]) => type!.endsWith("Pressure") && status === "True") ??
    conditions.find(([type, status]) => type === "Ready" && status !== "True") ??
    [];
  const isSilent = facts.now - renewedAt > HEARTBEAT_MS;
  const rule = closedPort(facts, undefined, Number(kubelet.setting("port", "port") ?? 10_250));
  if (rule !== undefined) host.report({ link: "kubelet", ...rule });
  if (type === undefined && !isSilent) return working("its node is Ready");
  const earlier = host.findings.find(({ link }) => link === "host" || link === "runtime");
  if (earlier !== undefined) return waitingFor(earlier.link);
  // A heartbeat is a write.
  if (isSilent && host.get("etcd")?.state === "failing") return waitingFor("etcd");
  if (isSilent && host.get("kube-apiserver")?.isStarting) return waitingFor("api-server");
  const refusal = kubelet.log.findLast(({ text }) => text.includes("etcdserver: "));
  if (isSilent && refusal !== undefined) {
    host.report({
      link: "etcd",
      id: "etcd-fails",
      summary: `etcd refuses the kubelet's heartbeats: ${reasonIn(refusal)}`,
      evidence: [quoted(facts, refusal)],
      isElsewhere: true,
      fix: [examineOther("a control-plane host")],
    });
    return waitingFor("etcd");
  }
  const [eviction] = type?.endsWith("Pressure") ? facts.linesWith(kubelet.files, /evictionHard|eviction-hard/) : [];
  const proxy = /proxyconnect/.test(lastErrors(kubelet.log)[0]?.text ?? "")
    ? facts.linesWith(kubelet.files, /https?_proxy/i)[0]
    : undefined;
  const line = eviction ?? proxy;
  const seen = isSilent
    ? { file: "the node's Lease", text: "It was last renewed.", ...facts.age(renewedAt) }
    : { file: `node ${facts.name}`, text: `${type!} is ${status!}: ${message}` };
  host.report({
    link: type?.endsWith("Pressure") && eviction === undefined ? "host" : "kubelet",
    id: "node-not-ready",
    summary: isSilent
      ? "The kubelet runs, but sends no heartbeat for its node."
      : `The kubelet reports that ${type!} is ${status!}: ${message}`,
    place: line && placeOf(line),
    evidence: [...(line ? [line] : []), seen, ...lastErrors(kubelet.log).map((one) => quoted(facts, one))],
    fix: line
      ? editAndApply(
          kubelet,
          line,
          eviction
            ? "compare its thresholds with what the host has free."
            : "add the API server's address to NO_PROXY.",
        )
      : [step("Correct what the errors name. After a repair, the node needs a few seconds."), ...restart(kubelet)],
  });
  return working("");
}
