/** `replay` of a full recording and of a tenth. They repeat the start of a kubeadm lab's recording, with new terminal output. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  openRecording,
  readPackedSegment,
  segmentText,
  writeFileParts,
} from "../../../core/contract/recording/file.ts";
import { pack } from "../../../core/contract/recording/pack.ts";
import { RECORDING_MS_MAX, type Segment } from "../../../core/contract/recording/state.ts";
import { COMMAND_START, PROMPT_START } from "../../../core/contract/terminals/text.ts";
import type { Stopwatch } from "../stopwatch.ts";
import { times, Varied } from "./varied.ts";

const TWO_SITES = new URL("../../../renderer/testing/two-sites.qrec", import.meta.url);

function withCommand({ key, frames }: Segment, varied: Varied): Segment {
  const rows = times(varied.below(200), () => `${varied.name().padEnd(48)}1/1   Running   ${varied.below(60)}s\r\n`);
  const data = `${PROMPT_START}root@m1:~# kubectl get pods${COMMAND_START}\r\n${rows.join("")}`;
  return { key, frames: [{ at: key.at, changes: [{ type: "terminal.output", id: "t1", data }] }, ...frames] };
}

export async function replay(watch: Stopwatch): Promise<void> {
  const recorded = await openRecording(new Uint8Array(readFileSync(TWO_SITES)), "the sample");
  const { keys: _, ...facts } = recorded.facts;
  const [segment, { from, to }] = [await readPackedSegment(recorded.packedSegment(0), ""), recorded.segments[0]!];
  const varied = new Varied();
  for (const ms of [RECORDING_MS_MAX / 10, RECORDING_MS_MAX]) {
    const segments = await Promise.all(
      times(Math.round(ms / (to - from)), async (at) => {
        const shift = at * (to - from);
        const text = segmentText(withCommand(segment, varied));
        const later = text.replace(/(?<=:)\d{13}\b/g, (time) => String(Number(time) + shift));
        return { from: from + shift, to: to + shift, packed: await pack(later) };
      }),
    );
    const file = join(watch.directory, "recording.qrec");
    writeFileSync(file, Buffer.concat(await writeFileParts({ ...facts, from, to: segments.at(-1)!.to }, segments)));
    await watch.measure(`replay, ${ms / 60_000} minutes`, { args: ["replay", file, "-o", `${file}.html`] });
  }
}
