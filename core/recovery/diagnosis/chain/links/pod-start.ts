/** Why the kubelet and the runtime have not started a static pod. */
import type { ChainLink } from "../../../../contract/diagnosis/chain.ts";
import { quote } from "../../../../base/text/shell-quote.ts";
import type { Evidence } from "../../../../contract/diagnosis/report.ts";
import { step } from "../../../procedures/index.ts";
import { evidenceText } from "../../logs/redaction.ts";
import { type Component, titleOf } from "../model/component.ts";
import { type ExaminedHost, type Finding, LINK_OF } from "../model/examined-host.ts";
import { placeOf, wholeWord } from "../model/host-facts.ts";
import { journalOf, type LogLine, quoted, reasonIn, recent } from "../model/log-lines.ts";
import { editAndApply, restart } from "./fixes.ts";

/** The kubelet's longest back-off is five minutes. */
const BACK_OFF_MS = 6 * 60_000;
/** The kubelet starts a changed pod only after its requests about the old pod have timed out. */
const CHANGE_MS = 120_000;
export const SANDBOX_ERROR = /CreatePodSandbox|create sandbox|RunPodSandbox|sandbox config/;

interface Rule {
  readonly error: RegExp;
  readonly link: ChainLink;
  readonly id: string;
  /** follows the component's name */
  readonly problem: string;
  /** the line of the manifest */
  readonly line: (error: string) => RegExp;
  readonly change: string;
}

const RULES: readonly Rule[] = [
  {
    error: /ErrImage|ImagePullBackOff|InvalidImageName/,
    link: "manifests",
    id: "control-plane-image-unavailable",
    problem: "has an image that the host lacks, and cannot pull",
    line: () => /^[ -]*image:/,
    change:
      "correct the image's name and tag. `crictl images` lists the host's images. If both are right, restore the host's access to the registry.",
  },
  {
    error: /res: (?:cpu|memory)|Insufficient (?:cpu|memory)|enough resource: (?:cpu|memory)/,
    link: "manifests",
    id: "static-pod-not-admitted",
    problem: "requests more than the node has, so the kubelet does not admit its pod",
    line: (error) => (/(?:res:|Insufficient|resource:) memory/.test(error) ? /^\s*memory:/ : /^\s*cpu:/),
    change: "lower the request. A CPU request without the unit `m` counts whole cores.",
  },
  {
    error: /hostPath type check failed/,
    link: "manifests",
    id: "volume-unavailable",
    problem: "has a volume whose hostPath does not exist, or has another type",
    line: (error) => wholeWord(/check failed: (\S+)/.exec(error)?.[1] ?? "hostPath"),
    change: "correct the volume's path or type, or put the file back.",
  },
  {
    error: /executable file not found|exec: .{1,200}no such file/,
    link: "manifests",
    id: "command-not-found",
    problem: "has a command that its image lacks",
    line: (error) => wholeWord(/exec: \\*"([^"\\]+)/.exec(error)?.[1] ?? "command"),
    change: "correct the first word of the command.",
  },
  {
    error: /OOMKilled|memory limit too low/,
    link: "manifests",
    id: "memory-limit-too-low",
    problem: "is killed for lack of memory",
    line: () => /^\s*limits:/,
    change: "raise or remove its memory limit.",
  },
];

