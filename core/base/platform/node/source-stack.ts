/**
 * Maps stack traces of built programs to source locations, using the source map next to each script. A map is loaded
 * only when the first stack is printed, which most processes never do; Node's own option would load it at every start.
 */
import { readFileSync } from "node:fs";
import { SourceMap, type SourceMapPayload } from "node:module";

const PLACE = /((?:\/|[A-Za-z]:)[^():\n]+\.m?js):(\d+):(\d+)/g;

/** The relative path from a script's directory to the project root. */
const UP = /^(?:\.\.\/)+/;

/** by script; undefined if it has no source map */
const maps = new Map<string, SourceMap | undefined>();

function mapOf(script: string): SourceMap | undefined {
  if (!maps.has(script)) {
    let map: SourceMap | undefined;
    try {
      map = new SourceMap(JSON.parse(readFileSync(`${script}.map`, "utf8")) as SourceMapPayload);
    } catch {
      // without a map, the stack is left as it is
    }
    maps.set(script, map);
  }
  return maps.get(script);
}

/** Replaces locations in built scripts with source locations; those without a map are unchanged. */
function sourceStack(stack: string): string {
  return stack.replace(PLACE, (place, script: string, line: string, column: string) => {
    const found = mapOf(script)?.findEntry(Number(line) - 1, Number(column) - 1);
    return found !== undefined && "originalSource" in found
      ? `${found.originalSource.replace(UP, "")}:${found.originalLine + 1}:${found.originalColumn + 1}`
      : place;
  });
}

/** Formats an unexpected error, with a source-mapped stack. */
export function describeUnexpected(error: unknown): string {
  return error instanceof Error ? sourceStack(error.stack ?? error.message) : String(error);
}

/** Makes Node print source-mapped stacks for uncaught errors. */
export function nameSources(): void {
  process.on("uncaughtExceptionMonitor", (error) => {
    if (error instanceof Error && error.stack !== undefined) error.stack = sourceStack(error.stack);
  });
}
