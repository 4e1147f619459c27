/** The interactive shell of a drill, an exam task or a rehearsal. */
import { type DrillRun, type Report, taskText } from "../drills/index.ts";
import { TerminalSession } from "../userland/terminal-session.ts";
import type { Keyboard } from "./keyboard.ts";
import { gradeWithProgress } from "./with-drill.ts";

/** The lab's prompt turns bracketed paste on, and a shell that is closed at its prompt leaves it on. */
const PASTE_OFF = "\x1b[?2004l";

/** Lets the learner work in a shell, and grades the result. @returns undefined if the signal ended it */
export async function runInteractively(
  drill: DrillRun,
  keyboard: Keyboard,
  signal: AbortSignal,
): Promise<Report | undefined> {
  await attachShell(drill, keyboard, signal);
  return gradeWithProgress(drill, "", signal);
}

/** Attaches this terminal to a shell on the drill's host, until `drill finish`, the shell's exit or the signal. */
export async function attachShell(drill: DrillRun, keyboard: Keyboard, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return;
  const { stdout } = process;
  stdout.write(
    `\n${taskText(drill)}\n${drill.isExam ? "Submit the task with drill finish" : "In this shell, use drill check, drill hint and drill finish"}. Run drill to show the task again.\n\n`,
  );
  let end: () => void;
  const ended = new Promise<void>((resolve) => (end = resolve));
  const { world } = drill.lab;
  // Redirected output has no size, and some terminals report 0.
  const size = (): { columns: number; rows: number } => ({ columns: stdout.columns || 80, rows: stdout.rows || 24 });
  const session = new TerminalSession({
    world,
    host: world.host(drill.drill.host)!,
    ...size(),
    onOutput: (data) => {
      stdout.write(data);
      if (drill.state === "over") end();
    },
    onEnd: () => end(),
  });
  const onResize = (): void => session.resize(size().columns, size().rows);
  const onAbort = (): void => end();
  const detach = keyboard.attach((keys) => session.write(keys));
  // An exam does not wait for the final checks, and can time out while the shell is idle.
  const unsubscribe = drill.onChange(() => void (drill.isEnding && drill.isExam && end()));
  stdout.on("resize", onResize);
  signal.addEventListener("abort", onAbort);
  try {
    session.start();
    await ended;
  } finally {
    signal.removeEventListener("abort", onAbort);
    stdout.off("resize", onResize);
    unsubscribe();
    detach();
    await session.close();
    stdout.write(PASTE_OFF);
  }
}
