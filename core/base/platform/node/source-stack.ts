/**
 * Stacks of built programs that name the source: the build leaves a map beside each script. It is read when the first stack is shown,
 * which most processes never do; node's own switch would read it at every start.
 */
import { readFileSync } from "node:fs";
import { SourceMap, type SourceMapPayload } from "node:module";

const PLACE = /((?:\/|[A-Za-z]:)[^():\n]+\.m?js):(\d+):(\d+)/g;

/** From where a script lies to the project. */
const UP = /^(?:\.\.\/)+/;

/** by script; undefined where there is none */
const maps = new Map<string, SourceMap | undefined>();

function mapOf(script: string): SourceMap | undefined {
  if (!maps.has(script)) {
    let map: SourceMap | undefined;
    try {
      map = new SourceMap(JSON.parse(readFileSync(`${script}.map`, "utf8")) as SourceMapPayload);
    } catch {
      // a stack without it is still a stack
    }
    maps.set(script, map);
  }
  return maps.get(script);
}

/** The stack with a place of the source for each of a built script; those without a map stay as they are. */
export function sourceStack(stack: string): string {
  return stack.replace(PLACE, (place, script: string, line: string, column: string) => {
    const found = mapOf(script)?.findEntry(Number(line) - 1, Number(column) - 1);
    return found !== undefined && "originalSource" in found
      ? `${found.originalSource.replace(UP, "")}:${found.originalLine + 1}:${found.originalColumn + 1}`
      : place;
  });
}

/** For an error that nobody expected, and that ends the program. */
export function describeUnexpected(error: unknown): string {
  return error instanceof Error ? sourceStack(error.stack ?? error.message) : String(error);
}

/** Stacks of what nobody catches, which node shows, name the source from now on. */
export function nameSources(): void {
  process.on("uncaughtExceptionMonitor", (error) => {
    if (error instanceof Error && error.stack !== undefined) error.stack = sourceStack(error.stack);
  });
}
