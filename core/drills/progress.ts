/** A learner's record of attempts, stored in one file in the user's data directory. */
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { decodeText } from "../base/platform/decode-text.ts";
import { lockFileNow } from "../base/platform/node/file-lock.ts";
import { laterFormat } from "../contract/later-format.ts";
import type { Report } from "./run/report.ts";

export interface Attempt {
  readonly drill: string;
  readonly seed: number;
  readonly at: number;
  readonly seconds: number;
  readonly passed: boolean;
  readonly points: number;
  readonly hints: number;
  readonly dangers: readonly string[];
  /** Acknowledged writes lost; -1 if unknown or if there was no workload. */
  readonly lost: number;
  /** longest outage, ms; -1: not measured */
  readonly outageMs: number;
}

export interface Progress {
  readonly version: 1;
  readonly learner: string;
  readonly attempts: readonly Attempt[];
}

const VERSION = 1;
const LOCK_MS = 1000;
/** Beyond this number, the oldest attempts are dropped. */
const ATTEMPTS_MAX = 1000;

export class ProgressError extends Error {
  readonly code = "drill.progress";
  constructor(file: string, problem: string) {
    super(`${file} ${problem}`);
    this.name = "ProgressError";
  }
}

/** @throws ProgressError */
export function readProgress(file: string, learner: string): Progress {
  const text = existsSync(file) ? decodeText(readFileSync(file)) : "";
  return text === "" ? { version: 1, learner, attempts: [] } : parseProgress(text, file);
}

/** Reads a file that a learner has submitted: one record, or a list of them from an overview. @throws ProgressError */
export function readRecords(file: string): Progress[] {
  if (!existsSync(file)) throw new ProgressError(file, "does not exist");
  const text = decodeText(readFileSync(file));
  if (text.trim() === "") throw new ProgressError(file, "is empty");
  return [jsonOf(text, file)].flat().map((value: unknown) => progressOf(value, file));
}

/** @param name of the file, for the error message. @throws ProgressError */
export function parseProgress(text: string, name: string): Progress {
  return progressOf(jsonOf(text, name), name);
}

function jsonOf(text: string, name: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    // the message quotes the file, which may come from someone else
    throw new ProgressError(name, `is not a drill record: ${(error as Error).message.replace(/\p{Cc}/gu, " ")}`);
  }
}

function progressOf(value: unknown, name: string): Progress {
  const { version, learner, attempts } = (value ?? {}) as Partial<Progress>;
  const later = laterFormat(version, VERSION);
  if (later !== "") throw new ProgressError(name, later);
  if (version !== VERSION || typeof learner !== "string" || !Array.isArray(attempts))
    throw new ProgressError(name, "is not a drill record: it has no version");
  const wrong = attempts.findIndex((one: unknown) => !isAttempt(one));
  if (wrong >= 0) throw new ProgressError(name, `is not a drill record: attempt ${wrong + 1} is invalid`);
  return { version, learner, attempts };
}

/** Records come from other people's computers, so they are validated. */
function isAttempt(value: unknown): value is Attempt {
  const one = (value ?? {}) as Readonly<Record<string, unknown>>;
  return (
    typeof one["drill"] === "string" &&
    ["seed", "at", "seconds", "points", "hints", "lost", "outageMs"].every((name) => typeof one[name] === "number") &&
    typeof one["passed"] === "boolean" &&
    Array.isArray(one["dangers"]) &&
    one["dangers"].every((name) => typeof name === "string")
  );
}

/** Appends an attempt under a file lock, because two processes may finish a drill at once. @throws ProgressError */
export function saveAttempt(file: string, learner: string, report: Report): void {
  mkdirSync(dirname(file), { recursive: true });
  closeSync(openSync(file, "a")); // the file must exist to be locked
  const unlock = lockRecord(file);
  try {
    const before = readProgress(file, learner);
    const attempts = [...before.attempts, attemptOf(report)].slice(-ATTEMPTS_MAX);
    const fresh = `${file}.${process.pid}.new`;
    writeFileSync(
      fresh,
      `${JSON.stringify({ version: 1, learner: before.learner, attempts } satisfies Progress, null, 1)}\n`,
    );
    renameSync(fresh, file);
  } finally {
    unlock();
  }
}

/** Gives up on the lock after a second: writing without it is better than losing the attempt. */
function lockRecord(file: string): () => void {
  for (const end = performance.now() + LOCK_MS; performance.now() < end;) {
    const held = lockFileNow(file, "write");
    if (held !== undefined) return () => closeSync(held.fd);
  }
  return () => undefined;
}

export function attemptOf(report: Report): Attempt {
  return {
    drill: report.drill,
    seed: report.seed,
    at: report.endedAt,
    seconds: Math.round((report.endedAt - report.startedAt) / 1000),
    passed: report.passed,
    points: report.points,
    hints: report.hints.length,
    dangers: report.dangers.filter((danger) => danger.counts).map((danger) => danger.name),
    lost: report.rpo?.known === true ? report.rpo.lost : -1,
    outageMs: report.rto?.longestMs ?? -1,
  };
}

/** The best attempt at a drill (most points, then shortest time); undefined if there is none. */
export function best(progress: Progress, drill: string): Attempt | undefined {
  return progress.attempts
    .filter((one) => one.drill === drill)
    .sort((a, b) => b.points - a.points || a.seconds - b.seconds)[0];
}
