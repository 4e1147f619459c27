/** Finds out why etcd does not start or serve, from logs and data directories. */
import { BackupError } from "../etcd-files/backup-error.ts";
import type { InputOptions } from "../etcd-files/input/index.ts";
import type { Cause, DiagnosisReport, DirectoryReport } from "../contract/diagnosis.ts";
import type { DetectedPlatform, Platform } from "../contract/platforms.ts";
import { diagnoseDirectories } from "./directories/index.ts";
import { type DiagnosisInput, Inputs } from "./inputs.ts";
import { diagnoseLogs } from "./logs/index.ts";
import type { Observation } from "./logs/observation.ts";
import { detectPlatform, platformQuestion, type Sign } from "./logs/platform.ts";
import { mergeCauses } from "./merge.ts";
import { concludeRisks } from "./risk.ts";

/** @throws BackupError if an input cannot be opened or none is of use; or the signal's reason */
export async function diagnose(
  given: readonly DiagnosisInput[],
  options: Omit<InputOptions, "name"> & { readonly platform?: Platform | undefined } = {},
): Promise<DiagnosisReport> {
  const inputs = new Inputs(options);
  try {
    for (const input of given) await inputs.add(input);
    if (inputs.logs.length + inputs.members.length === 0) throw new BackupError("unsupported", inputs.notes.join(" "));
    const logs = diagnoseLogs(inputs.logs, platformOf(inputs, options.platform));
    const hosts = { logged: logs.members, platform: logs.platform?.id };
    const files = await diagnoseDirectories(inputs.members, options, hosts);
    const { causes: merged, notes } = mergeCauses(files.causes, logs.causes, files.directories);
    const question = logs.platform === undefined ? platformQuestion(inputs.logs) : undefined;
    const causes = concludeRisks(merged, files.intact).map((cause) =>
      question === undefined ? cause : { ...cause, fix: [{ text: question, command: "" }, ...cause.fix] },
    );
    return {
      verdict: verdictOf(causes[0], logs.observation, files.directories),
      causes,
      symptoms: logs.symptoms,
      ...(logs.platform && { platform: logs.platform }),
      ...(causes.length === 0 && logs.next && { next: logs.next }),
      logs: logs.logs,
      directories: files.directories,
      ...(files.comparison === undefined ? {} : { comparison: files.comparison }),
      notes: [...new Set([...notes, ...logs.notes, ...files.notes, ...inputs.notes])],
    };
  } finally {
    inputs.close();
  }
}

/** The path of a data directory is a sign too. */
function platformOf({ logs, members }: Inputs, chosen: Platform | undefined): DetectedPlatform | undefined {
  if (chosen !== undefined) return { id: chosen, from: "" };
  return detectPlatform([...logs, ...members.map(({ name }) => ({ file: name, facts: {}, signs: new Set<Sign>() }))]);
}

function verdictOf(
  cause: Cause | undefined,
  observation: Observation | undefined,
  directories: readonly DirectoryReport[],
): string {
  if (cause !== undefined) return cause.summary;
  const doubtful = directories.find(({ starts }) => starts !== "yes");
  const sound = `Nothing in the data ${directories.length === 1 ? "directory" : "directories"} keeps etcd from starting.`;
  const files = directories.length === 0 ? "" : doubtful === undefined ? sound : `${doubtful.path}: ${doubtful.reason}`;
  const { text = "", isSymptom = false } = observation ?? {};
  return (isSymptom ? [text, files] : ["No cause found.", files, text]).filter((part) => part !== "").join(" ");
}
