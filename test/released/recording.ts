/** Reads a stored recording as the UI does. */
import type { Commands } from "../../core/contract/protocol.ts";
import { readPackedSegment } from "../../core/contract/recording/file.ts";
import type { Segment } from "../../core/contract/recording/state.ts";
import type { RecordingBackend } from "../../core/lab/recording/recording-backend.ts";

/** The names that the Keys view lists at that time. */
export async function keysAt(backend: RecordingBackend, at: number): Promise<string[]> {
  const asked = {
    prefix: "",
    after: "",
    limit: 1000,
    revision: 0,
    at,
  } satisfies Commands["recording.keys.list"]["args"];
  const { keys } = (await backend.execute("recording.keys.list", asked)) as Commands["recording.keys.list"]["reply"];
  return keys.map(({ key }) => Buffer.from(key, "base64").toString());
}

export function segmentsOf({ recording }: RecordingBackend): Promise<Segment[]> {
  const { file } = recording;
  return Promise.all(recording.segments.map(({ id }) => readPackedSegment(recording.packedSegment(id), file)));
}
