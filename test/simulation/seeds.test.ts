/** The regression seeds, and a new seed for each scenario. CI derives CI_SEED from the commit hash. */
import { scenarioNames } from "./catalog.ts";
import { onceFailed } from "./once-failed.ts";
import { seedsFrom, testSeeds } from "./seed-tests.ts";

testSeeds([...onceFailed, ...seedsFrom(Number(process.env["CI_SEED"] ?? 11), scenarioNames.length)]);
