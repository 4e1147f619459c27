/** Reads a stored recording as the UI does. */
import type { Args, Reply } from "../../core/contract/commands.ts";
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
  } satisfies Args<"recording.keys.list">;
  const { keys } = (await backend.execute("recording.keys.list", asked)) as Reply<"recording.keys.list">;
  return keys.map(({ key }) => Buffer.from(key, "base64").toString());
}

export function segmentsOf({ recording }: RecordingBackend): Promise<Segment[]> {
  const { file } = recording;
  return Promise.all(recording.segments.map(({ id }) => readPackedSegment(recording.packedSegment(id), file)));
}
