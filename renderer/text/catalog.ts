/** Strings of the drill catalog. */
import { plural } from "../../core/base/text/numbers.ts";
import type { DrillSummary } from "../../core/contract/drills/state.ts";
import type { DrillTopic } from "../../core/contract/drills/topics.ts";

export const topicNames: Readonly<Record<DrillTopic, string>> = {
  "set-up": "Setup",
  backup: "Backup and restore",
  troubleshooting: "Troubleshooting",
  security: "Security",
  maintenance: "Maintenance",
  "": "Other",
};

export const catalogText = {
  loading: "Loading drills...",
  failed: "Could not load the drills.",
  again: "Try again",
  emptyDirectory: "The drill directory is empty",
  emptyDirectoryHint:
    "A drill is a directory with a description, a setup, checks and solutions. To see what is missing, run:",
  emptyDirectoryCommand: "quorum-lab drill lint",
  exam: "Exam...",
  filter: "Filter drills",
  nothing: "No drills match this filter.",
  clear: "Clear filter",
  level: "Level",
  allLevels: "All levels",
  levelOf: (n: number) => `Level ${n} of 5`,
  flavour: "Hosts",
  allFlavours: "All",
  list: "Drills",
  passedOf: (drills: readonly DrillSummary[]) =>
    `${drills.filter(({ best }) => best?.passed === true).length} of ${drills.length} passed`,
  minutes: (n: number) => `${n} min`,
  points: (n: number) => `${n} points`,
  mark: (one: DrillSummary) =>
    one.problem !== "" ? "invalid" : one.best === null ? "not attempted" : one.best.passed ? "passed" : "not passed",
  why: "Why it matters",
  made: (one: DrillSummary) =>
    `${plural(one.hosts, "host")}${one.members === one.hosts ? "" : one.members === 0 ? ", no cluster yet" : `, ${one.members} in the cluster`}`,
  checksOf: (n: number) => plural(n, "check"),
  hintsOf: (n: number) => (n === 0 ? "no hints" : plural(n, "hint")),
  workload: "A workload writes while you work. Lost writes and downtime are measured.",
  noWorkload: "This drill has no write workload.",
  about: (minutes: number) => `about ${plural(minutes, "minute")}`,
  best: (points: number, time: string, attempts: number) =>
    `Best: ${points} points in ${time} (${plural(attempts, "attempt")})`,
  notTried: "Not attempted yet",
  start: "Start",
  starting: "Starting...",
  chooseSeed: "Choose a seed",
  seed: "Seed",
  seedHint:
    "The seed determines names, keys and faults. Leave it empty for a random one. Everyone who uses the same seed gets the same drill.",
  seedWrong: "a whole number up to 4,294,967,295",
  ownLab: "The drill runs in a separate lab. Your lab keeps running, unchanged.",
  problem: "This drill cannot be loaded",
} as const;
