/** The report on logs and data directories. */
import type { InputOptions } from "../etcd-files/index.ts";
import type { Cause, DiagnosisReport, DirectoryReport } from "../../contract/diagnosis/report.ts";
import type { DetectedPlatform, Platform } from "../../contract/diagnosis/platforms.ts";
import type { Directory } from "../data-directory/index.ts";
import type { Copy } from "./directories/copies.ts";
import { diagnoseDirectories } from "./directories/index.ts";
import { Host } from "./host/host.ts";
import { readHost } from "./host/index.ts";
import type { Installation } from "./host/installation.ts";
import { Inputs } from "./inputs.ts";
import type { History } from "./logs/history.ts";
import { diagnoseLogs } from "./logs/index.ts";
import type { MemberLog } from "./logs/member-log.ts";
import type { Observation } from "./logs/observation.ts";
import { detectPlatform, platformQuestion, type Sign } from "./logs/platform.ts";
import { mergeCauses } from "./merge.ts";
import { concludeRisks } from "./risk.ts";

export type Options = Omit<InputOptions, "name"> & { readonly platform?: Platform | undefined };

/** Finds the log and the data directory of this host's etcd. @throws BackupError if it can read none; or the signal's reason */
export async function reportOnOwnEtcd(options: Options = {}, host = new Host()): Promise<DiagnosisReport> {
  const inputs = new Inputs(options);
  try {
    const { installation, report } = await readHost(host, inputs, options);
    return { ...(await reportOf(inputs, options, installation)), host: report };
  } finally {
    inputs.close();
  }
}

export async function reportOf(
  inputs: Inputs,
  options: Options,
  installation?: Installation,
): Promise<DiagnosisReport> {
  const memberLogs = installation === undefined ? inputs.logs : inputs.logs.map((log) => placed(log, installation));
  const hasDirectories = inputs.members.length > 0;
  let logs = diagnoseLogs(memberLogs, platformOf(inputs, options.platform, installation), hasDirectories);
  const files = await diagnoseDirectories(inputs.members, options, {
    logged: logs.members,
    platform: logs.platform?.id,
    copyOf: (directory) => copyOf(directory, inputs, logs.running),
    areInPlace: installation !== undefined,
    areDown: inputs.logs.length > 0 && logs.running.length === 0,
  });
  if (files.platform !== undefined) logs = diagnoseLogs(memberLogs, files.platform, hasDirectories);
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
    ...(causes.length === 0 && { next: logs.next }),
    logs: logs.logs,
    directories: files.directories,
    ...(files.comparison === undefined ? {} : { comparison: files.comparison }),
    notes: [...new Set([...notes, ...logs.notes, ...files.notes, ...inputs.notes])],
  };
}

/** A log has the paths in etcd's container, but commands need those on the host. */
function placed(log: MemberLog, { data, wal }: Installation): MemberLog {
  return { ...log, facts: { ...log.facts, dataDirectory: data, ...(wal && { walDirectory: wal }) } };
}

/** Only a log from the same directory or archive counts. Any other may be older than the damage. */
function copyOf({ files, id }: Directory, { bundles }: Inputs, running: readonly History[]): Copy | undefined {
  const isIt = ({ name }: Directory["files"]): boolean => name === files.name;
  const bundle = bundles.find(({ members }) => members.some(isIt));
  if (bundle === undefined) return undefined;
  if (bundle.incomplete.some(isIt)) return "incomplete";
  const isItsLog = ({ logs, facts }: History): boolean =>
    logs.some((log) => bundle.logs.includes(log)) &&
    (facts.id === undefined ? bundle.members.length === 1 : facts.id === id);
  return running.some(isItsLog) ? "of-running-member" : undefined;
}

/** The path of a data directory is a sign too. */
function platformOf(
  { logs, members }: Inputs,
  chosen: Platform | undefined,
  installation: Installation | undefined,
): DetectedPlatform | undefined {
  if (chosen !== undefined) return { id: chosen, from: "" };
  if (installation?.platform !== undefined) return { id: installation.platform, from: installation.from };
  return detectPlatform([...logs, ...members.map(({ name }) => ({ file: name, facts: {}, signs: new Set<Sign>() }))]);
}

function verdictOf(
  cause: Cause | undefined,
  observation: Observation | undefined,
  directories: readonly DirectoryReport[],
): string {
  if (cause !== undefined) return cause.summary;
  const files = directories.length === 0 ? "" : aboutFiles(directories);
  const { text = "", isSymptom = false } = observation ?? {};
  return (isSymptom ? [text, files] : ["No cause found.", files, text]).filter((part) => part !== "").join(" ");
}

function aboutFiles(directories: readonly DirectoryReport[]): string {
  const doubtful = directories.find(({ starts, running }) => starts !== "yes" && !running);
  if (doubtful !== undefined) return `${doubtful.path}: ${doubtful.reason}`;
  const running = directories.find((one) => one.running);
  if (running !== undefined) return `${running.path} was not checked, because etcd was writing to it.`;
  return `Nothing in the data ${directories.length === 1 ? "directory" : "directories"} keeps etcd from starting.`;
}
