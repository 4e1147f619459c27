/**
 * The sequence that a seed stands for. Each step has a seed of its own, from which it draws its arguments when it is
 * played. A step therefore means the same in a shorter sequence.
 */
import { type Random, seededRandom } from "../../core/base/platform/random.ts";
import { type CommandEntry, TRAINING_SERVICES } from "../../core/contract/command-entry.ts";
import { COMMAND_NAMES, type CommandName, entryOf, isCommandName } from "../../core/contract/commands.ts";
import { pick } from "./arguments.ts";

const THEMES = ["etcd", "kubernetes", "drill", "exam", "lesson", "rehearsal", "ha-kubernetes", "virtual-ip"] as const;
export type Theme = (typeof THEMES)[number];

/** Three control planes take three times the CPU time of any other theme, so only every twelfth seed has them. */
function themeOf(seed: number): Theme {
  if (seed % 12 !== 1) return THEMES[seed % 6]!;
  return seed % 24 === 1 ? "ha-kubernetes" : "virtual-ip";
}

/** What a user does besides sending one command. "work" makes progress in the open drill or lesson. */
const ACTIONS = ["type", "rewind", "reload", "restart", "kill", "work"] as const;
export type Action = (typeof ACTIONS)[number];

export interface Step {
  readonly does: CommandName | Action;
  readonly seed: number;
  /** The command is sent twice at once, as by a double click. */
  readonly twice: boolean;
}

export interface Sequence {
  readonly theme: Theme;
  readonly steps: readonly Step[];
}

type Group = readonly [weight: number, choices: readonly Step["does"][]];

const declared = (fits: (entry: CommandEntry) => boolean): CommandName[] =>
  COMMAND_NAMES.filter((name) => fits(entryOf(name)));
const servedBy = (...services: readonly string[]): CommandName[] =>
  declared((entry) => services.includes(entry.servedBy));

const CHANGES = declared((entry) => entry.servedBy === "lab" && entry.changesLab);
const ABOUT_COMPONENTS: Step["does"][] = ["part.turn", "part.turn", "fault.component", "fault.power", "fault.isolate"];
const COPIES: Step["does"][] = ["labs.save", "labs.clone", "labs.import", "labs.open"];
const RETURNS: Step["does"][] = ["reload", "restart", "kill"];
const ENDS_DRILL: Step["does"][] = ["drill.finish", "drill.finish", "drill.giveUp"];

const IN_LAB: Group[] = [
  [26, CHANGES],
  [8, ["fault.heal", "fault.heal", "fault.undo"]],
  [10, ["type"]],
  [5, ["rewind"]],
  [8, COPIES],
  [8, RETURNS],
  [4, servedBy("library")],
  [8, servedBy("lab", "recording")],
  [8, COMMAND_NAMES],
];
const IN_KUBERNETES: Group[] = [...IN_LAB, [16, ABOUT_COMPONENTS]];
const IN_TRAINING: Group[] = [
  [8, CHANGES],
  [4, ["type", "rewind"]],
  [10, RETURNS],
  [5, servedBy(...TRAINING_SERVICES)],
  [8, COMMAND_NAMES],
];

/** Every theme draws from all declared commands, and most often from those of its subject. */
const GROUPS: Record<Theme, readonly Group[]> = {
  etcd: IN_LAB,
  kubernetes: IN_KUBERNETES,
  "ha-kubernetes": IN_KUBERNETES,
  "virtual-ip": IN_KUBERNETES,
  drill: [...IN_TRAINING, [20, ["work"]], [8, ["drill.hint"]], [16, ENDS_DRILL], [14, servedBy("drills")]],
  exam: [...IN_TRAINING, [18, ["work"]], [16, ENDS_DRILL], [6, ["drill.exam.end"]], [14, servedBy("drills")]],
  lesson: [...IN_TRAINING, [32, ["work"]], [16, servedBy("lessons")]],
  rehearsal: [
    ...IN_TRAINING,
    [12, ["rehearsal.plan", "rehearsal.run", "backups.unlock", "backups.close", "rehearsal.start", "drill.giveUp"]],
    [8, servedBy("rehearsal")],
    [28, servedBy("backups", "diagnosis")],
  ],
};

function drawStep(groups: readonly Group[], random: Random): Step {
  let rest = random.below(groups.reduce((sum, [weight]) => sum + weight, 0));
  const [, choices] = groups.find(([weight]) => (rest -= weight) < 0)!;
  const does = pick(random, choices);
  return { does, seed: random.below(1000), twice: random.below(5) === 0 && isCommandName(does) };
}

export function sequenceOf(seed: number, length: number): Sequence {
  const theme = themeOf(seed);
  const random = seededRandom(seed);
  return { theme, steps: Array.from({ length }, () => drawStep(GROUPS[theme], random)) };
}

export const stepText = ({ does, seed, twice }: Step): string => `${does}:${seed}${twice ? ":twice" : ""}`;

/** For example, "etcd member.kill:17 labs.save:4:twice restart:0". */
export const sequenceText = ({ theme, steps }: Sequence): string => [theme, ...steps.map(stepText)].join(" ");

export function parseSequence(text: string): Sequence {
  const [first, ...words] = text.trim().split(/\s+/);
  const theme = THEMES.find((name) => name === first);
  if (theme === undefined) throw new Error(`a sequence begins with one of ${THEMES.join(", ")}`);
  const steps = words.map((word): Step => {
    const [name, seed = "0", twice] = word.split(":");
    const does = isCommandName(name) ? name : ACTIONS.find((action) => action === name);
    if (does === undefined) throw new Error(`${name} is neither a command nor one of ${ACTIONS.join(", ")}`);
    return { does, seed: Number(seed), twice: twice === "twice" };
  });
  return { theme, steps };
}
