/** quorum-lab info --check: runs the self-test, and prints each check as it finishes. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { nodeClock } from "../base/platform/node/clock.ts";
import { checkText, reportHeading, reportVerdict } from "../contract/self-test/text.ts";
import { spawnNodeMember } from "../lab/index.ts";
import { SelfTest } from "../self-test/self-test.ts";
import type { InfoArguments } from "./arguments.ts";
import type { BuildIdentity } from "./build-identity.ts";
import { checkKeyboard } from "./check-keyboard.ts";
import { etcdProgram, libraryDirectory } from "./directories.ts";
import { openCatalog } from "./run-lab.ts";

/** The default lab has this address block. */
const DEFAULT_BLOCKS: ReadonlySet<number> = new Set([1]);

/** @returns 0 if the self-test passed, otherwise 1 */
export async function runSelfTest(args: InfoArguments, build: BuildIdentity, signal: AbortSignal): Promise<number> {
  const library = resolve(args.library ?? libraryDirectory());
  const otherBlocks = (): ReadonlySet<number> => {
    try {
      // Opening the library would create it.
      return existsSync(library) ? openCatalog(library, build.version).otherBlocks("self-test") : DEFAULT_BLOCKS;
    } catch {
      // The check of the directory reports why it cannot be used.
      return DEFAULT_BLOCKS;
    }
  };
  const lab = { clock: nodeClock, spawnMember: spawnNodeMember, etcdProgram: etcdProgram() };
  const test = new SelfTest({ ...build, ...lab, library, otherBlocks, checkKeyboard }, signal);
  const print = (text: string): void => void (args.json || process.stdout.write(text));
  print(reportHeading(test.report));
  const report = await test.run((check) => print(checkText(check)));
  // Only the UI sees a report with pending checks.
  const { pending: _, ...finished } = report;
  process.stdout.write(args.json ? `${JSON.stringify(finished, null, 1)}\n` : `\n${reportVerdict(report)}\n`);
  return report.result === "passed" ? 0 : 1;
}
