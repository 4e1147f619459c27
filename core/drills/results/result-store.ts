/**
 * A learner's attempts and exams. The record has a summary of each, and is what the learner hands in. The debriefs have
 * the learner's commands, so each is a file of its own, in the directory `debriefs` beside the record.
 */
import { existsSync, mkdirSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import * as v from "valibot";
import { goError } from "../../base/platform/errno-text.ts";
import { InputError } from "../../base/platform/input-text.ts";
import { MEBIBYTE, readInputText } from "../../base/platform/node/input-file.ts";
import { parseVersionedJson } from "../../base/platform/versioned-json.ts";
import type { Infer } from "../../base/schema/validate.ts";
import type { ResultSummary } from "../../contract/drills/results.ts";
import { type ExamReport, examReportSchema } from "../exam/exam-report.ts";
import type { DrillLibrary } from "../format/library.ts";
import {
  type Attempt,
  type ExamResult,
  ProgressError,
  readProgress,
  type RecordFile,
  saveAttempt,
  saveExam,
} from "../progress.ts";
import { type Report, reportSchema } from "../run/report.ts";
import { idOf, summariesOf } from "./summaries.ts";
import { writeDurably } from "./write-durably.ts";

const VERSION = 1;
const DEBRIEF_BYTES_MAX = 32 * MEBIBYTE;

const schema = v.variant("kind", [
  v.object({ version: v.literal(VERSION), kind: v.literal("attempt"), report: reportSchema }),
  v.object({ version: v.literal(VERSION), kind: v.literal("exam"), report: examReportSchema }),
]);
export type StoredDebrief = Infer<typeof schema>;

export const idOfReport = ({ endedAt, drill, seed }: Report): string => idOf({ at: endedAt, drill, seed });

export class ResultStore {
  private readonly directory: string;

  constructor(private readonly record: RecordFile) {
    this.directory = join(dirname(record.file), "debriefs");
  }

  /** @throws ProgressError */
  addAttempt(report: Report): void {
    const { file, learner } = this.record;
    this.save(idOfReport(report), { version: VERSION, kind: "attempt", report }, () =>
      saveAttempt(file, learner, report),
    );
  }

  /** Replaces what was stored of the same exam before. @param at when the exam began @throws ProgressError */
  putExam(report: ExamReport, at: number): void {
    const { code, result, interrupted } = report;
    const tasks = report.tasks.map(({ name, mark }) => ({ drill: name, points: mark.points }));
    this.save(idOf({ at, code }), { version: VERSION, kind: "exam", report }, () =>
      saveExam(this.record, { code, at, ...result, tasks, ...(interrupted && { interrupted }) }),
    );
  }

  /** Newest first. @throws ProgressError */
  list(library: DrillLibrary): ResultSummary[] {
    const progress = readProgress(this.record.file, this.record.learner);
    const tries = [...progress.attempts, ...(progress.exams ?? []).flatMap(({ tasks }) => tasks)];
    const { drills } = library.readAll(library.names().filter((name) => tries.some(({ drill }) => drill === name)));
    return summariesOf(progress, new Map(drills.map(({ name, title }) => [name, title])));
  }

  /** @returns undefined if no debrief was stored @throws ProgressError */
  debrief(id: string): StoredDebrief | undefined {
    const file = this.fileOf(id);
    if (!existsSync(file)) return undefined;
    try {
      return parseVersionedJson(readInputText(file, DEBRIEF_BYTES_MAX), file, { version: VERSION, schema });
    } catch (error) {
      throw error instanceof InputError ? new ProgressError(file, error.problem) : error;
    }
  }

  /** The addresses of the latest attempt with this seed, which the commands in its debrief use. */
  addressBlockOf(drill: string, seed: number): number | undefined {
    try {
      const { attempts } = readProgress(this.record.file, this.record.learner);
      const latest = attempts.findLast((one) => one.drill === drill && one.seed === seed);
      const stored = latest && this.debrief(idOf(latest));
      return stored?.kind === "attempt" ? stored.report.addressBlock : undefined;
    } catch (error) {
      // A drill can start although the results cannot be read.
      if (error instanceof ProgressError) return undefined;
      throw error;
    }
  }

  private fileOf(id: string): string {
    return join(this.directory, `${id}.json`);
  }

  /**
   * The debrief is written first, so a killed process leaves no summary without its debrief. The summary is written
   * even if the debrief cannot be, because a pass must stay a pass.
   */
  private save(id: string, debrief: StoredDebrief, saveSummary: () => readonly (Attempt | ExamResult)[]): void {
    const problem = this.write(id, `${JSON.stringify(debrief)}\n`);
    for (const dropped of saveSummary()) rmSync(this.fileOf(idOf(dropped)), { force: true });
    if (problem !== "") throw new ProgressError(this.fileOf(id), `${problem}; only the score was saved`);
  }

  /** @returns why the debrief was not written; "" if it was */
  private write(id: string, text: string): string {
    if (Buffer.byteLength(text) > DEBRIEF_BYTES_MAX) return `would be larger than ${DEBRIEF_BYTES_MAX / MEBIBYTE} MiB`;
    try {
      mkdirSync(this.directory, { recursive: true, mode: 0o700 });
      writeDurably(this.fileOf(id), text, 0o600);
      return "";
    } catch (error) {
      if (!(error instanceof Error && "syscall" in error)) throw error;
      return `cannot be written: ${goError(error)}`;
    }
  }
}
