/** The Vitest project of the tests beside the UI's code. README.md explains how to write one. */
import { fileURLToPath } from "node:url";
import { svelte } from "@sveltejs/vite-plugin-svelte";
import { defineConfig } from "vitest/config";

export default defineConfig({
  root: fileURLToPath(new URL("..", import.meta.url)),
  plugins: [svelte({ configFile: false, compilerOptions: { runes: true, dev: false, hmr: false } })],
  // Svelte can mount a component only in its build for browsers.
  resolve: { conditions: ["browser"] },
  test: {
    name: "renderer",
    include: ["renderer/**/*.test.ts"],
    isolate: false,
    // The first test compiles the components, which takes long beside a busy core. No test measures speed.
    testTimeout: 180_000,
    experimental: { fsModuleCache: true },
  },
});
