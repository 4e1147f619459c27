/** The container runtime: its unit, its CRI service, its pod network, and the pods that it cannot create. */
import { quote } from "../../../../base/text/shell-quote.ts";
import { step } from "../../../procedures/index.ts";
import { evidenceText } from "../../logs/redaction.ts";
import type { Component } from "../model/component.ts";
import { type ExaminedHost, type LinkCheck, notChecked, working } from "../model/examined-host.ts";
import { placeOf } from "../model/host-facts.ts";
import { journalOf, lastErrors, type LogLine, quoted, recent } from "../model/log-lines.ts";
import { reportFailure, startProblem, staticPods } from "./failure.ts";
import { editAndApply, restart } from "./fixes.ts";
import { SANDBOX_ERROR, sandboxFinding } from "./pod-start.ts";

const CNI = "/etc/cni/net.d";

export const checkRuntime: LinkCheck = (host) => {
  const { facts } = host;
  const runtime = host.get("runtime");
  if (runtime === undefined) return host.get("kubelet") && notChecked("no unit of containerd or CRI-O");
  checkResolver(host);
  if (runtime.state === "failing") {
    const outcome = startProblem(host, runtime);
    if (outcome === undefined) reportFailure(host, runtime);
    return outcome ?? working("");
  }
  const attempts = facts.seen.all("runtime");
  const answer = attempts.find(({ status }) => status === 0);
  // A kubelet does not start without a runtime.
  if (attempts.length === 0)
    return host.get("kubelet")?.state === "working" ? working("by the kubelet; no crictl") : notChecked("no crictl");
  if (answer === undefined) reportSilence(host, runtime, attempts.at(-1)!.lines.at(-1) ?? "It timed out.");
  else if (/NetworkPluginNotReady/.test(answer.lines.join("\n")) && !host.isUnused) reportNetwork(host, runtime);
  else {
    const error = sandboxErrors(host).findLast(({ text }) => !/resolv/.test(text));
    if (error !== undefined) host.report({ ...sandboxFinding(host, error), affects: staticPods(host) });
  }
  return working(runtime.unit!.name);
};

/** Those about pods that still have no sandbox. */
function sandboxErrors({ facts }: ExaminedHost): LogLine[] {
  const ready = facts.seen.lines("pods").flatMap((line) => /\sReady\s+(\S+)/.exec(line)?.[1] ?? []);
  return recent(facts, journalOf(facts, "kubelet")).filter(({ text }) => {
    const pod = /\bpod="[^"/]+\/([^"]+)"/.exec(text)?.[1];
    return SANDBOX_ERROR.test(text) && pod !== undefined && !ready.includes(pod);
  });
}

/** The kubelet reads this file of the host for each sandbox. */
function checkResolver(host: ExaminedHost): void {
  const { facts } = host;
  const kubelet = host.get("kubelet")!;
  const path = kubelet.pathOf("resolv-conf", "resolvConf");
  const error = sandboxErrors(host).findLast(({ text }) =>
    text.includes(`open ${path ?? "/etc/resolv.conf"}: no such file`),
  );
  const missing = path ?? (error && "/etc/resolv.conf");
  if (missing === undefined || !facts.lacks(missing)) return;
  const line = kubelet.lineOf("resolv-conf", "resolvConf");
  const summary = `${missing} does not exist, and the kubelet cannot create a pod without that file.`;
  if (error === undefined) return host.warn(`${summary} See ${placeOf(line)}.`);
  host.report({
    link: "host",
    id: "resolver-file-missing",
    summary,
    place: path === undefined ? missing : placeOf(line),
    evidence: [line, quoted(facts, error)],
    affects: staticPods(host),
    fix: editAndApply(
      kubelet,
      line,
      "set resolvConf to the host's file of name servers. With systemd-resolved, start that service instead.",
    ),
  });
}

function reportSilence(host: ExaminedHost, runtime: Component, error: string): void {
  const { facts } = host;
  const [line] = facts.linesWith(runtime.files, /^\s*disabled_plugins.*\bcri\b/);
  const seen = { file: "crictl info", text: evidenceText(error) };
  const errors = lastErrors(
    journalOf(facts, runtime.unit!.name).filter(({ text }) => /failed to load plugin.*cri/.test(text)),
  );
  if (line === undefined && host.get("kubelet")?.state === "working" && !/deadline|timed out/i.test(error))
    return host.warn(`crictl does not reach the runtime, although the kubelet works: ${seen.text}`);
  host.report({
    link: "runtime",
    id: "runtime-unavailable",
    summary: line
      ? "containerd runs, but its CRI plugin is disabled."
      : "The container runtime runs, but its CRI service does not answer.",
    place: line ? placeOf(line) : runtime.files[0]?.file,
    evidence: [...(line ? [line] : errors.slice(0, 1).map((one) => quoted(facts, one))), seen],
    affects: ["runtime"],
    fix: line
      ? editAndApply(runtime, line, "remove the CRI plugin from disabled_plugins.")
      : [
          step("Correct what the errors name. Compare the runtime's socket with the socket in the error."),
          ...restart(runtime),
        ],
  });
}

function reportNetwork(host: ExaminedHost, runtime: Component): void {
  const { facts } = host;
  const files = [...facts.paths.keys()].filter((path) => path.startsWith(`${CNI}/`) && facts.has(path));
  const usable = files.filter((path) => /\.(?:conf|conflist|json)$/.test(path));
  const [line] = facts.linesWith(runtime.files, /^\s*conf_dir\s*=(?!.*\/etc\/cni\/net\.d\/?["'])/);
  const error = lastErrors(journalOf(facts, runtime.unit!.name).filter(({ text }) => /cni config/.test(text))).slice(
    0,
    1,
  );
  const reason = line
    ? "its conf_dir has no usable file"
    : usable.length === 0
      ? `${CNI} has no .conf or .conflist file`
      : `it cannot load ${usable[0]!}`;
  host.report({
    link: "runtime",
    id: "pod-network-missing",
    summary: `The container runtime has no pod network, because ${reason}.`,
    place: line ? placeOf(line) : (usable[0] ?? CNI),
    evidence: [
      ...(line
        ? [line]
        : files.map((file) =>
            facts.about(
              file,
              usable.includes(file) ? "The runtime reads this file." : "The runtime ignores a file with this name.",
            ),
          )),
      { file: "crictl info", text: "NetworkReady is false." },
      ...error.map((one) => quoted(facts, one)),
    ],
    fix: [
      step(
        "Put the network's configuration back, or restart this node's pod of the network add-on, which writes that file. A new cluster needs such an add-on.",
        `ls -l ${quote(CNI)}`,
      ),
    ],
  });
}
