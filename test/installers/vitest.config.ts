/** Trials install into the system or ask a registry, so they are no part of `npm test`: `npm run test:installers` runs them. */
import { defineConfig } from "vitest/config";

export default defineConfig({
  test: {
    include: ["test/installers/*.trial.ts"],
    fileParallelism: false,
    reporters: ["verbose"],
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 90_000 } },
  },
});
