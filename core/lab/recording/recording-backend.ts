/**
 * A backend that serves a recording file instead of a lab: the same contract, without a cluster. Its window shows only
 * the past.
 */
import { basename } from "node:path";
import { readInputFile } from "../../base/platform/node/input-file.ts";
import { type ChangesFrame, CommandError, type LabBackend } from "../../contract/backend.ts";
import { dispatch, type Handlers } from "../../contract/handlers.ts";
import { KeyChangeLog } from "../../contract/recording/key-change-log.ts";
import { type CommandName, type CommandsOf, isServedBy } from "../../contract/commands.ts";
import { FILE_BYTES_MAX, type OpenedRecording, openRecording } from "../../contract/recording/file.ts";
import type { Progress } from "../../contract/recording/range.ts";
import type { LabState } from "../../contract/state.ts";
import { PastKeys } from "./past-keys.ts";

/** @throws RecordingError, InputError */
export async function openRecordingFile(path: string, onProgress?: Progress): Promise<RecordingBackend> {
  return new RecordingBackend(
    await openRecording(new Uint8Array(readInputFile(path, FILE_BYTES_MAX)), basename(path), onProgress),
  );
}

export class RecordingBackend implements LabBackend {
  private readonly state: LabState;
  private readonly keys: PastKeys;

  private readonly handlers: Handlers<CommandsOf<"recording">> = {
    "recording.span": () => {
      const { segments, bytes, commands } = this.recording;
      return { segments, bytes, commands };
    },
    "recording.read": ({ segment }) => ({
      packed: Buffer.from(this.recording.packedSegment(segment)).toString("base64"),
    }),
    "recording.keys.list": (args) => this.keys.list(args),
    "recording.keys.get": (args) => this.keys.get(args),
    "recording.keys.history": (args) => this.keys.history(args),
    "recording.keys.read": (args) => this.keys.read(args),
  };

  constructor(readonly recording: OpenedRecording) {
    const { state } = recording.keys[0]!;
    this.keys = new PastKeys(recording.book ?? new KeyChangeLog(0));
    this.state = { ...state, lab: { ...state.lab, recording: { ...recording.facts, file: recording.file } } };
  }

  snapshot(): { seq: number; state: LabState } {
    return { seq: 0, state: this.state };
  }

  /** A recording never changes. */
  subscribe(_listener: (frame: ChangesFrame) => void): () => void {
    return () => undefined;
  }

  async execute(name: CommandName, args: unknown): Promise<unknown> {
    if (!isServedBy(name, "recording"))
      throw new CommandError("recorded", "this is a recording: there is no live cluster");
    return dispatch(this.handlers, name, args);
  }
}
