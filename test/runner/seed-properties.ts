/** Runs with every test file. By default, fast-check takes a new seed from the clock, and an old bug could fail any commit. */
import * as fc from "fast-check";
import { SEED } from "./seed.ts";

fc.configureGlobal({ seed: SEED });
