/** Causes incidents in the lab of On call, compares them with their stored observations, and grades repairs. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { ExpectStatic } from "vitest";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { quote } from "../../core/base/text/shell-quote.ts";
import { layoutOf } from "../../core/drills/format/incidents/catalog.ts";
import { type Incident, isIncident } from "../../core/drills/format/incidents/incident.ts";
import { CAUSE_CHECK } from "../../core/drills/format/incidents/with-incidents.ts";
import { compareSolution, DrillLibrary, DrillRun, solutionOf } from "../../core/drills/index.ts";
import { placesOf } from "../../core/drills/run/create-lab.ts";
import { spawnNodeMember } from "../../core/lab/index.ts";
import { withInstalledPrograms } from "../../core/userland/programs.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { reportText } from "../drills/verify-solution.ts";
import { clueLines, logsWithClue } from "./clue.ts";
import { type Cluster, type Observation, RESOURCES, SEED } from "./cluster.ts";
import type { DiagnosedCluster } from "./diagnosed.ts";
import { DIFFERENCES, withoutChance } from "./differences.ts";
import { plainWords } from "./plain-words.ts";
import { awaitConsequences, settledState, type State } from "./state.ts";

const REPAIR_MS = 240_000;
export const library = new DrillLibrary(join(RESOURCES, "drills"));

export interface Attempt {
  readonly name?: string;
  readonly seed?: number;
  readonly exam?: boolean;
  /** Absent: the seed draws them. */
  readonly incidents?: readonly string[];
}

export async function withAttempt(attempt: Attempt, use: (run: DrillRun) => Promise<void>): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), "on-call-"));
  const lab = { directory, clock: nodeClock, spawnMember: spawnNodeMember, programs: withInstalledPrograms() };
  const options = { library, name: "on-call", seed: SEED, version: "test", ...attempt, ...lab };
  let run: DrillRun | undefined;
  try {
    run = await DrillRun.prepare({ ...options, etcdProgram: process.env["OUR_ETCD"]! }, new AbortController().signal);
    await use(run);
  } finally {
    await run?.close();
    rmSync(directory, { recursive: true, force: true });
  }
}

const clusterOf = (run: DrillRun): Cluster => ({
  layout: layoutOf(library.needs("on-call"), placesOf(run.lab)),
  run: (host, command) => run.inspector.run(host, command),
});

/** Its scripts run in the learner's terminal. The checks of the drill would only take time. */
export function diagnosedLab(run: DrillRun): DiagnosedCluster {
  run["monitor"].pause();
  // A hidden cause would refuse the command `fault`.
  run.lab.seen.concealment.end();
  const script = async (host: string, text: string): Promise<string> => {
    const terminal = new CapturingTerminal();
    await run.solve(`ssh ${host} ${quote(text)}`, terminal, AbortSignal.timeout(REPAIR_MS));
    return terminal.stdout.toString();
  };
  const inflict = ({ name }: Incident): Promise<void> =>
    run.incidents.causeNamed(name, {}, AbortSignal.timeout(REPAIR_MS));
  return { ...clusterOf(run), script, inflict };
}

export async function expectSameAsReal(run: DrillRun, real: Observation, expect: ExpectStatic): Promise<void> {
  const [cluster, incident] = [clusterOf(run), run.drill.incidents!.find(isIncident)!];
  const { fingerprint, clue, ...expected } = real;
  expect(fingerprint, "the scripts have changed since they ran on the real hosts").toBe(incident.fingerprint);
  const differing: readonly string[] = DIFFERENCES[incident.name]?.parts ?? [];
  const compared = (state: State): object =>
    Object.fromEntries(Object.entries(withoutChance(state, expected)).filter(([part]) => !differing.includes(part)));
  const accepts = (state: State): boolean => isDeepStrictEqual(compared(state), compared(expected));
  await awaitConsequences();
  const { state } = await settledState(cluster, { steadyMs: 8000, limitMs: 60_000, accepts });
  const logs = await logsWithClue(cluster, incident, process.env["INCIDENT_LOGS"]);
  expect.soft(compared(state)).toEqual(compared(expected));
  expect
    .soft(clue.logs, "a real host has the clue in each log in which a lab has it")
    .toEqual(expect.arrayContaining(logs));
  // A container that has just restarted has not printed the clue again.
  const lines = [run.incidents.clueLines.get(incident.name)!, ...(await clueLines(cluster, incident))];
  const words = new Set(lines.map((line) => plainWords(cluster.layout, line)));
  if (!differing.includes("line"))
    expect.soft(words.has(clue.line) ? clue.line : [...words].join("\n")).toBe(clue.line);
}

export async function expectDoingNothingFails(run: DrillRun, expect: ExpectStatic): Promise<void> {
  // One request of an alert can succeed by chance, and grading repeats the check after the reboot.
  const passes = async (): Promise<boolean> => (await run.check()).find(({ id }) => id === CAUSE_CHECK)!.passed;
  expect((await passes()) && (await passes()), "the cause check passes without a repair").toBe(false);
  for (const { host, resolved } of run.drill.incidents!.filter(isIncident))
    if (resolved !== "") expect((await run.inspector.run(host, resolved)).status, resolved).not.toBe(0);
}

/** Runs the solution, and expects what it declares. */
export async function expectGraded(run: DrillRun, name: string, expect: ExpectStatic): Promise<void> {
  const [solution, terminal] = [solutionOf(run.drill, name), new CapturingTerminal()];
  await run.solve(solution.script, terminal, AbortSignal.timeout(REPAIR_MS));
  const report = await run.finish(name);
  const output = `${terminal.stdout.toString()}${terminal.stderr.toString()}`.slice(-3000);
  expect(compareSolution(solution, report), `${output}\n${reportText(report).slice(0, 6000)}`).toEqual([]);
}
