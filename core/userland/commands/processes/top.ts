/** top: shows a host's processes, sorted by CPU usage. `q` quits. */
import { availableParallelism, freemem, totalmem } from "node:os";
import type { Commands, ShellCommand, ShellControl } from "../command.ts";
import { uptimeLine } from "../system/uptime.ts";
import { allProcesses } from "../../process-list.ts";
import { programName, usageOf } from "../../kernel/usage.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import { withUsage } from "../shared/help.ts";

const OPTIONS = "delay,d: iterations,n: pid,p: sort-override,o: user,u: batch,b cmdline-toggle,c threads-show,H";
const MIB = 1024 ** 2;

/** A sample of CPU seconds by process ID. */
interface Sample {
  readonly at: number;
  readonly seconds: ReadonlyMap<number, number>;
}

/** Renders one frame, and returns the sample for the next. */
function picture(
  shell: ShellControl,
  before: Sample | undefined,
  options: Arguments,
): { readonly text: string; readonly sample: Sample } {
  const at = Date.now();
  const pids = options.values("pid").flatMap((one) => one.split(","));
  const processes = allProcesses(shell.host).filter(
    (one) => (pids.length === 0 || pids.includes(String(one.pid))) && one.user === (options.value("user") ?? one.user),
  );
  const rows = processes.map((process) => {
    const usage = usageOf(process);
    // as in top, the first frame shows the average since each process started
    const [from, spent] =
      before === undefined ? [process.startedAt, 0] : [before.at, before.seconds.get(process.pid) ?? 0];
    return { process, usage, busy: (100_000 * (usage.cpuSeconds - spent)) / Math.max(1, at - from) };
  });
  const byMemory = /MEM|RES/.test(options.value("sort-override") ?? "");
  rows.sort(
    (a, b) =>
      (byMemory ? b.usage.residentBytes - a.usage.residentBytes : b.busy - a.busy) || a.process.pid - b.process.pid,
  );
  const all = rows.reduce((sum, row) => sum + row.busy, 0) / availableParallelism();
  const [total, free] = [totalmem() / MIB, freemem() / MIB];
  const running = rows.filter((row) => row.busy > 1).length;
  const lines = [
    `top - ${uptimeLine(shell)}`,
    `Tasks: ${String(rows.length).padStart(3)} total, ${String(running).padStart(3)} running, ${String(rows.length - running).padStart(3)} sleeping,   0 stopped,   0 zombie`,
    `%Cpu(s): ${all.toFixed(1).padStart(4)} us, ${Math.max(0, 100 - all)
      .toFixed(1)
      .padStart(4)} id`,
    `MiB Mem : ${total.toFixed(1).padStart(8)} total, ${free.toFixed(1).padStart(8)} free, ${(total - free).toFixed(1).padStart(8)} used`,
    "",
    "    PID USER         VIRT    RES S  %CPU  %MEM     TIME+ COMMAND",
    ...rows.map(({ process, usage, busy }) => {
      const [virtual, resident] = [usage.virtualBytes, usage.residentBytes].map((bytes) =>
        String(Math.floor(bytes / 1024)),
      );
      const time = `${Math.floor(usage.cpuSeconds / 60)}:${(usage.cpuSeconds % 60).toFixed(2).padStart(5, "0")}`;
      return `${String(process.pid).padStart(7)} ${process.user.padEnd(8)} ${virtual!.padStart(8)} ${resident!.padStart(6)} ${process.state[0]!} ${busy.toFixed(1).padStart(5)} ${((100 * usage.residentBytes) / totalmem()).toFixed(1).padStart(5)} ${time.padStart(9)} ${options.has("cmdline-toggle") ? process.command : programName(process)}`;
    }),
  ];
  return {
    text: `${lines.join("\n")}\n`,
    sample: { at, seconds: new Map(rows.map((row) => [row.process.pid, row.usage.cpuSeconds])) },
  };
}

const top: ShellCommand = async (io, shell) => {
  const options = new Arguments(io.argv, OPTIONS);
  const refuse = (words: string): number => {
    io.stderr.write(`top: ${words}\n`);
    return 1;
  };
  if (options.unknown !== undefined) return refuse(`unknown option '${options.unknown.replace(/^-+/, "")}'`);
  const delayMs = Math.min(Math.round(Number(options.value("delay") ?? 3) * 1000), 2 ** 31 - 1);
  const pictures = Number(options.value("iterations") ?? Infinity);
  if (Number.isNaN(delayMs)) return refuse(`bad delay interval '${options.value("delay")!}'`);
  if (delayMs < 0) return refuse("-d requires positive argument");
  if (!(pictures >= 1)) return refuse(`bad iterations argument '${options.value("iterations")!}'`);
  let last: Sample | undefined;
  const next = (): string => {
    const { text, sample } = picture(shell, last, options);
    last = sample;
    return text;
  };
  const { lend } = shell.terminal;
  if (options.has("batch") || lend === undefined || !io.stdout.isTerminal) {
    for (let count = 0; count < pictures && !io.signal.aborted; count++) {
      if (count > 0) await within(delayMs, io.signal, () => new Promise(() => undefined));
      io.stdout.write(`${count > 0 ? "\n" : ""}${next()}`);
    }
    return 0;
  }
  await lend(async (whole) => {
    for (let count = 0; count < pictures && !io.signal.aborted; count++) {
      whole.write(
        `\x1b[H\x1b[2J${next()
          .split("\n")
          .slice(0, whole.rows - 1)
          .map((line) => line.slice(0, whole.columns))
          .join("\r\n")}`,
      );
      const key = await within(delayMs, io.signal, (signal) => whole.read(signal));
      if (key !== undefined && /^[qQ\x03]/.test(key)) break;
    }
    whole.write("\r\n");
  });
  return 0;
};

/** The result of `wait`, or undefined on timeout. */
async function within<T>(
  ms: number,
  signal: AbortSignal,
  wait: (signal: AbortSignal) => Promise<T>,
): Promise<T | undefined> {
  const over = AbortSignal.any([signal, AbortSignal.timeout(ms)]);
  return Promise.race([
    wait(over),
    new Promise<undefined>((resolve) => over.addEventListener("abort", () => resolve(undefined), { once: true })),
  ]);
}

export const commands: Commands = { top: withUsage("top [OPTION]...", OPTIONS, top) };
