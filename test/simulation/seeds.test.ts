/** The regression seeds, and two new seeds for each scenario. CI derives CI_SEED from the commit hash. */
import { onceFailed } from "./once-failed.ts";
import { seedsFrom, testSeeds } from "./seed-tests.ts";

testSeeds([...onceFailed, ...seedsFrom(Number(process.env["CI_SEED"] ?? 11), 50)]);
