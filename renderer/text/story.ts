/** Strings of the story of a command. They load with the picture. */
import { COMPONENT_LABELS } from "../../core/contract/control-plane/components.ts";
import type { Endpoint } from "../../core/contract/control-plane/endpoint.ts";
import type { StoryStep } from "../../core/contract/control-plane/workloads.ts";
import { stagesText } from "./request-stages.ts";

const VERBS: Readonly<Record<StoryStep["action"], readonly [done: string, tried: string]>> = {
  create: ["creates", "create"],
  update: ["updates", "update"],
  delete: ["deletes", "delete"],
  read: ["reads", "read"],
  scale: ["scales", "scale"],
  bind: ["places", "place"],
  leave: ["finds no node for", "place"],
  start: ["starts", "start"],
  fail: ["cannot start", "start"],
  remove: ["stops and removes", "remove"],
  evict: ["evicts", "evict"],
  lose: ["marks", "mark"],
};
const LIST = new Intl.ListFormat("en");
const NODES_MAX = 4;

const program = ({ host, name }: Endpoint): string =>
  name === "etcd" ? `etcd on ${host}` : name === "client" ? "a client" : `the ${COMPONENT_LABELS[name]} on ${host}`;
const capitalized = (words: string): string =>
  words.startsWith("etcd") ? words : words[0]!.toUpperCase() + words.slice(1);

function objects({ kind, names, count, action }: StoryStep): string {
  const word = kind === "Pod" || kind === "Node" ? kind.toLowerCase() : kind;
  const many =
    kind === kind.toLowerCase() || kind === "Endpoints" ? word : word.replace(/s$/, "se").replace(/y$/, "ie") + "s";
  if (count > 1) return `${count} ${many}`;
  if (names[0] !== undefined) return `${word} ${names[0]}`;
  // A name that is in the body of a request is not known until that request ends.
  return action === "create" ? `a new ${word}` : many;
}

/** The effects of a step are usually in its namespace. */
function place({ beginsChain, kind, namespace = "" }: StoryStep): string {
  return beginsChain && kind !== "Namespace" && !["", "default"].includes(namespace)
    ? ` in namespace ${namespace}`
    : "";
}

function result({ action, nodes = [], replicas, reason }: StoryStep): string {
  if (reason !== undefined) return `: ${reason}`;
  if (action === "lose") return " NotReady";
  if (replicas !== undefined) return ` from ${replicas[0]} to ${replicas[1]}`;
  if (nodes.length === 0) return "";
  return nodes.length > NODES_MAX ? ` on ${nodes.length} nodes` : ` on ${LIST.format(nodes)}`;
}

export const storyText = {
  title: "Who did what",
  empty: "Change something with kubectl, and its steps appear here.",
  concealed: "Not shown while a drill hides its faults.",
  pause: "Pause",
  resume: "Play",
  replay: "Replay",
  live: "Live",
  skip: "Skip",
  speed: (speed: number) => (speed === 1 ? "1×" : speed === 0.5 ? "½×" : "¼×"),
  speedName: (speed: number) => `Speed ${speed === 1 ? "1×" : speed === 0.5 ? "½×" : "¼×"}`,
  speedHint: "Change the speed of the steps",
  apart: "Separately:",
  stages: "Show the stages",
  /** @returns the actor, and the rest of the sentence */
  step: (step: StoryStep, command: string): readonly [string, string] => {
    const actor = step.path[0]!;
    const [done, tried] = VERBS[step.action];
    const subject =
      actor.name === "client"
        ? command.startsWith("kubectl") || step.outcome === "failed"
          ? "kubectl"
          : "A client"
        : actor.name === "kubelet" || actor.name === "etcd"
          ? capitalized(program(actor))
          : `The ${COMPONENT_LABELS[actor.name]}`;
    if (step.kind === "") return [subject, "cannot connect."];
    return [
      subject,
      `${step.outcome === "done" ? done : `asks to ${tried}`} ${objects(step)}${place(step)}${result(step)}.`,
    ];
  },
  hint: ({ controller, path }: StoryStep) =>
    [controller, path.map(program).join(" → ")].filter((part) => part !== "").join(": "),
  outcome: ({ outcome, code = 0, stage, path }: StoryStep) => {
    const last = path.at(-1)!;
    if (outcome === "waiting") return `Waiting in ${program(last)}.`;
    if (outcome === "timed-out") return "Timed out.";
    if (outcome === "failed")
      return path.length === 1 ? "No server answered." : `${capitalized(program(last))} did not answer.`;
    const reasons = [
      code === 0 ? "" : String(code),
      stage === undefined ? "" : (stagesText.names[stage] ?? "").toLowerCase(),
    ].filter((part) => part !== "");
    return reasons.length === 0 ? "Refused." : `Refused: ${reasons.join(", ")}.`;
  },
  stored: (copies: number, members: number) =>
    members <= 1 ? "etcd stores it." : `${copies} of ${members} etcd members store it.`,
  position: (step: number, steps: number) => `The pods are shown as at step ${step} of ${steps}`,
} as const;
