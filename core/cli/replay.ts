/** `quorum-lab replay`: writes a range of a recording as one HTML file. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { formatBytes, plural } from "../base/text/numbers.ts";
import { plainLine } from "../base/text/plain-line.ts";
import { CommandError } from "../contract/backend.ts";
import { readPackedSegment, readPackedTerminals } from "../contract/recording/file.ts";
import { NOTE_CHARS_MAX } from "../contract/recording/facts.ts";
import { closedPeriodsOf, OpenTime } from "../contract/recording/open-time.ts";
import type { Progress } from "../contract/recording/range.ts";
import { makeReplay } from "../contract/replay-file/replay-file.ts";
import { RECORDING_START, TEMPLATE_FILE } from "../contract/replay-file/template.ts";
import { openRecordingFile } from "../lab/recording/recording-backend.ts";
import { uiDirectory } from "./directories.ts";
import { isInterrupted } from "./interruption.ts";
import { checkOutputFile, type OutputKind, writeOutputFile } from "./output-file.ts";
import { ProgressLine } from "./progress-line.ts";
import type { CommandInput } from "./syntax/input.ts";
import { UsageError } from "./syntax/usage-error.ts";
import { tryWriting } from "./try-writing.ts";

const REPLAY: OutputKind = {
  name: "the replay",
  description: "a replay",
  formats: ["html"],
  isRenamed: true,
  recognizes: (head) => head.includes(RECORDING_START),
};

/** @returns ms since the start of the recording @throws UsageError */
function timeOf(input: CommandInput, option: string): number | undefined {
  const text = input.text(option);
  if (text === undefined) return undefined;
  if (!/^\d{1,6}(?::[0-5]\d)?$/.test(text))
    throw new UsageError(`--${option} takes seconds or MM:SS, such as 90 or 1:30`);
  return text.split(":").reduce((seconds, part) => seconds * 60 + Number(part), 0) * 1000;
}

/** @returns the exit code @throws UsageError, CommandError, or a system error */
export async function runReplay(input: CommandInput, signal: AbortSignal): Promise<number> {
  const line = new ProgressLine();
  try {
    return await writeReplay(input, line, signal);
  } catch (error) {
    if (signal.aborted) return 130;
    throw error;
  } finally {
    line.clear();
  }
}

async function writeReplay(input: CommandInput, line: ProgressLine, signal: AbortSignal): Promise<number> {
  const during =
    (task: string): Progress =>
    (done, all) => {
      signal.throwIfAborted();
      line.show(task, done, all);
    };
  const output = input.text("output") ?? "";
  if (output === "" || output === "-") throw new UsageError("replay needs -o FILE, the HTML file to write");
  const [start = 0, end = Number.POSITIVE_INFINITY] = [timeOf(input, "from"), timeOf(input, "to")];
  if (start >= end) throw new UsageError("--to must be later than --from");
  const note = input.text("note");
  if (note !== undefined && note.length > NOTE_CHARS_MAX)
    throw new UsageError(`--note takes at most ${NOTE_CHARS_MAX} characters`);
  checkOutputFile(output, REPLAY, (message) => new CommandError("bad-argument", plainLine(message)));

  const { recording } = await openRecordingFile(input.operands[0]!, during("Reading the recording"));
  const { facts } = recording;
  const seconds = (ms: number): string => plural(Math.round(ms / 1000), "second");
  // As in the player, the time for which the lab was closed does not count.
  const time = new OpenTime(closedPeriodsOf(recording.keys.at(-1)!.state.timeline));
  const [from, to] = [time.after(facts.from, start), Math.min(facts.to, time.after(facts.from, end))];
  if (from >= to)
    throw new CommandError(
      "bad-argument",
      `--from is after the end: the recording has ${seconds(time.between(facts.from, facts.to))}`,
    );
  const page = await makeReplay(
    {
      span: async () => recording,
      read: (id) => readPackedSegment(recording.packedSegment(id), recording.file),
      readTerminals: (id) => readPackedTerminals(recording.packedSegment(id), recording.file),
    },
    {
      ...facts,
      from,
      to,
      note: note ?? facts.note,
      leftOut: input.has("no-terminals") ? [...facts.leftOut, "terminals"] : facts.leftOut,
      template: readFileSync(join(uiDirectory(), TEMPLATE_FILE), "utf8"),
      secrets: [],
    },
    during("Making the replay"),
  );
  line.clear();
  if (await isInterrupted(signal)) return 130;
  if (!tryWriting(output, (file) => writeOutputFile(file, page))) return 1;
  process.stdout.write(
    `Wrote ${plainLine(output)}: ${seconds(time.between(from, to))}, ${formatBytes(Buffer.byteLength(page))}.\n` +
      "The Secrets and tokens that the lab recognizes are hidden. Play the file before you share it.\n",
  );
  return 0;
}
