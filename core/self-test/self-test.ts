/** Runs the checks in order, skips those whose conditions are not met, and removes what they have created. */
import { availableParallelism, release, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { nextTurn } from "../base/platform/next-turn.ts";
import { LAB_TEMPLATES, type LabShape, PLAIN_SHAPE } from "../contract/labs/state.ts";
import {
  SELF_TEST_CHECKS,
  type SelfTestCheck,
  type SelfTestCheckId,
  type SelfTestMeasurements,
  type SelfTestOutcome,
  type SelfTestReport,
} from "../contract/self-test/report.ts";
import { explain } from "./causes.ts";
import { freeBytes, judgeSpace, judgeSyncs, measureSyncs } from "./disk.ts";
import { awaitNodes, killLeader, restoreSnapshot, runPod, typeInTerminal, writeAndRead } from "./lab-checks.ts";
import { judgeMemory, measureMemory } from "./memory.ts";
import { notChecked, passed } from "./outcome.ts";
import { personalData, withoutPersonalData } from "./personal-data.ts";
import { checkPorts } from "./ports.ts";
import { nearestExisting, ScratchDirectory } from "./scratch-directory.ts";
import { TrialLab, type TrialOptions } from "./trial-lab.ts";

export interface SelfTestOptions extends TrialOptions {
  readonly commit: string;
  /** the absolute path of the library of labs, which need not exist */
  readonly library: string;
  /** the address blocks of the user's labs, which the test leaves free */
  readonly otherBlocks: () => ReadonlySet<number>;
  /** absent in the UI, which has no keyboard check */
  readonly checkKeyboard?: () => Promise<SelfTestOutcome>;
}

interface Step {
  /** checks that must have passed */
  readonly needs?: readonly SelfTestCheckId[];
  /** how to choose another directory; default: another library */
  readonly elsewhere?: string;
  run(): SelfTestOutcome | Promise<SelfTestOutcome>;
}

/** `--labs` alone would leave the default lab where it is. */
const OTHER_LIBRARY =
  process.platform === "darwin"
    ? "Or keep your labs elsewhere, with both --lab DIR and --labs DIR."
    : `Or set ${process.platform === "win32" ? "LOCALAPPDATA" : "XDG_DATA_HOME"} to another directory. If you use --labs DIR, change that option.`;
const OTHER_TEMPORARY = `Or set ${process.platform === "win32" ? "TEMP" : "TMPDIR"} to another directory.`;
/** A lab that is started without enough memory or space could bring down a lab that the user has open. */
const FOR_A_LAB: readonly SelfTestCheckId[] = ["memory", "labs-directory", "ports"];
const KUBEADM = LAB_TEMPLATES.find(({ id }) => id === "kubeadm")!.shape;

export class SelfTest {
  private readonly checks: SelfTestCheck[] = [];
  private readonly measurements: SelfTestMeasurements = {};
  private readonly parent: string;
  private readonly began = performance.now();
  private ended: number | undefined;
  private wasCanceled = false;
  private scratch: ScratchDirectory | undefined;
  private trial: TrialLab | undefined;

  private readonly steps: Readonly<Record<SelfTestCheckId, Step>> = {
    keyboard: { run: () => this.options.checkKeyboard!() },
    memory: { run: () => judgeMemory(Object.assign(this.measurements, measureMemory()), process.platform) },
    "labs-directory": {
      run: async () => {
        const free = await freeBytes(this.parent);
        if (free !== undefined) this.measurements.freeDiskBytes = free;
        this.scratch = new ScratchDirectory(this.parent);
        return judgeSpace(free, OTHER_LIBRARY);
      },
    },
    // Drills and scripts have their labs there.
    "temporary-directory": {
      elsewhere: OTHER_TEMPORARY,
      run: async () => {
        new ScratchDirectory(tmpdir()).remove();
        return judgeSpace(await freeBytes(tmpdir()), OTHER_TEMPORARY);
      },
    },
    "disk-speed": {
      needs: ["labs-directory"],
      run: async () =>
        judgeSyncs(Object.assign(this.measurements, await measureSyncs(this.scratch!.path)), OTHER_LIBRARY),
    },
    ports: { run: () => checkPorts(this.options.otherBlocks(), this.signal) },
    members: {
      needs: FOR_A_LAB,
      run: async () => passed(await writeAndRead(await this.startLab("etcd", PLAIN_SHAPE))),
    },
    terminal: this.inLab("members", typeInTerminal),
    kill: this.inLab("members", killLeader),
    restore: this.inLab("kill", restoreSnapshot),
    kubernetes: {
      needs: ["members"],
      run: async () => passed(await awaitNodes(await this.startLab("kubernetes", KUBEADM))),
    },
    pod: this.inLab("kubernetes", runPod),
    cleanup: { run: () => this.cleanUp() },
  };

  constructor(
    private readonly options: SelfTestOptions,
    private readonly signal: AbortSignal,
  ) {
    this.parent = nearestExisting(options.library);
  }

  get report(): SelfTestReport {
    const { version, commit } = this.options;
    const { platform: os, arch, versions } = process;
    return {
      result: this.result,
      version,
      commit,
      node: versions.node,
      electron: versions["electron"] ?? null,
      // A kernel that the user has built can have their name in its release.
      platform: { os, release: this.anonymous(release()), arch, cpus: availableParallelism() },
      seconds: Math.round(((this.ended ?? performance.now()) - this.began) / 1000),
      measurements: { ...this.measurements },
      checks: [...this.checks],
      pending: this.ids.slice(this.checks.length),
    };
  }

  /** Never rejects: an error is a failed check. */
  async run(onCheck: (check: SelfTestCheck) => void = () => undefined): Promise<SelfTestReport> {
    // A second Ctrl-C exits without waiting for the cleanup.
    const atExit = (): void => {
      this.trial?.killProcesses();
      this.scratch?.remove();
    };
    process.once("exit", atExit);
    for (const id of this.ids) {
      // Lets a signal or a cancellation arrive between checks that do not wait.
      await nextTurn();
      const check = { id, ...(await this.outcomeOf(id)) };
      this.checks.push(check);
      onCheck(check);
    }
    process.off("exit", atExit);
    this.ended = performance.now();
    return this.report;
  }

  private get ids(): SelfTestCheckId[] {
    const all = Object.keys(SELF_TEST_CHECKS) as SelfTestCheckId[];
    return all.filter((id) => id !== "keyboard" || this.options.checkKeyboard !== undefined);
  }

  private get result(): SelfTestReport["result"] {
    if (this.ended === undefined) return "running";
    if (this.checks.some(({ status }) => status === "failed")) return "failed";
    return this.wasCanceled ? "canceled" : "passed";
  }

  private async outcomeOf(id: SelfTestCheckId): Promise<SelfTestOutcome> {
    const step = this.steps[id];
    const isCanceled = (): boolean => id !== "cleanup" && (this.wasCanceled ||= this.signal.aborted);
    if (isCanceled()) return notChecked("Canceled.");
    const unmet = this.checks.find((check) => step.needs?.includes(check.id) && check.status !== "passed");
    if (unmet !== undefined)
      return notChecked(unmet.status === "failed" ? `"${SELF_TEST_CHECKS[unmet.id]}" failed.` : unmet.detail);
    try {
      return await step.run();
    } catch (error) {
      if (isCanceled()) return notChecked("Canceled.");
      const message = error instanceof Error ? error.message : String(error);
      return explain(this.anonymous(message), step.elsewhere ?? OTHER_LIBRARY);
    }
  }

  private inLab(after: SelfTestCheckId, check: (trial: TrialLab) => Promise<string>): Step {
    return { needs: [after], run: async () => passed(await check(this.trial!)) };
  }

  /** Only one lab runs at a time. */
  private async startLab(name: string, shape: LabShape): Promise<TrialLab> {
    await this.trial?.close();
    const { version, clock, spawnMember, etcdProgram, otherBlocks } = this.options;
    this.trial = new TrialLab({ version, clock, spawnMember, etcdProgram }, this.signal);
    await this.trial.start(join(this.scratch!.path, name), shape, otherBlocks());
    return this.trial;
  }

  private async cleanUp(): Promise<SelfTestOutcome> {
    try {
      await this.trial?.close();
    } finally {
      this.scratch?.remove();
    }
    return passed("The test's processes and files are gone.");
  }

  private anonymous(text: string): string {
    const program = dirname(dirname(this.options.etcdProgram));
    return withoutPersonalData(text, personalData({ "<labs>": this.parent, "<program>": program }));
  }
}
