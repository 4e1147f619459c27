/** A learner's record of drills, lessons and exams, stored in one file in the user's data directory. */
import { randomUUID } from "node:crypto";
import { closeSync, existsSync, mkdirSync, openSync } from "node:fs";
import { dirname } from "node:path";
import * as v from "valibot";
import { goError } from "../base/platform/errno-text.ts";
import { InputError, parseInputJson } from "../base/platform/input-text.ts";
import { lockFileNow } from "../base/platform/node/file-lock.ts";
import { MEBIBYTE, readInputText } from "../base/platform/node/input-file.ts";
import { listUpTo, matching, textUpTo } from "../base/schema/fields.ts";
import { type Infer, SchemaError, validate } from "../base/schema/validate.ts";
import { laterFormat } from "../base/schema/later-format.ts";
import { MATERIAL_NAME } from "../contract/classroom/state.ts";
import { CHAIN } from "../contract/diagnosis/chain.ts";
import { byRank, type Ranked } from "../contract/drills/results.ts";
import { writeDurably } from "./results/write-durably.ts";
import type { Report } from "./run/report.ts";

/** Names and IDs are limited, because an overview repeats them in many rows. */
const shortName = textUpTo(256);
/** Turns any value into an absent field. */
const ignored = v.fallback(v.undefined(), undefined);

const attemptSchema = v.object({
  drill: shortName,
  seed: v.number(),
  at: v.number(),
  seconds: v.number(),
  passed: v.boolean(),
  points: v.number(),
  /** A revealed cause counts too, and so does `diagnose` where it costs points. */
  hints: v.number(),
  dangers: v.array(v.string()),
  /** Acknowledged writes lost; -1 if unknown or if there was no workload. */
  lost: v.number(),
  /** The longest outage; -1 if it was not measured. */
  outageMs: v.number(),
  /** Absent in attempts that 0.2.0 or an earlier release stored. */
  failed: v.optional(v.array(v.object({ id: v.string(), name: v.string() }))),
  /** What the seed has drawn from the catalog. */
  incidents: v.optional(listUpTo(v.object({ name: shortName, title: shortName, component: v.picklist(CHAIN) }), 10)),
  /** The learner revealed the cause of those incidents. */
  revealed: v.optional(v.literal(true)),
});

const lessonSchema = v.object({
  lesson: shortName,
  at: v.number(),
  /** The closing questions, and whether the first answer to each was correct. */
  questions: v.array(v.object({ id: v.string(), text: v.string(), correct: v.boolean() })),
});

const examSchema = v.object({
  /** The code identifies the exam: the same code gives the same tasks. */
  code: shortName,
  /** When the exam began. 0.6.0 and earlier releases stored when it ended. */
  at: v.number(),
  passed: v.boolean(),
  points: v.number(),
  tasks: v.array(v.object({ drill: v.string(), points: v.number() })),
  /** The app was closed or killed before the exam was over. */
  interrupted: v.optional(v.boolean()),
});

/** The most classes that a file of results names. */
export const OUTLINES_MAX = 100;
const materialName = matching(MATERIAL_NAME, "a name of lowercase letters, digits and dashes");
const outlineItems = listUpTo(v.object({ name: shortName, title: shortName }), 100);
const outlineSchema = v.object({
  name: materialName,
  title: shortName,
  exam: shortName,
  lessons: outlineItems,
  drills: outlineItems,
});

const progressSchema = v.object({
  /** Version 1 has no lessons or exams. */
  version: v.picklist([1, 2]),
  /** Random, and distinguishes learners with the same name. Absent in records that 0.2.0 or an earlier release wrote. */
  id: v.optional(v.lazy((id) => (typeof id === "string" ? shortName : ignored))),
  learner: shortName,
  /** When the learner chose the name. If absent, `learner` is the name of their account on the computer. */
  namedAt: v.optional(v.union([v.number(), ignored])),
  attempts: v.array(attemptSchema),
  lessons: v.optional(v.lazy((list) => (list === null ? ignored : v.array(lessonSchema)))),
  exams: v.optional(v.lazy((list) => (list === null ? ignored : v.array(examSchema)))),
  /** The learner's classes. Only an exported file has them. */
  classes: v.optional(listUpTo(outlineSchema, OUTLINES_MAX)),
});

export type Attempt = Infer<typeof attemptSchema>;
export type LessonResult = Infer<typeof lessonSchema>;
export type ExamResult = Infer<typeof examSchema>;
export type Progress = Infer<typeof progressSchema>;

