/** Makes the program that plays seeds, if asked with a fault that etcd or somebody else once had: its lines are changed while bundling. */
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build, type Plugin } from "esbuild";
import type { Bug, OutsideBug } from "./bugs/bug.ts";
import { withThresholds } from "./world/thresholds.ts";

/** folder of the project, where players run */
export const project = fileURLToPath(new URL("../..", import.meta.url));

/** The source with the fault in it. @throws Error when the lines that it changes are no longer there */
export function withBug(path: string, source: string, { name, edits }: Bug | OutsideBug): string {
  return edits
    .filter(({ file }) => path.endsWith(`/${file}`))
    .reduce((text, { file, from, to }) => {
      if (text.split(from).length !== 2)
        throw new Error(`bug ${name}: ${file} does not have these lines once: ${from}`);
      return text.replace(from, () => to);
    }, source);
}

/** @throws Error when a line that the fault changes is no longer there */
export function checkBug(bug: Bug | OutsideBug): void {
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

/** @returns path of the bundle, which only this process writes */
export async function bundlePlayer(bug?: Bug): Promise<string> {
  const folder = join(project, "node_modules", ".cache", "simulation");
  mkdirSync(folder, { recursive: true });
  const outfile = join(folder, `player-${bug?.name ?? "whole"}-${process.pid}.mjs`);
  await build({
    entryPoints: [join(project, "test", "simulation", "player.ts")],
    outfile,
    bundle: true,
    platform: "node",
    format: "esm",
    target: "node20",
    sourcemap: "inline",
    packages: "external",
    logLevel: "warning",
    plugins: [plugin(bug)],
  });
  return outfile;
}
