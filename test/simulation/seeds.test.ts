/** The regression seeds, and a further seed for each scenario. */
import { SEED } from "../runner/seed.ts";
import { scenarioNames } from "./catalog.ts";
import { onceFailed } from "./once-failed.ts";
import { seedsFrom, testSeeds } from "./seed-tests.ts";

testSeeds([...onceFailed, ...seedsFrom(SEED, scenarioNames.length)]);
