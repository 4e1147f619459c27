/** What cfssl reads, and the lines that it logs. */
import { JsonCutter } from "../../ground/proto/exact-json.ts";
import type { ProgramIo } from "../program.ts";
import { CfsslError } from "./flags.ts";
import { readFileSync } from "../../ground/platform/rights/fs.ts";
import { unreadWords } from "../../ground/platform/system-words.ts";

/** @param name "-" is standard input. @throws CfsslError in Go's words */
export async function readInput(io: ProgramIo, name: string): Promise<string> {
  if (name === "-") {
    const parts: Buffer[] = [];
    for await (const part of io.stdin) parts.push(part);
    return Buffer.concat(parts).toString();
  }
  try {
    return readFileSync(io.path(name), "utf8");
  } catch (error) {
    throw new CfsslError(unreadWords(name, error));
  }
}

/** Why a text is no JSON, in Go's words. */
function jsonProblem(text: string): string {
  try {
    Array.from(new JsonCutter(text.length).push(text));
  } catch (error) {
    return (error as Error).message;
  }
  return "unexpected end of JSON input";
}

/** @throws CfsslError */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new CfsslError(jsonProblem(text));
  }
}

export type Log = (level: "INFO" | "WARNING" | "ERROR", text: string) => void;

export function logTo(io: ProgramIo): Log {
  const two = (value: number): string => String(value).padStart(2, "0");
  return (level, text) => {
    const now = new Date();
    const day = [now.getFullYear(), two(now.getMonth() + 1), two(now.getDate())].join("/");
    io.stderr.write(`${day} ${[now.getHours(), now.getMinutes(), now.getSeconds()].map(two).join(":")} [${level}] ${text}\n`);
  };
}
