/** The window's build: one page, one script, one style sheet, into dist/window. */
import { fileURLToPath } from "node:url";
import { svelte } from "@sveltejs/vite-plugin-svelte";
import { defineConfig } from "vite";

const here = fileURLToPath(new URL("./", import.meta.url));

export default defineConfig({
  root: here,
  base: "./",
  plugins: [svelte({ configFile: false, compilerOptions: { runes: true } })],
  // none is used: it is not looked for
  css: { postcss: {} },
  build: {
    outDir: fileURLToPath(new URL("../dist/window", import.meta.url)),
    emptyOutDir: true,
    target: "es2023",
    sourcemap: false,
    // The policy allows no inline script and no data: script.
    assetsInlineLimit: 0,
    // a sheet that failed to come is not asked for again, and its view would stand there without one
    cssCodeSplit: false,
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 1500,
    // on a slow machine it would warn that compiling takes time
    rolldownOptions: { checks: { pluginTimings: false } },
  },
});
