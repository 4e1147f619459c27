/** Waits for an incident to take effect. */
import type { UnattendedOptions } from "../unattended.ts";

const POLL_MS = 20;

/** @param what completes "timed out waiting until" @throws Error after the timeout, or the signal's reason */
export async function waitUntil(
  what: string,
  isDone: () => boolean | Promise<boolean>,
  { clock, timeoutMs, signal }: Omit<UnattendedOptions, "lab">,
): Promise<void> {
  const deadline = clock.monotonic() + timeoutMs;
  while (!(await isDone())) {
    signal.throwIfAborted();
    if (clock.monotonic() > deadline) throw new Error(`timed out waiting until ${what}`);
    await new Promise<void>((resolve) => clock.after(POLL_MS, resolve));
  }
}
