/** Reads a lab's recording as a window does, with all its checks. */
import { gunzipSync } from "node:zlib";
import { readPackedSegment } from "../../contract/recording/file.ts";
import type { SegmentSource } from "../../contract/recording/range.ts";
import { Replay } from "../../contract/recording/replay.ts";
import { makeReplay } from "../../contract/replay-file/replay-file.ts";
import { RECORDING_START } from "../../contract/replay-file/template.ts";
import type { LabState } from "../../contract/state.ts";
import type { Lab } from "../lab.ts";

const sourceOf = ({ seen: { recorder } }: Lab): SegmentSource => ({
  span: () => Promise.resolve(recorder.span()),
  read: async (id) => readPackedSegment(new Uint8Array(await recorder.read(id)), "the lab"),
});

export async function recordedStateAt(lab: Lab, at: number): Promise<LabState> {
  const { id } = lab.seen.recorder.span().segments.findLast(({ from }) => from <= at)!;
  const replay = new Replay(await sourceOf(lab).read(id));
  replay.moveTo(at);
  return replay.state;
}

/** Makes a replay of the whole recording. @returns the JSON lines that it embeds */
export async function replayOf(lab: Lab): Promise<string> {
  const wanted = { lab: lab.name, product: "0", note: "", leftOut: [], secrets: [], from: 0, to: Infinity };
  const html = await makeReplay(sourceOf(lab), { ...wanted, template: RECORDING_START }, () => undefined);
  return gunzipSync(Buffer.from(html.slice(RECORDING_START.length), "base64")).toString();
}
