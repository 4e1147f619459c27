/**
 * What etcd's whole log and its data directory showed on a host, as a section of the collected file. The steps of a fix
 * are not stored, because a file from someone else must not supply the commands that we print.
 */
import * as v from "valibot";
import type { Cause, DiagnosisReport, DirectoryReport, Evidence } from "../../../contract/diagnosis/report.ts";
import { type Situation, step } from "../../procedures/index.ts";
import { adviceWithoutLog } from "../advice/index.ts";
import { isProblem } from "../logs/problems.ts";
import type { HostFacts } from "./model/host-facts.ts";
import type { Transcript } from "./observe/transcript.ts";

export const FINDINGS = "etcd-findings";

const text = v.pipe(v.string(), v.maxLength(4000));
const count = v.exactOptional(v.number());
const schema = v.object({
  causes: v.array(
    v.object({
      id: text,
      summary: text,
      members: v.array(text),
      evidence: v.array(v.object({ file: text, text, line: count, offset: count, ageSeconds: count })),
      dataAtRisk: v.picklist(["yes", "no", "unknown"]),
      risk: text,
    }),
  ),
  directories: v.array(
    v.object({
      ...v.entriesFromList(["path", "member", "memberId", "clusterId", "etcdVersion", "reason"], text),
      starts: v.picklist(["yes", "no", "as-new-member", "not-checked"]),
      revision: count,
      appliedIndex: count,
      lastEntry: v.exactOptional(v.object({ term: v.number(), index: v.number() })),
    }),
  ),
});

/** Gives the evidence from logs its age, which the timelines of those logs have. */
export function withAges(report: DiagnosisReport, facts: HostFacts): DiagnosisReport {
  const aged = (one: Evidence): Evidence => {
    const events = report.logs.flatMap(({ file, events }) => (file === one.file ? events : []));
    return { ...one, ...facts.age(events.find(({ line }) => line === one.line)?.time) };
  };
  return { ...report, causes: report.causes.map((cause) => ({ ...cause, evidence: cause.evidence.map(aged) })) };
}

export const withFindings = (transcript: Transcript, report: DiagnosisReport): Transcript =>
  transcript.with(FINDINGS, JSON.stringify(v.parse(schema, report)));

/**
 * @param ofLogs the causes in the logs of the same file, which have the member's ID and addresses in their steps
 * @returns undefined if there are none, or the section is damaged
 */
export function storedFindings(
  transcript: Transcript,
  ofLogs: readonly Cause[],
  situation: Situation,
): { causes: Cause[]; directories: DirectoryReport[] } | undefined {
  const { success, output } = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), transcript.text(FINDINGS));
  if (!success) return undefined;
  const onHost = { avoid: [], drill: "", fix: [step("Run `sudo quorum-lab diagnose` on that host for the steps.")] };
  const adviceOf = (id: string): Pick<Cause, "avoid" | "fix" | "drill"> =>
    ofLogs.find((cause) => cause.id === id) ?? (isProblem(id) ? adviceWithoutLog(id, situation) : onHost);
  return {
    causes: output.causes.map((cause) => ({ ...adviceOf(cause.id), ...cause })),
    directories: output.directories,
  };
}
