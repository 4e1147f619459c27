/** A learner's record of drills, lessons and exams, stored in one file in the user's data directory. */
import { randomUUID } from "node:crypto";
import { closeSync, existsSync, mkdirSync, openSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { goError } from "../base/platform/errno-text.ts";
import { InputError, parseInputJson } from "../base/platform/input-text.ts";
import { lockFileNow } from "../base/platform/node/file-lock.ts";
import { MEBIBYTE, readInputText } from "../base/platform/node/input-file.ts";
import { laterFormat } from "../base/schema/later-format.ts";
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
  /** Absent in attempts that 0.2.0 or an earlier release stored. */
  readonly failed?: readonly { readonly id: string; readonly name: string }[];
}

export interface LessonResult {
  readonly lesson: string;
  readonly at: number;
  /** The closing questions, and whether the first answer to each was correct. */
  readonly questions: readonly { readonly id: string; readonly text: string; readonly correct: boolean }[];
}

export interface ExamResult {
  /** identifies the exam: the same code gives the same tasks */
  readonly code: string;
  readonly at: number;
  readonly passed: boolean;
  readonly points: number;
  readonly tasks: readonly { readonly drill: string; readonly points: number }[];
}

export interface Progress {
  /** 2 if it has lessons or exams, which a release that reads only version 1 would drop when it writes the file. */
  readonly version: 1 | 2;
  /** Random, and distinguishes learners with the same name. Absent in records that 0.2.0 or an earlier release wrote. */
  readonly id?: string;
  readonly learner: string;
  /** When the learner chose the name. If absent, `learner` is the name of their account on the computer. */
  readonly namedAt?: number;
  readonly attempts: readonly Attempt[];
  readonly lessons?: readonly LessonResult[];
  readonly exams?: readonly ExamResult[];
}

/** Where the record is, and the name for a new one. */
export interface RecordFile {
  readonly file: string;
  readonly learner: string;
}

const VERSION = 2;
const LOCK_MS = 1000;
/** Beyond this number, the oldest attempts are dropped. */
const ATTEMPTS_MAX = 1000;
/** For a file of records, after unpacking. */
export const RECORD_BYTES_MAX = 32 * MEBIBYTE;
/** For names and IDs, which an overview repeats in many rows. */
const NAME_CHARS_MAX = 256;

export class ProgressError extends Error {
  readonly code = "drill.progress";
  constructor(file: string, problem: string) {
    super(`${file} ${problem}`);
    this.name = "ProgressError";
  }
}

/** @throws ProgressError */
export function readProgress(file: string, learner: string): Progress {
  let text: string;
  try {
    text = existsSync(file) ? readInputText(file, RECORD_BYTES_MAX) : "";
  } catch (error) {
    throw error instanceof InputError ? new ProgressError(file, error.problem) : error;
  }
  return text === "" ? { version: 1, learner, attempts: [] } : progressOf(jsonOf(text, file), file);
}

/**
 * Reads what a learner has handed in: one record, or a list of them from an overview.
 * @param name of the file, for the error message. @throws ProgressError
 */
export function parseRecords(text: string, name: string): Progress[] {
  if (text.trim() === "") throw new ProgressError(name, "is empty");
  return [jsonOf(text, name)].flat().map((value: unknown) => progressOf(value, name));
}

function jsonOf(text: string, name: string): unknown {
  try {
    return parseInputJson(text, name);
  } catch (error) {
    if (error instanceof InputError) throw new ProgressError(name, error.problem);
    // the message quotes the file, which may come from someone else
    throw new ProgressError(name, `is not a drill record: ${(error as Error).message.replace(/\p{Cc}/gu, " ")}`);
  }
}

function progressOf(value: unknown, name: string): Progress {
  const { version, id, learner, namedAt, attempts, lessons, exams } = (value ?? {}) as Partial<Progress>;
  const later = laterFormat(version, VERSION);
  if (later !== "") throw new ProgressError(name, later);
  if ((version !== 1 && version !== 2) || typeof learner !== "string" || !Array.isArray(attempts))
    throw new ProgressError(name, "is not a drill record: it has no version");
  if (!isName(learner) || (typeof id === "string" && !isName(id)))
    throw new ProgressError(name, `has a learner's name or ID of more than ${NAME_CHARS_MAX} characters`);
  // Records come from other people's computers, so they are validated.
  const validate = (what: string, items: unknown, isValid: Test): void => {
    const wrong = Array.isArray(items) ? items.findIndex((one: unknown) => !isValid(one)) : 0;
    if (wrong >= 0) throw new ProgressError(name, `is not a drill record: ${what} ${wrong + 1} is invalid`);
  };
  validate("attempt", attempts, isAttempt);
  validate("lesson", lessons ?? [], isLessonResult);
  validate("exam", exams ?? [], isExamResult);
  return {
    version,
    ...(typeof id === "string" && { id }),
    learner,
    ...(typeof namedAt === "number" && { namedAt }),
    attempts,
    ...(lessons && { lessons }),
    ...(exams && { exams }),
  };
}

