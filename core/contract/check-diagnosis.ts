/** Validates the arguments of the diagnosis' commands. The only paths are those inside an upload. */
import {
  type DiagnosisCommands,
  PASTED_BYTES_MAX,
  UPLOAD_ENTRIES_MAX,
  type UploadEntry,
} from "./diagnosis/commands.ts";
import { PLATFORMS } from "./diagnosis/platforms.ts";
import { anyText, integer, list, oneOf, orNull, record } from "./validators.ts";

const path = anyText(4096);
const wholeNumber = integer(0, Number.MAX_SAFE_INTEGER);
const entry = record<UploadEntry>({
  path,
  kind: oneOf("file", "directory"),
  bytes: wholeNumber,
  modifiedAt: wholeNumber,
});
const none = record<Record<string, never>>({});

type Args<K extends keyof DiagnosisCommands> = DiagnosisCommands[K]["args"];

export const diagnosisChecks: { readonly [K in keyof DiagnosisCommands]: (args: unknown) => Args<K> } = {
  "backups.diagnosis.paste": record({ text: anyText(PASTED_BYTES_MAX) }),
  "backups.diagnosis.announce": record({ entries: list(entry, UPLOAD_ENTRIES_MAX) }),
  "backups.diagnosis.remove": record({ name: path }),
  "backups.diagnosis.run": none,
  "backups.diagnosis.platform": record({ platform: orNull(oneOf(...PLATFORMS)) }),
  "backups.diagnosis.salvage": none,
  "backups.diagnosis.cancel": record({ job: oneOf("diagnosis", "salvage") }),
  "backups.diagnosis.reports": none,
  "backups.diagnosis.download": record({ file: oneOf("snapshot", "report") }),
  "backups.diagnosis.open": record({ name: orNull(path) }),
  "backups.diagnosis.close": none,
};
