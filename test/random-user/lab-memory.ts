/** What the user remembers of each lab and saved lab: its faults, its timeline and its history. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { readPackedSegment, segmentText } from "../../core/contract/recording/file.ts";
import type { SegmentSource } from "../../core/contract/recording/range.ts";
import { Replay } from "../../core/contract/recording/replay.ts";
import { makeReplay } from "../../core/contract/replay-file/replay-file.ts";
import { TEMPLATE_FILE } from "../../core/contract/replay-file/template.ts";
import type { LabState } from "../../core/contract/state.ts";
import { within } from "../deadline.ts";
import type { AppWindow } from "./app-window.ts";
import { Defect } from "./defect.ts";

/** The user types this value, which a saved lab's history must hide. */
export const PASSWORD = "correct-horse-7319";
const PATIENCE = { timeoutMs: 60_000, intervalMs: 200 };

interface Moment {
  readonly at: number;
  readonly faults: readonly string[];
}

export interface LabMemory {
  readonly faults: readonly string[];
  readonly events: readonly string[];
  /** the times of the commands that the time strip marks */
  readonly commands: readonly number[];
  readonly moments: readonly Moment[];
}

/** The window lists a stopped component as a fault too. */
export const faultsOf = ({ faults, services }: LabState): string[] =>
  [
    ...faults.map(({ kind, host, to, part = "", amount }) => `${kind} ${host} ${to} ${part} ${amount}`),
    ...services.flatMap(({ host, name, stoppedAt }) => (stoppedAt === undefined ? [] : `stopped ${host} ${name}`)),
  ].sort();
/** A later event of another kind can replace an earlier event, so only these kinds must stay. */
const eventsOf = ({ timeline }: LabState): string[] =>
  timeline.flatMap(({ kind, host, at }) => (["fault", "leader"].includes(kind) ? `${kind} ${host} at ${at}` : []));

function sourceOf(window: AppWindow): SegmentSource {
  return {
    span: () => window.call("recording.span", {}),
    async read(segment) {
      const { packed } = await window.call("recording.read", { segment });
      return readPackedSegment(Uint8Array.from(Buffer.from(packed, "base64")), "the lab's recording");
    },
  };
}

const asDefect = (error: Error): never => {
  throw error instanceof Defect ? error : new Defect("recording", error.message);
};

/** Saves a replay as the UI does, which validates every segment of the range. */
export async function checkReplay(window: AppWindow, from: number): Promise<void> {
  const template = readFileSync(join("dist/window", TEMPLATE_FILE), "utf8");
  const options = { from, to: Date.now(), lab: "lab", product: "0", note: "", leftOut: [], secrets: [], template };
  const replay = await makeReplay(sourceOf(window), options, () => undefined).catch(asDefect);
  if (replay.length <= template.length) throw new Defect("recording", "the replay has no recording");
}

/** Rewinds to a moment, which must have the faults that the user saw then. */
export async function checkMoment(window: AppWindow, { at, faults }: Moment): Promise<void> {
  const source = sourceOf(window);
  const span = (await source.span()).segments.findLast(({ from }) => from <= at);
  if (span === undefined) throw new Defect("history", `rewind cannot reach ${new Date(at).toISOString()}`);
  const replay = new Replay(await source.read(span.id).catch(asDefect));
  replay.moveTo(at);
  const shown = faultsOf(replay.state);
  if (String(shown) !== String(faults))
    throw new Defect("history", `rewind shows the faults [${String(shown)}], but the lab had [${String(faults)}]`);
}

export async function checkHidesPassword(window: AppWindow): Promise<void> {
  const source = sourceOf(window);
  const span = await source.span();
  const segments = await Promise.all(span.segments.map(({ id }) => source.read(id).then(segmentText, asDefect)));
  if ([JSON.stringify([span, window.state]), ...segments].some((text) => text.includes(PASSWORD)))
    throw new Defect("secret", "the history of a saved lab has the password that the user typed");
}

/** @param steady a moment at which the faults were not changing */
export async function memoryOf(window: AppWindow, earlier?: LabMemory, steady?: Moment): Promise<LabMemory> {
  const state = await window.freshState();
  const { commands } = await window.call("recording.span", {});
  return {
    faults: faultsOf(state),
    events: eventsOf(state),
    commands: commands.map(({ at }) => at),
    moments: [...(earlier?.moments ?? []), ...(steady === undefined ? [] : [steady])],
  };
}

/** The timeline and the history only grow. */
export async function checkHistory(window: AppWindow, memory: LabMemory): Promise<void> {
  const now = await memoryOf(window);
  const event = memory.events.find((each) => !now.events.includes(each));
  if (event !== undefined) throw new Defect("history", `the timeline has lost the event "${event}"`);
  const last = memory.commands.at(-1);
  if (last !== undefined && !now.commands.includes(last))
    throw new Defect("history", "the time strip has lost a command that the user typed");
}

/** For a lab that was reopened or copied. Some faults are listed only once their program has started. */
export async function checkSameLab(window: AppWindow, memory: LabMemory): Promise<void> {
  if ((await within(() => String(faultsOf(window.state)) === String(memory.faults), PATIENCE)) === undefined)
    throw new Defect(
      "faults",
      `the lab had the faults [${String(memory.faults)}], and now has [${String(faultsOf(window.state))}]`,
    );
  await checkHistory(window, memory);
  for (const moment of [memory.moments[0], memory.moments.at(-1)]) if (moment) await checkMoment(window, moment);
}
