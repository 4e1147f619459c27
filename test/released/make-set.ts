/** `node tools/run-ts.mjs test/released/make-set.ts FILE`: writes a stored set with dist/bin, and checks it. */
import { resolve } from "node:path";
import { makeSet } from "./set-contents.ts";
import { canUseSets, checkSet } from "./stored-set.ts";

const [file] = process.argv.slice(2);
if (file === undefined) throw new Error("usage: make-set.ts FILE");
if (!canUseSets) throw new Error("a stored set needs Linux and the built programs");
await makeSet(resolve(file));
process.stdout.write(`The stored set passes its ${await checkSet(file)} checks.\n`);
