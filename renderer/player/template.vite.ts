/** A Vite plugin that bundles the player into one page: the template of a saved replay. */
import { createHash } from "node:crypto";
import { fileURLToPath } from "node:url";
import { svelte } from "@sveltejs/vite-plugin-svelte";
import { build, type Plugin, type Rolldown } from "vite";
import { RECORDING_START, TEMPLATE_FILE } from "../../core/contract/replay-file/template.ts";

/** The page runs only its own script, and can load nothing. xterm needs inline styles, and Save picture an image. */
const policyOf = (script: string): string =>
  [
    "default-src 'none'",
    `script-src 'sha256-${createHash("sha256").update(script).digest("base64")}'`,
    "style-src 'unsafe-inline'",
    "img-src data:",
    "base-uri 'none'",
    "form-action 'none'",
    "require-trusted-types-for 'script'",
    "trusted-types svelte-trusted-html",
  ].join("; ");

/** In a script's strings, these would end the element or change how it ends. */
const inlined = (script: string): string => script.replace(/<(?=!--|\/?script)/gi, "\\x3c");

const pageOf = (script: string, style: string): string => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policyOf(script)}">
<meta name="viewport" content="width=1100">
<meta name="color-scheme" content="light dark">
<title>Quorum Lab</title>
<link rel="icon" href="data:,">
<style>${style}</style>
</head>
<body>
<noscript>This replay from Quorum Lab needs JavaScript.</noscript>
<div id="app"></div>
${RECORDING_START}</script>
<script type="module">${script}</script>
</body>
</html>
`;

async function buildTemplate(): Promise<string> {
  const { output } = (await build({
    configFile: false,
    root: fileURLToPath(new URL("../", import.meta.url)),
    logLevel: "warn",
    publicDir: false,
    plugins: [svelte({ configFile: false, compilerOptions: { runes: true } })],
    css: { postcss: {} },
    build: {
      write: false,
      target: "es2024",
      cssCodeSplit: false,
      modulePreload: false,
      reportCompressedSize: false,
      chunkSizeWarningLimit: 1500,
      rolldownOptions: {
        input: fileURLToPath(new URL("./main.ts", import.meta.url)),
        output: { codeSplitting: false },
        checks: { pluginTimings: false },
      },
    },
  })) as Rolldown.RolldownOutput;
  const style = output.map((file) => (file.type === "asset" ? String(file.source) : "")).join("");
  return pageOf(inlined(output[0].code), style);
}

export function replayTemplate(): Plugin {
  return {
    name: "replay-template",
    async generateBundle() {
      this.emitFile({ type: "asset", fileName: TEMPLATE_FILE, source: await buildTemplate() });
    },
    configureServer({ middlewares }) {
      middlewares.use(`/${TEMPLATE_FILE}`, (_, response, next) => {
        buildTemplate().then((page) => response.end(page), next);
      });
    },
  };
}
