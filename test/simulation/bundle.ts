/** Bundles the worker that runs seeds. A reintroduced bug is patched into the source while bundling. */
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build, type Plugin } from "esbuild";
import type { Bug, UnsimulatedBug } from "./bugs/bug.ts";
import { withThresholds } from "./world/thresholds.ts";

/** the project root, which is the working directory of the workers */
export const project = fileURLToPath(new URL("../..", import.meta.url));

/** Returns the source with the bug patched in. @throws Error if the text to replace does not occur exactly once */
export function withBug(path: string, source: string, { name, edits }: Bug | UnsimulatedBug): string {
  return edits
    .filter(({ file }) => path.endsWith(`/${file}`))
    .reduce((text, { file, from, to }) => {
      if (text.split(from).length !== 2)
        throw new Error(`bug ${name}: ${file} does not contain this text exactly once: ${from}`);
      return text.replace(from, () => to);
    }, source);
}

/** @throws Error if the bug's patch no longer applies */
export function checkBug(bug: Bug | UnsimulatedBug): void {
  for (const { file } of bug.edits) withBug(join(project, file), readFileSync(join(project, file), "utf8"), bug);
}

function plugin(bug: Bug | undefined): Plugin {
  return {
    name: "edits",
    setup(bundle) {
      bundle.onLoad({ filter: /\/core\/.*\.ts$/ }, ({ path }) => {
        const source = readFileSync(path, "utf8");
        return {
          contents: withThresholds(path, bug === undefined ? source : withBug(path, source, bug)),
          loader: "ts",
        };
      });
    },
  };
}

/** @returns the path of the bundle, which is unique to this process */
export async function bundleWorker(bug?: Bug): Promise<string> {
  const directory = join(project, "node_modules", ".cache", "simulation");
  mkdirSync(directory, { recursive: true });
  const outfile = join(directory, `worker-${bug?.name ?? "whole"}-${process.pid}.mjs`);
  await build({
    entryPoints: [join(project, "test", "simulation", "worker.ts")],
    outfile,
    bundle: true,
    platform: "node",
    format: "esm",
    target: "node26",
    sourcemap: "inline",
    packages: "external",
    logLevel: "warning",
    plugins: [plugin(bug)],
  });
  return outfile;
}
