/** Loads the scripts in this directory. In each file, a line `### TITLE` starts a new script. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export interface Snippet {
  /** The file name without its extension. */
  readonly topic: string;
  readonly title: string;
  readonly script: string;
}

export const snippets: readonly Snippet[] = readdirSync(import.meta.dirname)
  .filter((name) => name.endsWith(".sh"))
  .sort()
  .flatMap((name) => {
    const topic = name.slice(0, -".sh".length);
    const parts = readFileSync(join(import.meta.dirname, name), "utf8").split(/^### (.*)\n/m);
    return parts.flatMap((title, at) => (at % 2 === 1 ? [{ topic, title, script: parts[at + 1]! }] : []));
  });
