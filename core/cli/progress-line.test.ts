import { afterEach, expect, it, vi } from "vitest";
import { ProgressLine, withProgress } from "./progress-line.ts";

function standardError(isTTY: boolean): string[] {
  const written: string[] = [];
  vi.useFakeTimers();
  vi.spyOn(process, "stderr", "get").mockReturnValue({
    ...{ isTTY, columns: 40 },
    write: (text: string) => written.push(text),
  } as unknown as typeof process.stderr);
  return written;
}

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

it("shows a task that only waits, then its percentage, and erases the line when the task fails", async () => {
  const written = standardError(true);
  const work = withProgress("Saving", (onProgress) => {
    vi.advanceTimersByTime(1000);
    for (const done of [500, 501]) onProgress(done, 1000);
    return Promise.reject(new Error("full"));
  });
  await expect(work).rejects.toThrow("full");
  expect(written).toEqual(["\rSaving (Ctrl-C cancels)\x1b[K", "\rSaving 50% (Ctrl-C cancels)\x1b[K", "\r\x1b[K"]);
});

it("shows nothing for a quick task", async () => {
  const written = standardError(true);
  await withProgress("Saving", (onProgress) => Promise.resolve(onProgress(1, 2)));
  vi.advanceTimersByTime(1000);
  expect(written).toEqual([]);
});

it.each([
  [true, [`\r${"x".repeat(39)}\x1b[K`]],
  [false, []],
])("fits a terminal's line, and writes nothing to a pipe (terminal: %s)", (isTerminal, expected) => {
  const written = standardError(isTerminal);
  new ProgressLine().show("x".repeat(100));
  vi.advanceTimersByTime(1000);
  expect(written).toEqual(expected);
});
