/**
 * The commands of the diagnosis in the Your cluster view. The app has one diagnosis, for all windows. Like the other
 * commands of that view they are replies only, so nothing is recorded, and `backups.list` has the status.
 */
import * as v from "valibot";
import { listUpTo, textUpTo } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import type { BackupProgress } from "../backups/report.ts";
import { type CommandTable, noReply, replyOf, servedBy } from "../command-entry.ts";
import { noArguments, wholeNumber } from "../fields.ts";
import { type Platform, PLATFORMS } from "./platforms.ts";
import type { DiagnosisReport, SalvageReport } from "./report.ts";

/** As JSON. A pasted log has to fit in one command. */
export const PASTED_BYTES_MAX = 4_000_000;
/** Of one upload. A mistake, such as a home directory, must not start a long copy. */
export const UPLOAD_ENTRIES_MAX = 5000;
export const SALVAGED_NAMES = { snapshot: "salvaged.db", report: "salvaged.json" } as const;

export type SalvagedFile = keyof typeof SALVAGED_NAMES;

export interface JobStatus {
  /** different for each run */
  readonly id: string;
  readonly state: "running" | "done" | "failed" | "canceled";
  readonly progress: BackupProgress | null;
  /** why it failed */
  readonly error: string;
}

export interface DiagnosisStatus {
  /** the names under which the reports show them, which are unique */
  readonly inputs: readonly string[];
  /** chosen by the user; null if it is detected */
  readonly platform: Platform | null;
  /** null if it has not been run on these inputs */
  readonly diagnosis: JobStatus | null;
  readonly salvage: JobStatus | null;
}

const uploadEntry = v.object({
  /** with slashes; it begins with the name of the uploaded file or directory */
  path: textUpTo(4096),
  kind: v.picklist(["file", "directory"]),
  bytes: wholeNumber,
  /** in ms since 1970; 0 if unknown */
  modifiedAt: wholeNumber,
});
export type UploadEntry = Infer<typeof uploadEntry>;

/** `report.doubtfulKeys` has only the first ones. The saved report has all. */
export interface SalvageSummary {
  readonly report: SalvageReport;
  readonly doubtfulKeys: number;
}

const DIAGNOSIS = { ...servedBy("diagnosis"), timeout: "long" } as const;
const inputName = textUpTo(4096);

/** The only paths in the arguments are those inside an upload. */
export const diagnosisCommands = {
  "backups.diagnosis.paste": { ...DIAGNOSIS, args: v.object({ text: textUpTo(PASTED_BYTES_MAX) }), reply: noReply },
  /** Checks the upload of one file or directory before it is sent. The first entry is that file or directory. */
  "backups.diagnosis.announce": {
    ...DIAGNOSIS,
    args: v.object({ entries: listUpTo(uploadEntry, UPLOAD_ENTRIES_MAX) }),
    reply: replyOf<{ ticket: string }>(),
  },
  /** Also deletes its temporary copy. */
  "backups.diagnosis.remove": { ...DIAGNOSIS, args: v.object({ name: inputName }), reply: noReply },
  /** Starts the diagnosis of all inputs. */
  "backups.diagnosis.run": { ...DIAGNOSIS, args: noArguments, reply: noReply },
  /** Repeats the diagnosis with the commands of this platform; null detects it. */
  "backups.diagnosis.platform": {
    ...DIAGNOSIS,
    args: v.object({ platform: v.nullable(v.picklist(PLATFORMS)) }),
    reply: noReply,
  },
  /** Starts to salvage the data directories that the diagnosis found. It replaces an earlier result. */
  "backups.diagnosis.salvage": { ...DIAGNOSIS, args: noArguments, reply: noReply },
  "backups.diagnosis.cancel": {
    ...DIAGNOSIS,
    args: v.object({ job: v.picklist(["diagnosis", "salvage"]) }),
    reply: noReply,
  },
  /** Each is null unless its job is done. */
  "backups.diagnosis.reports": {
    ...DIAGNOSIS,
    args: noArguments,
    reply: replyOf<{ diagnosis: DiagnosisReport | null; salvage: SalvageSummary | null }>(),
  },
  "backups.diagnosis.download": {
    ...DIAGNOSIS,
    args: v.object({ file: v.picklist(["snapshot", "report"]) }),
    reply: replyOf<{ ticket: string }>(),
  },
  /** Opens an input, or with null the salvaged snapshot, as a backup that outlasts the diagnosis. */
  "backups.diagnosis.open": {
    ...DIAGNOSIS,
    args: v.object({ name: v.nullable(inputName) }),
    reply: replyOf<{ id: string }>(),
  },
  /** Forgets the inputs and results, and deletes all temporary files, including the salvaged snapshot. */
  "backups.diagnosis.close": { ...DIAGNOSIS, args: noArguments, reply: noReply },
} satisfies CommandTable;

/**
 * `POST /backups/diagnosis?ticket=TICKET`, with the UI's token as a bearer token. The body is the contents of the
 * announced files, in their order.
 */
export const DIAGNOSIS_UPLOAD_PATH = "/backups/diagnosis";
/** `GET /backups/salvaged?ticket=TICKET`. A download cannot send the UI's token, so it has a ticket that works once. */
export const SALVAGED_DOWNLOAD_PATH = "/backups/salvaged";

/** Whether a path in a report is this input, or inside it. */
export function isInInput(path: string, input: string): boolean {
  return path.startsWith(input) && /^($|[/\\])/.test(path.slice(input.length));
}