type Test = (value: unknown) => boolean;
const isText: Test = (value) => typeof value === "string";
const isName: Test = (value) => typeof value === "string" && value.length <= NAME_CHARS_MAX;
const isNumber: Test = (value) => typeof value === "number";
const isBoolean: Test = (value) => typeof value === "boolean";
const listOf =
  (test: Test): Test =>
  (value) =>
    Array.isArray(value) && value.every(test);
const withFields =
  (fields: Readonly<Record<string, Test>>): Test =>
  (value) =>
    Object.entries(fields).every(([name, test]) => test((value as Record<string, unknown> | null)?.[name]));

const isAttempt = withFields({
  drill: isName,
  ...Object.fromEntries(["seed", "at", "seconds", "points", "hints", "lost", "outageMs"].map((one) => [one, isNumber])),
  passed: isBoolean,
  dangers: listOf(isText),
  failed: (value) => value === undefined || listOf(withFields({ id: isText, name: isText }))(value),
});
const isLessonResult = withFields({
  lesson: isName,
  at: isNumber,
  questions: listOf(withFields({ id: isText, text: isText, correct: isBoolean })),
});
const isExamResult = withFields({
  code: isName,
  at: isNumber,
  passed: isBoolean,
  points: isNumber,
  tasks: listOf(withFields({ drill: isText, points: isNumber })),
});

/** @throws ProgressError */
export function saveAttempt(file: string, learner: string, report: Report): void {
  update({ file, learner }, (before) => ({ ...before, attempts: appended(before.attempts, attemptOf(report)) }));
}

/** @throws ProgressError */
export function saveLesson(record: RecordFile, result: LessonResult): void {
  update(record, (before) => ({ ...before, version: 2, lessons: appended(before.lessons, result) }));
}

/** @throws ProgressError */
export function saveExam(record: RecordFile, result: ExamResult): void {
  update(record, (before) => ({ ...before, version: 2, exams: appended(before.exams, result) }));
}

/** @throws ProgressError */
export function saveName(record: RecordFile, learner: string, namedAt: number): void {
  update(record, (before) => ({ ...before, learner, namedAt }));
}

const appended = <T>(items: readonly T[] | undefined, item: T): T[] => [...(items ?? []), item].slice(-ATTEMPTS_MAX);

/** Holds a file lock, because two processes may finish a drill at once. */
function update(record: RecordFile, change: (before: Progress) => Progress): void {
  const { file } = record;
  try {
    mkdirSync(dirname(file), { recursive: true });
    closeSync(openSync(file, "a")); // the file must exist to be locked
    const unlock = lockRecord(file);
    try {
      replaceRecord(file, change(readProgress(file, record.learner)));
    } finally {
      unlock();
    }
  } catch (error) {
    if (!(error instanceof Error && "syscall" in error)) throw error;
    throw new ProgressError(file, `cannot be written: ${goError(error)}`);
  }
}

function replaceRecord(file: string, { version, id = randomUUID(), ...rest }: Progress): void {
  const fresh = `${file}.${process.pid}.new`;
  try {
    writeFileSync(fresh, `${JSON.stringify({ version, id, ...rest }, null, 1)}\n`);
    renameSync(fresh, file);
  } finally {
    rmSync(fresh, { force: true });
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
    seconds: Math.round((report.submittedAt - report.startedAt) / 1000),
    passed: report.passed,
    points: report.points,
    hints: report.hints.length,
    dangers: report.dangers.filter((danger) => danger.counts).map((danger) => danger.name),
    lost: report.rpo?.known === true ? report.rpo.lost : -1,
    outageMs: report.rto?.longestMs ?? -1,
    failed: report.checks.filter(({ passed }) => !passed).map(({ id, name }) => ({ id, name })),
  };
}

/** The best attempt at a drill (most points, then shortest time); undefined if there is none. */
export function best(progress: Progress, drill: string): Attempt | undefined {
  return progress.attempts
    .filter((one) => one.drill === drill)
    .sort((a, b) => b.points - a.points || a.seconds - b.seconds)[0];
}
