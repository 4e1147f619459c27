/** The short simulation of `npm test`. */
import { seedsFrom, testSeeds } from "./seed-tests.ts";

testSeeds(seedsFrom(1, 10));
