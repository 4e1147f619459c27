/** Builds the UI into dist/window: one page, its scripts, one style sheet, and the template of a saved replay. */
import { fileURLToPath } from "node:url";
import { svelte } from "@sveltejs/vite-plugin-svelte";
import { defineConfig } from "vite";
import { replayTemplate } from "./player/template.vite.ts";
import { viewportUnits } from "./styles/viewport-units.vite.ts";

const here = fileURLToPath(new URL("./", import.meta.url));

export default defineConfig({
  root: here,
  base: "./",
  plugins: [svelte({ configFile: false, compilerOptions: { runes: true } }), viewportUnits(), replayTemplate()],
  // PostCSS is not used, so skip the search for its configuration.
  css: { postcss: {} },
  build: {
    outDir: fileURLToPath(new URL("../dist/window", import.meta.url)),
    emptyOutDir: true,
    target: "es2024",
    sourcemap: false,
    // The policy allows no inline script and no data: script.
    assetsInlineLimit: 0,
    // A style sheet that fails to load is never requested again, which would leave its view unstyled.
    cssCodeSplit: false,
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 1500,
    // On a slow computer this check warns about the compile time.
    rolldownOptions: { checks: { pluginTimings: false } },
  },
});
