/**
 * Detects programs that Node.js can run directly, which saves a shell: scripts, including those with a shell preamble
 * like the lab's own programs (tools/launcher.mjs).
 */
import { closeSync, openSync, readSync } from "node:fs";

const HEAD_BYTES = 512;
/** Electron uses a different TLS library, which has no such flag. */
const NOT_OF_ELECTRON = "--use-openssl-ca";

/** @returns the Node.js flags in the preamble; undefined for any other program */
export function nodeFlagsOf(program: string): readonly string[] | undefined {
  let file: number;
  try {
    file = openSync(program, "r");
  } catch {
    // Starting the program will report the error.
    return undefined;
  }
  const head = Buffer.alloc(HEAD_BYTES);
  readSync(file, head, 0, head.length, 0);
  closeSync(file);
  const [first = "", second = ""] = head.toString("latin1").split("\n");
  if (first !== "#!/bin/sh" || !second.startsWith('":" //')) return /^#!.*node/.test(first) ? [] : undefined;
  const flags = /exec node (.*)"\$0"/.exec(second)?.[1]?.split(" ") ?? [];
  return flags.filter(
    (flag) => flag !== "" && (flag !== NOT_OF_ELECTRON || process.versions["electron"] === undefined),
  );
}
