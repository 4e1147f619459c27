/**
 * Runs with every test file. The fast files share a process, and while a lab is open, that process refuses paths outside its hosts.
 * This fails the file that leaves a lab open, instead of whichever files happen to run after it.
 */
import { afterAll, vi } from "vitest";
import { isConfined } from "../../core/base/platform/confinement/roots.ts";

const wasConfined = isConfined();

afterAll(async () => {
  vi.useRealTimers();
  await vi.waitFor(
    () => {
      if (isConfined() && !wasConfined) throw new Error("This file has left a lab open, or a shell running.");
    },
    { timeout: 30_000 },
  );
});
