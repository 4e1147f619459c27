/**
 * Makes a replay: one HTML file with the player and a range of a recording. The recording is embedded in its own file
 * format, as Base64, so that none of its text is ever parsed as HTML or as a script.
 */
import { CommandError } from "../backend.ts";
import { writeFileParts } from "../recording/file.ts";
import type { Progress, SegmentSource } from "../recording/range.ts";
import type { Segment } from "../recording/state.ts";
import { withTail } from "../recording/replay.ts";
import type { LabState } from "../state.ts";
import { PROMPT_START } from "../terminals/text.ts";
import { base64Of } from "./base64.ts";
import { RECORDING_START } from "./template.ts";
import { type HiddenRange, packWithoutSecrets, type Tails } from "./without-secrets.ts";

export interface ReplayOptions extends HiddenRange {
  /** the contents of `TEMPLATE_FILE` */
  readonly template: string;
}

/** @throws RecordingError, CommandError */
export async function makeReplay(source: SegmentSource, options: ReplayOptions, onProgress: Progress): Promise<string> {
  const dataAt = options.template.indexOf(RECORDING_START) + RECORDING_START.length;
  if (dataAt < RECORDING_START.length) throw new CommandError("failed", "the template of the replay is damaged");
  let carried: Tails = {};
  const { facts, segments } = await packWithoutSecrets(
    {
      span: () => source.span(),
      read: async (id) => forPlayer(await source.read(id)),
      readTerminals: (id) => source.readTerminals?.(id) ?? source.read(id),
    },
    { ...options, leftOut: [...new Set([...options.leftOut, "values" as const])] },
    onProgress,
    ({ key: { at, state, terminals }, frames }, index) => {
      // A terminal begins at the prompt that it has at the start of the range.
      const tails = index === 0 ? mapValues(terminals, fromLastPrompt) : onlyOpen(carried, state);
      carried = frames.flatMap(({ changes }) => changes).reduce(withTail, tails);
      return { key: { at, state, terminals: tails }, frames };
    },
  );
  const file = new Uint8Array(await new Blob(await writeFileParts(facts, segments)).arrayBuffer());
  return options.template.slice(0, dataAt) + base64Of(file) + options.template.slice(dataAt);
}

const mapValues = (tails: Tails, map: (tail: string) => string): Tails =>
  Object.fromEntries(Object.entries(tails).map(([id, tail]) => [id, map(tail)]));

/** A lab that is closed reports no end of its terminals. */
const onlyOpen = (tails: Tails, { terminals }: LabState): Tails =>
  Object.fromEntries(Object.entries(tails).filter(([id]) => terminals.some((one) => one.id === id)));

const fromLastPrompt = (tail: string): string =>
  tail.slice(tail.includes(PROMPT_START) ? tail.lastIndexOf(PROMPT_START) : tail.lastIndexOf("\n") + 1);

/** Keeps only what the player shows. */
function forPlayer({ key: { at, state, terminals }, frames }: Segment): Segment {
  return {
    key: { at, state, terminals },
    frames: frames.map((frame) => ({
      at: frame.at,
      changes: frame.changes.filter(({ type }) => type !== "watching" && type !== "snapshots"),
    })),
  };
}