export function podProblem(host: ExaminedHost, component: Component): Finding | undefined {
  const { facts } = host;
  const { name, title, manifest, lastContainer } = component;
  const changedAt = facts.paths.get(manifest!.file)?.changedAt ?? 0;
  const isNew = facts.now - changedAt < CHANGE_MS;
  // A container of the earlier manifest says nothing about the present settings.
  const container =
    isNew && lastContainer !== undefined && lastContainer.startedAt < changedAt ? undefined : lastContainer;
  if (container?.isRunning === true) return undefined;
  const since = Math.max(changedAt, container?.startedAt ?? 0);
  const ofPod = new RegExp(`[/"]${name}-[\\w.-]+|/manifests/${name}\\.`);
  const all = journalOf(facts, "kubelet").filter(({ time, text }) => time >= since && ofPod.test(text));
  const lines = container === undefined ? all : recent(facts, all, BACK_OFF_MS);
  const own = container && {
    file: `container ${container.id}`,
    text: evidenceText(`${container.reason} ${container.message}`.trim()),
    ...facts.age(container.finishedAt),
  };
  const clues = [
    ...lines.map((line) => ({ text: line.text, evidence: quoted(facts, line) })),
    ...(own ? [{ text: `${container.reason} ${container.message}`, evidence: own }] : []),
  ];
  for (const { text, evidence } of clues.toReversed()) {
    const rule = RULES.find(({ error }) => error.test(text));
    const [line] = rule === undefined ? [] : facts.linesWith([manifest!], rule.line(text));
    if (rule === undefined || line === undefined) continue;
    const { link, id, problem, change } = rule;
    const fix = editAndApply(component, line, change);
    return { link, id, summary: `${title} ${problem}.`, place: placeOf(line), evidence: [line, evidence], fix };
  }
  const sandbox = recent(facts, lines).findLast(
    ({ text }) => SANDBOX_ERROR.test(text) || /RunContainerError|CreateContainerError/.test(text),
  );
  if (sandbox !== undefined) return sandboxFinding(host, sandbox);
  if (container !== undefined || component.runs === undefined) return undefined;
  // The kubelet also complains of a manifest that is empty for a moment, while it is written.
  const error = lines.findLast(
    ({ text }) => /^E\d{4} /.test(text) && !/mirror pod|dial tcp|status for pod|parse as pod/i.test(text),
  );
  const changed = facts.about(manifest!.file, "The kubelet should run this manifest.");
  const common = {
    id: "static-pod-not-started",
    place: manifest!.file,
    evidence: [...(error ? [quoted(facts, error)] : []), changed],
  };
  if (error !== undefined)
    return {
      ...common,
      link: "manifests",
      summary: `The kubelet has not started ${titleOf(name)}: ${reasonIn(error)}`,
      fix: editAndApply(component, changed, "correct what the error names."),
    };
  return {
    ...common,
    link: isNew ? LINK_OF[name] : "kubelet",
    summary: isNew
      ? `${title} has a changed manifest, and has not started yet.`
      : `The kubelet has not started ${titleOf(name)}.`,
    fix: isNew ? [step("Wait for a minute, and run this again.")] : restart(...host.all("kubelet")),
  };
}

export function sandboxFinding(host: ExaminedHost, error: LogLine): Finding {
  const { facts } = host;
  const runtime = host.get("runtime");
  const words = [
    ...error.text.matchAll(/(?:image|exec:|runtime|binary|plugin type=|fork\/exec|stat) ?\\*"?([\w./:-]{3,200})/g),
  ];
  const config = runtime?.files.filter(({ file }) => file.endsWith(".toml")) ?? [];
  const line: Evidence | undefined = words
    .flatMap(([, word]) => (/[./]/.test(word!) ? facts.linesWith(config, wholeWord(word!.replace(/:$/, ""))) : []))
    .at(0);
  const programs = [...facts.paths].filter(([path, { isMissing }]) => path.endsWith("bin/runc") && !isMissing);
  const [runc] =
    error.text.includes("runc") && programs.every(([, { mode }]) => (mode & 0o111) === 0) ? (programs[0] ?? []) : [];
  if (runc !== undefined)
    return {
      link: "runtime",
      id: "sandbox-fails",
      summary: `The container runtime cannot start pods, because ${runc} is not executable.`,
      place: runc,
      evidence: [quoted(facts, error)],
      fix: [step("Make it executable. The kubelet tries again by itself.", `chmod 755 ${quote(runc)}`)],
    };
  return {
    link: "runtime",
    id: "sandbox-fails",
    summary: `The container runtime cannot start pods: ${reasonIn(error)}`,
    place: line ? placeOf(line) : runtime?.unit && `${runtime.unit.name}.service`,
    evidence: [...(line ? [line] : []), quoted(facts, error)],
    fix:
      line && runtime
        ? editAndApply(runtime, line, "correct that setting.")
        : [step("Correct what the error names. The kubelet tries again by itself.")],
  };
}
