/** The last distinct errors of each program in a file. A report without a cause quotes them, known or not. */
import { type Program, programOf } from "./programs.ts";
import { timeOf } from "./reading/fields.ts";
import type { LogRecord } from "./reading/records.ts";
import { evidenceText } from "./redaction.ts";

const PROCESSES_MAX = 32;
/** for each process */
const ERRORS_MAX = 16;
const COMPARED_LENGTH_MAX = 240;

/** klog, zap, capnslog, logrus, and an error of Go without a header. The fatal levels are in `rules/fatal.ts`. */
const ERROR =
  /^(?:E\d{4} \d|\{"level": ?"error"|[\d-]{10} [\d:.]{8,15} E \| |(?:time="[^"]{1,40}" )?level=error |ERRO\[|(?:[Uu]nable to|[Ff]ailed to|[Cc]annot|[Cc]ould not) )/;

export interface LoggedError {
  readonly file: string;
  readonly line: number;
  /** redacted */
  readonly text: string;
  readonly program: Program;
  readonly count: number;
  readonly time: number | undefined;
}

interface Repeated {
  /** the last occurrence */
  readonly record: LogRecord;
  readonly count: number;
}

/** Times, addresses and counters differ between the repetitions of one error. */
export const kindOf = (text: string): string => text.replace(/[\d ]+/g, "").slice(0, COMPARED_LENGTH_MAX);

export class LastErrors {
  private readonly processes = new Map<string, Map<string, Repeated>>();

  add(record: LogRecord): void {
    if (!ERROR.test(record.text) || record.program === "systemd") return;
    if (!this.processes.has(record.program) && this.processes.size === PROCESSES_MAX) return;
    const errors = this.processes.get(record.program) ?? new Map<string, Repeated>();
    this.processes.set(record.program, errors);
    const kind = kindOf(record.text.slice(0, 2 * COMPARED_LENGTH_MAX));
    const count = (errors.get(kind)?.count ?? 0) + 1;
    errors.delete(kind);
    errors.set(kind, { record, count });
    if (errors.size > ERRORS_MAX) errors.delete(errors.keys().next().value!);
  }

  /** Without those of unrelated processes in a journal. A clone, because a substring keeps its chunk in memory. */
  finish(file: string): LoggedError[] {
    const all = [...this.processes.values()].flatMap((errors) => [...errors.values()]);
    return structuredClone(
      all.flatMap(({ record, count }) => {
        const program = programOf(record) ?? (record.program === "" ? "kubernetes" : undefined);
        if (program === undefined) return [];
        return [{ program, count, time: timeOf(record), file, line: record.line, text: evidenceText(record.text) }];
      }),
    );
  }
}
