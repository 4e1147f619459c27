/** Job control builtins: jobs, fg, bg, wait, disown and kill. */
import type { Job } from "../../jobs.ts";

import type { BuiltinCall, Builtins } from "./builtin.ts";
import { exitCodeOf, signalOf, SIGNALS } from "../signals.ts";
import { inForeground } from "../foreground.ts";

function jobs({ argv, shell, out, fail }: BuiltinCall): number {
  let table = shell.jobs;
  while (table.list().length === 0 && table.outer !== undefined) table = table.outer;
  const has = (letter: string): boolean => argv.some((word) => word.startsWith("-") && word.includes(letter));
  const words = argv.slice(1).filter((word) => !word.startsWith("-"));
  const missing = words.find((word) => table.find(word) === undefined);
  if (missing !== undefined) return fail(`${missing}: no such job`);
  for (const job of words.length > 0 ? words.map((word) => table.find(word)!) : table.list()) {
    if (
      (has("r") && job.state !== "Running") ||
      (has("s") && job.state !== "Stopped") ||
      (table !== shell.jobs && job.status !== undefined)
    )
      continue;
    out(`${has("p") ? job.pid : table.report(job, has("l"))}\n`);
    if (job.status !== undefined) table.forget(job);
  }
  return 0;
}

/** fg and bg, which also accept a job number without `%`. */
async function resume({ argv: [name, word], shell, run, out, fail }: BuiltinCall): Promise<number> {
  const job = shell.jobs.find(word ?? "%+") ?? shell.jobs.find(`%${word}`);
  if (job === undefined) return fail(`${word ?? "current"}: no such job`);
  const { process, line, done } = job;
  if (name === "bg" && job.state !== "Stopped")
    return job.status === undefined ? fail(`job ${job.id} already in background`, 0) : fail("job has terminated");
  out(name === "bg" ? `${shell.jobs.mark(job)} ${line} &\n` : `${line}\n`);
  process.inBackground = name === "bg";
  process.kill("SIGCONT");
  if (name === "bg") return 0;
  const status = await inForeground(run, line, () => done, process);
  if (job.status !== undefined) shell.jobs.forget(job);
  return status;
}

async function wait({ argv, shell, run, fail }: BuiltinCall): Promise<number> {
  const words = argv.slice(1);
  const interrupted = (): number => exitCodeOf(shell.process.signal.reason);
  // in an interactive shell, nothing else would resume a stopped job
  const end = async ({ process, done }: Job): Promise<number> =>
    shell.interactive ? ((await process.unlessStopped(done)) ?? exitCodeOf(process.stoppedBy)) : done;
  const forget = (job: Job): void => (job.status === undefined ? undefined : shell.jobs.forget(job));
  const named = words.indexOf("-p");
  const name = named < 0 ? undefined : words.splice(named, 2)[1];
  if (words[0] === "-n") {
    const running =
      words.length > 1 ? words.slice(1).flatMap((word) => shell.jobs.find(word) ?? []) : shell.jobs.list();
    if (running.length === 0) return 127;
    const first = await run.untilSignal(Promise.race(running.map((job) => job.done.then(() => job))));
    if (first === undefined) return interrupted();
    forget(first);
    if (name !== undefined) shell.variables.set(name, String(first.pid));
    return first.status ?? 0;
  }
  if (words.length === 0) {
    for (const job of [...shell.jobs.list()]) {
      if ((await run.untilSignal(end(job))) === undefined) return interrupted();
      forget(job);
    }
    return 0;
  }
  let status = 0;
  for (const word of words) {
    if (shell.substituted?.pid === Number(word)) {
      const code = await run.untilSignal(shell.substituted.done);
      if (code === undefined) return interrupted();
      status = code;
      continue;
    }
    const job = shell.jobs.find(word) ?? shell.jobs.ended(word);
    if (job === undefined) {
      status = word.startsWith("%")
        ? fail(`${word}: no such job`, 127)
        : /^\d+$/.test(word)
          ? fail(`pid ${word} is not a child of this shell`, 127)
          : fail(`\`${word}': not a pid or valid job spec`, 2);
      continue;
    }
    const ended = await run.untilSignal(end(job));
    if (ended === undefined) return interrupted();
    status = ended;
    forget(job);
  }
  return status;
}

function kill({ argv, shell, run, out, fail }: BuiltinCall): number {
  const words = argv.slice(1);
  if (words[0] === "-l" || words[0] === "-L") {
    if (words.length === 1)
      out(`${SIGNALS.map((name, at) => `${String(at + 1).padStart(2)}) SIG${name}`).join("\n")}\n`);
    let status = 0;
    for (const word of words.slice(1)) {
      const name = signalOf(word);
      if (name === undefined) status = fail(`${word}: invalid signal specification`);
      else out(`${/^\d+$/.test(word) ? name : SIGNALS.indexOf(name) + 1}\n`);
    }
    return status;
  }
  let given = "TERM";
  if (words[0] === "-s" || words[0] === "-n") {
    if (words.length === 1) return fail(`${words[0]}: option requires an argument`);
    given = words.splice(0, 2)[1]!;
  } else if (/^-./.test(words[0] ?? "") && words[0] !== "--") given = words.shift()!.slice(1);
  if (words[0] === "--") words.shift();
  const signal = signalOf(given);
  if (signal === undefined) return fail(`${given}: invalid signal specification`);
  if (words.length === 0) {
    shell.say(2, "kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]\n");
    return 2;
  }
  let status = 0;
  for (const word of words) {
    const job = word.startsWith("%") ? shell.jobs.find(word) : undefined;
    if (word.startsWith("%") ? job === undefined : !/^-?\d+$/.test(word)) {
      status = fail(`${word}: ${word.startsWith("%") ? "no such job" : "arguments must be process or job IDs"}`);
      continue;
    }
    const pid = job?.pid ?? Math.abs(Number(word));
    const problem = run.processes.signal(pid, `SIG${signal}`);
    if (problem !== undefined) status = fail(`(${word}) - ${problem}`);
  }
  return status;
}

export const jobControl: Builtins = {
  jobs,
  fg: resume,
  wait,
  kill,
  bg: resume,
  disown: ({ argv, shell }) => {
    const words = argv.slice(1).filter((word) => !word.startsWith("-"));
    for (const job of words.length > 0
      ? words.flatMap((word) => shell.jobs.find(word) ?? [])
      : [...shell.jobs.list()]) {
      job.process.detach();
      shell.jobs.forget(job);
    }
    return 0;
  },
};
