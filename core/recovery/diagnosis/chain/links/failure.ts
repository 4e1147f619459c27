/** Explains a component that fails, if no check of its files has: by its unit, its container, and then its log. */
import type { Evidence } from "../../../../contract/diagnosis/report.ts";
import { step } from "../../../procedures/index.ts";
import { evidenceText } from "../../logs/redaction.ts";
import { type Component, type ComponentName, CONTROL_PLANE, titleOf } from "../model/component.ts";
import { type ExaminedHost, type Finding, LINK_OF, type Outcome, waitingFor } from "../model/examined-host.ts";
import { type HostFacts, placeOf, type Unit, wholeWord } from "../model/host-facts.ts";
import { fatalLine, lastErrors, quoted, reasonIn } from "../model/log-lines.ts";
import { blockingRule } from "./firewall.ts";
import { editAndApply, restart } from "./fixes.ts";
import { addressOf } from "../model/answers.ts";
import { podProblem } from "./pod-start.ts";

const IDS: Readonly<Record<ComponentName, string>> = {
  runtime: "runtime-unavailable",
  kubelet: "kubelet-fails",
  etcd: "etcd-fails",
  "kube-apiserver": "api-server-fails",
  "kube-controller-manager": "controller-fails",
  "kube-scheduler": "controller-fails",
  haproxy: "load-balancer-fails",
  keepalived: "virtual-ip-fails",
  "kube-vip": "virtual-ip-fails",
};
/** systemd's exit code if it cannot run the unit's program */
const EXEC_FAILED = "203";
const WORDS =
  /(?<![\w-])--?[a-z][\w-]{2,64}|(?<=["'])[^"'\s\\]{2,200}(?=\\*["'])|(?<![\w:/])\/[\w./@-]{3,200}|[\w.-]{1,253}:\d{2,5}\b|\b[a-z]+(?:-[a-z]+){1,6}\b|\b[a-zA-Z][a-z]+(?:[A-Z]+[a-z]*){1,6}\b/g;

