/**
 * `npm run crash -- --rounds N [--from SEED] [--rows N] [--verbose]`: crashes members at named crash points and at
 * random times, and checks that no acknowledged write is lost. A failed round prints the command that reproduces it.
 * The last line is `N passed, N failed`.
 */
import { parseArgs } from "node:util";
import { points } from "./points.ts";
import { missedEveryPoint, runRounds } from "./rounds.ts";

function wholeNumber(name: string, text: string): number {
  const value = Number(text);
  if (Number.isSafeInteger(value) && value >= 0) return value;
  console.error(`--${name} wants a whole number, not ${JSON.stringify(text)}`);
  process.exit(2);
}

const { values } = parseArgs({
  options: {
    rounds: { type: "string", default: "500" },
    from: { type: "string", default: "1" },
    rows: { type: "string", default: "1" },
    verbose: { type: "boolean", default: false },
  },
});
const rounds = wholeNumber("rounds", values.rounds);
const { failures, deaths, acknowledged } = await runRounds(
  { from: wholeNumber("from", values.from), count: rounds, rows: Math.max(1, wholeNumber("rows", values.rows)) },
  (line) => {
    if (values.verbose || line.startsWith("FAIL")) console.log(line);
  },
);
const named = [...deaths].filter(([name]) => name !== "");
console.log(
  `${acknowledged} writes acknowledged; ${named.reduce((sum, [, count]) => sum + count, 0)} deaths at ${named.length} of ${points.length} points, ${deaths.get("") ?? 0} of chance`,
);
const missed = points.map(({ occasion, name }) => `${occasion}: ${name}`).filter((name) => !deaths.has(name));
if (values.verbose && missed.length > 0) console.log(`nobody died at: ${missed.join("; ")}`);
const isVoid = missedEveryPoint(rounds, deaths);
if (isVoid) console.log("FAIL: no member crashed at a named point");
console.log(`${rounds - failures.length} passed, ${failures.length} failed`);
process.exitCode = failures.length === 0 && !isVoid ? 0 : 1;
