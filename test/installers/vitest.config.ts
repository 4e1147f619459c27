/** These tests install software on the system or contact a registry, so only `npm run test:installers` runs them. */
import { defineConfig } from "vitest/config";
import Summary from "../runner/summary.ts";

export default defineConfig({
  test: {
    include: ["test/installers/*.trial.ts"],
    env: { QUORUM_LAB_CODE_CACHE: "off" },
    fileParallelism: false,
    reporters: ["verbose", new Summary()],
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 90_000 } },
  },
});
