/** tar --transform: renames members with a sed `s` expression. */
import { SedError } from "../../../tools/sed/errors.ts";
import { readCommandLine } from "../../../tools/sed/options.ts";
import { readScript } from "../../../tools/sed/script.ts";
import { substituted } from "../../../tools/sed/substitution.ts";
import type { TarEntry } from "../../../tar-archive.ts";
import { UsageError } from "./arguments.ts";

const EXPRESSION = /(s(.)(?:(?:\\.|(?!\2)[^\\])*\2){2})([gixrshRSH\d]*)(?:;|$)/gsy;
/** tar's own flags, which exempt member names, symlink targets and hard link targets. */
type Spared = "R" | "S" | "H";

type Change = (name: string, as: Spared) => string;

function changeOf(command: string, flags: string): Change {
  const text = command + flags.replace(/[xrshRSH]/g, "");
  const [{ action } = { action: undefined }] = readScript(
    [{ text, file: undefined }],
    readCommandLine([flags.includes("x") ? "-Ee" : "-e", text]),
  ).commands;
  if (action?.letter !== "s" || action.substitution.pattern === undefined) throw new SedError("no pattern");
  const { expression } = action.substitution.pattern;
  return (name, as) => (flags.includes(as) ? name : (substituted(name, expression, action.substitution) ?? name));
}

function changesOf(text: string): Change[] {
  const found = [...text.matchAll(EXPRESSION)];
  try {
    if (text !== "" && found.map(([whole]) => whole).join("") === text)
      return found.map(([, command, , flags]) => changeOf(command!, flags!));
  } catch (error) {
    if (!(error instanceof SedError)) throw error;
  }
  throw new UsageError("Invalid transform expression", 2);
}

/** @throws Misuse */
export function transformOf(expressions: readonly string[]): (entry: TarEntry) => TarEntry {
  const changes = expressions.flatMap(changesOf);
  const changed: Change = (name, as) => changes.reduce((text, change) => change(text, as), name);
  return (entry) => ({
    ...entry,
    path: changed(entry.path, "R"),
    target: entry.target && changed(entry.target, entry.kind === "link" ? "S" : "H"),
  });
}