/** Where the record is, and the name for a new one. */
export interface RecordFile {
  readonly file: string;
  readonly learner: string;
}

const VERSION = 2;
const LOCK_MS = 1000;
/** Beyond this number of attempts, lessons or exams, the oldest are dropped. */
export const ATTEMPTS_MAX = 1000;
/** For a file of records, after unpacking. */
export const RECORD_BYTES_MAX = 32 * MEBIBYTE;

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
  return text === "" ? { version: VERSION, learner, attempts: [] } : progressOf(jsonOf(text, file), file);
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
  const stored = (value ?? {}) as Progress;
  const later = laterFormat(stored.version, VERSION);
  if (later !== "") throw new ProgressError(name, later);
  try {
    const { attempts, lessons, exams } = stored;
    // The results stay as they were stored, because the schema's copy lacks the fields that it does not declare.
    return { ...validate(progressSchema, stored), attempts, ...(lessons && { lessons }), ...(exams && { exams }) };
  } catch (error) {
    throw error instanceof SchemaError ? new ProgressError(name, `is not a drill record: ${error.message}`) : error;
  }
}

/** @returns the attempts that were dropped to make room @throws ProgressError */
export function saveAttempt(file: string, learner: string, report: Report): Attempt[] {
  let dropped: Attempt[] = [];
  update({ file, learner }, (before) => {
    const attempts = [...before.attempts, attemptOf(report)];
    dropped = surplusOf(attempts, ({ drill }) => drill);
    return { ...before, attempts: attempts.filter((one) => !dropped.includes(one)) };
  });
  return dropped;
}

/** @throws ProgressError */
export function saveLesson(record: RecordFile, result: LessonResult): void {
  update(record, (before) => ({ ...before, lessons: [...(before.lessons ?? []), result].slice(-ATTEMPTS_MAX) }));
}

/** Replaces an earlier state of the same exam. @returns the exams that were dropped to make room @throws ProgressError */
export function saveExam(record: RecordFile, result: ExamResult): ExamResult[] {
  let dropped: ExamResult[] = [];
  update(record, (before) => {
    const exams = [...(before.exams ?? []).filter(({ at, code }) => at !== result.at || code !== result.code), result];
    dropped = surplusOf(exams, ({ code }) => code);
    return { ...before, exams: exams.filter((one) => !dropped.includes(one)) };
  });
  return dropped;
}

/** @throws ProgressError */
export function saveName(record: RecordFile, learner: string, namedAt: number): void {
  update(record, (before) => ({ ...before, learner, namedAt }));
}

/** The oldest results beyond the limit. The best result of a drill or an exam stays, so that a pass stays a pass. */
function surplusOf<T extends Ranked>(results: readonly T[], nameOf: (result: T) => string): T[] {
  if (results.length <= ATTEMPTS_MAX) return [];
  const bests = new Map(
    results
      .toSorted(byRank)
      .reverse()
      .map((one) => [nameOf(one), one]),
  );
  const older = results.slice(0, -1).filter((one) => bests.get(nameOf(one)) !== one);
  return older.slice(0, results.length - ATTEMPTS_MAX);
}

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

function replaceRecord(file: string, { version: _, id = randomUUID(), ...rest }: Progress): void {
  writeDurably(file, `${JSON.stringify({ version: VERSION, id, ...rest }, null, 1)}\n`);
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
    hints: report.hints.length + (report.revealed ? 1 : 0) + (report.diagnosed ? 1 : 0),
    dangers: report.dangers.filter((danger) => danger.counts).map((danger) => danger.name),
    lost: report.rpo?.known === true ? report.rpo.lost : -1,
    outageMs: report.rto?.longestMs ?? -1,
    failed: report.checks.filter(({ passed }) => !passed).map(({ id, name }) => ({ id, name })),
    ...(report.incidents && {
      incidents: report.incidents.map(({ name, title, component }) => ({ name, title, component })),
      ...(report.revealed && { revealed: true }),
    }),
  };
}

/** Whether the attempt has solved its incidents. */
export const hasSolved = ({ passed, revealed }: Attempt): boolean => passed && revealed !== true;

/** The best attempt at a drill; undefined if there is none. */
export function best(progress: Progress, drill: string): Attempt | undefined {
  return progress.attempts.filter((one) => one.drill === drill).sort(byRank)[0];
}
