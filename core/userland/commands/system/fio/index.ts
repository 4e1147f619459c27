/**
 * fio, for the disk benchmark in the etcd documentation. Writes and syncs are real, and the disk faults injected on
 * this host apply to them.
 */
import { closeSync, existsSync, rmSync } from "../../../../base/platform/permissions/fs.ts";
import { yieldIfDue } from "../../../../base/platform/time-slice.ts";
import { fileError } from "../../../../base/platform/errno-text.ts";
import { writeAll } from "../../../tools/text/write-all.ts";
import type { Commands } from "../../command.ts";
import { throwIfDiskFull, syncFile } from "../../shared/fault-effects.ts";
import { openWithUmask, writeWithUmask } from "../../shared/umask.ts";
import { isDirectoryAt } from "../../shared/file-lookup.ts";
import { ToolError, type Tool, tool } from "../../shared/tool.ts";
import { isOn, type Job, jobOf, OPTIONS } from "./job.ts";
import { Latencies } from "./latencies.ts";
import { asJson, asText, heading, type Result } from "./report.ts";

const ERRORS: Readonly<Record<string, number>> = { EIO: 5, EACCES: 13, ENOSPC: 28 };
const PROGRESS_MS = 1000;

/** Ctrl-C stops the job and reports the results so far. */
async function run(call: Tool, job: Job, showsProgress: boolean): Promise<Result> {
  const { io, shell } = call;
  const { signal } = io;
  const [writes, syncs, block] = [new Latencies(), new Latencies(), Buffer.alloc(job.blockSize, "fio")];
  const blocks = Math.floor(job.size / job.blockSize);
  const started = performance.now();
  const gone = (): number => performance.now() - started;
  const share = (): number => Math.max(gone() / job.limitMs, job.repeats ? 0 : writes.count / blocks);
  const progress = showsProgress
    ? setInterval(() => io.stdout.write(`Jobs: 1 (f=1): [W(1)][${(100 * share()).toFixed(1)}%]\r`), PROGRESS_MS)
    : undefined;
  let [file, error] = [undefined as number | undefined, 0];
  try {
    const open = openWithUmask(io, job.file, existsSync(io.path(job.file)) ? "r+" : "w");
    file = open;
    const sync = (): Promise<number> => syncFile(shell, open, signal);
    const count = (latencies: Latencies, ms: number): void =>
      void (signal.aborted || latencies.add(Math.max(1, Math.round(ms * 1e6))));
    while (share() < 1 && !signal.aborted) {
      throwIfDiskFull(shell);
      const before = performance.now();
      writeAll(
        open,
        block,
        job.blockSize * (job.rw === "write" ? writes.count % blocks : Math.floor(Math.random() * blocks)),
      );
      count(writes, performance.now() - before + (job.writesThrough ? await sync() : 0));
      if (job.syncEvery > 0 && writes.count % job.syncEvery === 0) count(syncs, await sync());
      await yieldIfDue();
    }
    if (job.syncsAtEnd) await sync();
  } catch (failure) {
    const { code } = failure as NodeJS.ErrnoException;
    if (code === undefined) throw failure;
    error = ERRORS[code] ?? 1;
    call.fail(`io_u error on file ${job.file}: ${fileError(failure)}`);
  } finally {
    clearInterval(progress);
    if (file !== undefined) closeSync(file);
  }
  if (file !== undefined && isOn(call, "unlink")) rmSync(io.path(job.file), { force: true });
  return { writes, syncs, ms: Math.max(1, Math.round(gone())), error };
}

async function fio(call: Tool): Promise<void> {
  const { io, shell } = call;
  const [job, format, output] = [jobOf(call), call.value("output-format") ?? "normal", call.value("output")];
  if (format !== "normal" && format !== "json")
    throw new ToolError(`the lab supports only --output-format=normal and json, not ${format}`);
  if (job.directory !== undefined && !isDirectoryAt(io, job.directory))
    throw new ToolError(`${job.directory} is not a directory\nfio: failed parsing directory=${job.directory}`);
  let text = "";
  const say = (more: string): void => void (output === undefined ? io.stdout.write(more) : (text += more));
  if (format === "normal") {
    say(heading(job));
    if (!existsSync(io.path(job.file)))
      say(`${job.name}: Laying out IO file (1 file / ${Math.floor(job.size / 1024 ** 2)}MiB)\n`);
  }
  const result = await run(call, job, format === "normal" && io.stdout.isTerminal && call.value("eta") !== "never");
  say(format === "json" ? asJson(job, result) : asText(job, result, shell.processes.make().pid));
  try {
    if (output !== undefined) writeWithUmask(io, output, Buffer.from(text));
  } catch (error) {
    call.fail(`${output!}: ${fileError(error)}`);
  }
}

export const commands: Commands = { fio: tool("fio", OPTIONS, fio) };
