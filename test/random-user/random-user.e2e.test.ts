/** A random user of the real backend. README.md describes the checks and the variables. */
import { describe, it } from "vitest";
import { missing, needs } from "../shell/quorum-lab.ts";
import { parseSequence, sequenceOf } from "./plan.ts";
import { play } from "./play.ts";

const { USER_SEQUENCE, USER_SEEDS, USER_FROM = "0", USER_TRIES = "8" } = process.env;
const STEPS = 40;
const seeds =
  USER_SEEDS === undefined ? [0, 2] : Array.from({ length: Number(USER_SEEDS) }, (_, at) => Number(USER_FROM) + at);
const cases =
  USER_SEQUENCE === undefined
    ? seeds.map((seed) => ({ name: `seed ${seed}`, sequence: sequenceOf(seed, STEPS) }))
    : [{ name: "the given sequence", sequence: parseSequence(USER_SEQUENCE) }];

describe.skipIf(missing.length > 0)(`a random user${needs}`, { timeout: 3_600_000 }, () => {
  it.for(cases)("loses nothing and reads nothing untrue: $name, theme $sequence.theme", ({ sequence }) =>
    play(sequence, Number(USER_TRIES)),
  );
});
