/** Answers the scripts of `quorum-lab completion`. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { completionAnswer } from "./syntax/completion.ts";
import { libraryDirectory } from "./directories.ts";

/** @param typed the arguments up to the cursor */
export async function runComplete(typed: readonly string[]): Promise<number> {
  const answer = await completionAnswer(typed, async (kind, directory) =>
    kind === "labs"
      ? labIds(directory ?? libraryDirectory())
      : (await import("./libraries.ts")).drillLibrary(directory).names(),
  );
  process.stdout.write(answer);
  return 0;
}

/** The catalog would measure every lab, which is too slow for a key press. */
function labIds(library: string): string[] {
  if (!existsSync(library)) return [];
  return readdirSync(library).filter((id) => /^\w[\w.-]*$/.test(id) && existsSync(join(library, id, "lab.json")));
}