/** The line of the component's settings that an error is about: by its number, or by the rarest word that both have. */
export function settingIn(facts: HostFacts, component: Component, error: string): Evidence | undefined {
  const isNamed = (file: string): boolean =>
    wholeWord(file).test(error) || (file.endsWith(".toml") && error.includes("TOML"));
  const named = component.files.filter(({ file }) => isNamed(file));
  const number = /(?:[Ll]ine |\.cfg:|: \(|row )(\d{1,6})\b/.exec(error)?.[1];
  if (named[0] !== undefined && number !== undefined) return facts.lineAt(named[0], Number(number));
  const flags = [...component.flags.keys()];
  const own = [...component.files.map(({ file }) => file), component.name, component.program];
  const matches = [...error.matchAll(WORDS)]
    .map(([word]) => word.replace(/^-+|\.$/g, ""))
    // Go's name of a flag's field, such as renewDeadline
    .flatMap((word) => [
      word,
      ...flags.filter((flag) => /[A-Z]/.test(word) && flag.replaceAll("-", "").endsWith(word.toLowerCase())),
    ])
    .filter((word) => word !== "" && !own.includes(word))
    .map((word) => ({ word, lines: facts.linesWith(named.length > 0 ? named : component.files, wholeWord(word)) }))
    .filter(({ lines }) => lines.length > 0)
    .sort((a, b) => a.lines.length - b.lines.length || b.word.length - a.word.length);
  const [flag] = matches.filter(({ word }) => error.includes(`-${word}`));
  const best = (flag ?? matches[0])?.lines;
  return (
    best?.find(({ text }) => text.includes("--")) ??
    best?.[0] ??
    (named[0] && facts.about(named[0].file, "The error names this file."))
  );
}

/** A stopped unit, or a pod that the kubelet cannot start. @returns undefined if the component's own log must say why */
export function startProblem(host: ExaminedHost, component: Component): Outcome | undefined {
  const { name, unit } = component;
  const earlier = host.waiting(name);
  if (earlier !== undefined) return earlier;
  if (unit === undefined && component.runs !== true) {
    const below = (["runtime", "kubelet"] as const).find(
      (one) => host.get(one)?.state === "failing" || (one === "runtime" && host.waiting(one)),
    );
    if (below !== undefined) return host.waiting(below) ?? waitingFor(below);
  }
  const finding = unit === undefined ? podProblem(host, component) : unitProblem(host.facts, component, unit);
  if (finding === undefined) return undefined;
  host.report({ ...finding, affects: [name] });
  return waitingFor(finding.link);
}

function unitProblem(facts: HostFacts, component: Component, { name, properties }: Unit): Finding | undefined {
  const { LoadState: load, ActiveState: activity, UnitFileState: enabled, ExecMainStatus: status } = properties;
  const common = { link: LINK_OF[component.name], id: IDS[component.name], place: `${name}.service` };
  const state = { file: `systemctl status ${name}`, text: `${load}, ${enabled}, ${activity}, ${properties["Result"]}` };
  if (activity === "active") return undefined;
  if (load === "masked" || activity === "inactive") {
    const unmask = load === "masked" ? `systemctl unmask ${name} && ` : "";
    const how = load === "masked" ? "is masked" : enabled === "disabled" ? "is stopped and disabled" : "is stopped";
    const text = "Unless someone stopped it on purpose, start it, now and at every boot.";
    const fix = [step(text, `${unmask}systemctl enable --now ${name}`)];
    return { ...common, summary: `The unit ${name}.service ${how}.`, evidence: [state], fix };
  }
  if (status !== EXEC_FAILED) return undefined;
  const line = facts.linesWith(component.files, /^\s*ExecStart=./).at(-1);
  const problem = facts.lacks(component.program) ? "does not exist" : "cannot be executed";
  return {
    ...common,
    summary: `systemd cannot start ${name}.service, because ${component.program} ${problem}.`,
    place: line && placeOf(line),
    evidence: [...(line ? [line] : []), ...lastErrors(component.log).map((one) => quoted(facts, one))],
    fix: line
      ? editAndApply(component, line, "correct the program's path. If the path is right, install the program again.")
      : [],
  };
}

/** Always reports a finding, because a broken link is named even if its cause is unknown. */
export function reportFailure(host: ExaminedHost, component: Component, seen: readonly Evidence[] = []): void {
  const { facts } = host;
  const { name, title, log, health, isStarting, lastContainer: container } = component;
  const common = { link: LINK_OF[name], id: IDS[name], affects: [name] };
  const [fatal, errors] = [fatalLine(log), lastErrors(log)];
  const hasExited = component.runs === false || container?.isRunning === false;
  const rule = hasExited || health === undefined ? undefined : blockingRule(facts, addressOf(health.target));
  if (rule !== undefined && health?.status === 0) return host.report({ ...common, ...rule });
  const leading = fatal ?? (hasExited ? errors.findLast(({ text }) => /[Ll]ine \d/.test(text)) : undefined);
  const line = leading && settingIn(facts, component, leading.text);
  const holder = /:(\d+): bind: address already in use/.exec(leading?.text ?? "")?.[1];
  const evidence = [
    ...(line ? [line] : []),
    ...seen,
    ...errors.map((one) => quoted(facts, one)),
    ...(holder === undefined ? [] : listenersOn(facts, Number(holder))),
    ...(health?.failure === undefined || hasExited ? [] : [health.evidence]),
    ...(container?.isRunning === false
      ? [
          {
            file: `container ${container.id}`,
            text: `It exited with code ${container.exitCode}.`,
            ...facts.age(container.finishedAt),
          },
        ]
      : []),
    ...(line === undefined ? lastChanged(facts, component) : []),
  ];
  const summary =
    leading !== undefined
      ? `${title} exits: ${reasonIn(leading)}`
      : hasExited
        ? `${title} does not run.`
        : isStarting
          ? `${title} has just started, and is not ready yet.`
          : `${title} runs, but does not work: ${seen[0]?.text ?? health?.evidence.text ?? "see its last errors."}`;
  const unknown = [
    step(
      isStarting
        ? "Wait for a minute, and run this again."
        : "Correct what the errors name. Begin with the file that was changed last.",
    ),
    ...(isStarting ? [] : restart(component)),
  ];
  const change = holder === undefined ? "correct that setting." : "give it a free port, or stop the other process.";
  host.report({
    ...common,
    summary,
    place: line && placeOf(line),
    evidence,
    fix: line ? editAndApply(component, line, change) : unknown,
  });
}

export function listenersOn(facts: HostFacts, port: number): Evidence[] {
  const rows = facts.columns("listeners").filter(([, , , local]) => local?.endsWith(`:${port}`));
  return rows.slice(0, 1).map((row) => ({ file: "ss -ltnp", text: evidenceText(row.slice(3).join(" ")) }));
}

function lastChanged(facts: HostFacts, { files, name }: Component): Evidence[] {
  const text = `Of the settings of ${titleOf(name)}, this file was changed last.`;
  const changed = files.map(({ file }) => facts.about(file, text)).filter((one) => one.ageSeconds !== undefined);
  return changed.sort((a, b) => a.ageSeconds! - b.ageSeconds!).slice(0, 1);
}

/** The static pods of this host, which the runtime and the kubelet affect. */
export const staticPods = (host: ExaminedHost): ComponentName[] =>
  host.all(...CONTROL_PLANE).flatMap(({ name, unit }) => (unit === undefined ? name : []));
