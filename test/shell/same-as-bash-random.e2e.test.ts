/**
 * Checks that random scripts have the same output and exit code in the lab's shell as in bash.
 *
 * - `BASH_COUNT=1000`: the number of scripts, instead of the short run.
 * - `BASH_SEED=17`: the first seed. A failure is named by its seed. Without BASH_COUNT, only this seed runs.
 */
import { afterAll, describe, it } from "vitest";
import { smallWorld } from "../../core/userland/testing/small-world.ts";
import { difference, hasBash, inBash, inLab } from "./corpus/both-shells.ts";
import { randomScript } from "./corpus/random.ts";

const { BASH_SEED, BASH_COUNT } = process.env;
const SHORT_RUN = 150;
const FIRST = Number(BASH_SEED ?? 1);
const COUNT = Number(BASH_COUNT ?? (BASH_SEED === undefined ? SHORT_RUN : 1));
/** How many failing scripts are minimized. Each takes about a hundred runs. */
const SHORTENED_MAX = 3;

describe.skipIf(!hasBash)(`random scripts are the same as in bash${hasBash ? "" : " (skipped: no bash)"}`, () => {
  const world = smallWorld();
  afterAll(() => world.remove());
  let shortened = 0;

  /** @returns an empty string if both shells agree, or if removing lines has made the script invalid */
  async function differs(script: string): Promise<string> {
    const real = await inBash(script);
    return /syntax error|here-document at|command not found/.test(real)
      ? ""
      : difference(real, await inLab(world, script));
  }

  /** Removes lines as long as the difference remains. */
  async function shorten(script: string): Promise<string> {
    let lines = script.split("\n");
    for (const size of [8, 4, 3, 2, 1])
      for (let at = lines.length - size; at >= 0; at--) {
        const fewer = lines.toSpliced(at, size);
        if ((await differs(fewer.join("\n"))) !== "") lines = fewer;
      }
    return lines.join("\n");
  }

  for (let seed = FIRST; seed < FIRST + COUNT; seed++)
    it.concurrent(`seed ${seed}`, async () => {
      const script = randomScript(seed);
      if ((await differs(script)) === "") return;
      const shown = ++shortened > SHORTENED_MAX ? script : await shorten(script);
      throw new Error(`\n${shown}\n\n${await differs(shown)}`);
    });
});
