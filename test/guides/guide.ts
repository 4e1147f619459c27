/** Checks a page of docs/guides. `npm test -- test/guides -u` rewrites output that is out of date. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { openTerminal, type Outcome, type Terminal } from "./terminal.ts";
import { type Step, withRealOutput } from "./transcript.ts";

export interface GuideOptions {
  /** What differs between runs of this guide, besides times, durations, IDs and ports. */
  readonly varying?: readonly RegExp[];
  /** The commands that may exit with an error. A command that is followed by `echo $?` may too. */
  readonly failing?: RegExp;
  readonly env?: NodeJS.ProcessEnv;
  /**
   * Runs each command instead of `terminal.run`. It is for prompts other than `$`, such as `m1$`, and for what the text
   * asks the reader to do between two commands, such as to wait.
   */
  readonly run?: (step: Step, terminal: Terminal) => Promise<Outcome>;
}

function runInTerminal({ prompt, command }: Step, terminal: Terminal): Promise<Outcome> {
  if (prompt !== "$") throw new Error(`the prompt ${prompt} needs the option "run"`);
  return terminal.run(command);
}

/** Call it in a test. @returns the page as it should be */
export function followGuide(page: string, options: GuideOptions = {}): Promise<string> {
  const { varying, failing, env, run = runInTerminal } = options;
  const terminal = openTerminal(env);
  onTestFinished(() => terminal.close());
  return withRealOutput(
    page,
    async (step, next) => {
      const { output, code } = await run(step, terminal);
      if (code !== 0 && next?.command !== "echo $?" && failing?.test(step.command) !== true)
        throw new Error(`exit code ${code} from: ${step.command}\n${output}`);
      return output;
    },
    varying,
  );
}

/** Call it in a test. @param name the file's name in docs/guides, without `.md` */
export async function checkGuide(name: string, options?: GuideOptions): Promise<void> {
  const path = join(import.meta.dirname, "../../docs/guides", `${name}.md`);
  await expect(await followGuide(readFileSync(path, "utf8"), options)).toMatchFileSnapshot(path);
}
