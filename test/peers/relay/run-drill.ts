/** Runs a solution of a drill with real etcd as the members. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nodeClock } from "../../../core/base/platform/node/clock.ts";
import { compareSolution, DrillRun, solutionOf } from "../../../core/drills/index.ts";
import { labPrograms } from "../../../core/userland/programs.ts";
import { CapturingTerminal } from "../../../core/userland/terminal.ts";
import { library, reportText } from "../../drills/verify-solution.ts";
import { ourEtcd } from "../harness/programs.ts";
import type { Release } from "../real-etcd/releases.ts";
import { PeerRelay } from "./peer-relay.ts";

/** A setup and a solution that take longer are assumed to hang. */
const RUN_MS = 600_000;

export interface RealDrillResult {
  /** Where the result differs from what the drill declares, followed by the details of the run. */
  readonly problems: readonly string[];
  /** The paths of the etcd programs that the lab started, without repetitions. */
  readonly programs: readonly string[];
}

export async function runDrillWithRealEtcd(
  release: Release,
  name: string,
  solutionName: string,
  seed = 1,
): Promise<RealDrillResult> {
  const directory = mkdtempSync(join(tmpdir(), "quorum-real-drill-"));
  const relay = new PeerRelay(release);
  const signal = AbortSignal.timeout(RUN_MS);
  const nothing = (): Promise<void> => Promise.resolve();
  let run: DrillRun | undefined;
  try {
    run = await DrillRun.prepare(
      {
        library,
        name,
        seed,
        directory,
        version: "test",
        clock: nodeClock,
        spawnMember: relay.spawnMember,
        etcdProgram: await ourEtcd(),
        programs: labPrograms,
        ownLab: {
          options: { realEtcd: relay.realEtcd },
          beforeStart: async (lab) => relay.attach(lab),
          afterStart: nothing,
          whenHealthy: nothing,
          afterClose: nothing,
        },
      },
      signal,
    );
    const solution = solutionOf(run.drill, solutionName);
    const terminal = new CapturingTerminal();
    await run.solve(solution.script, terminal, signal);
    const report = await run.finish(solutionName);
    const problems = [...(signal.aborted ? ["the solution timed out"] : []), ...compareSolution(solution, report)];
    const details = [terminal.stdout.toString(), terminal.stderr.toString(), reportText(report)];
    return { problems: problems.length === 0 ? [] : [...problems, ...details], programs: [...new Set(relay.started)] };
  } finally {
    await run?.close();
    relay.close();
    rmSync(directory, { recursive: true, force: true });
  }
}
