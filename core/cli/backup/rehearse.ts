/** `quorum-lab backup rehearse`. */
import { existsSync, realpathSync } from "node:fs";
import { resolve } from "node:path";
import { BackupError, isSystemError } from "../../recovery/etcd-files/index.ts";
import { OverrideError, parseOverrides, readRehearsalSource } from "../../recovery/cluster-profile/index.ts";
import { plainJson } from "../../base/text/plain-json.ts";
import { decodeText } from "../../base/platform/decode-text.ts";
import { goError } from "../../base/platform/errno-text.ts";
import {
  PREFLIGHT_HEADING,
  type RehearsalReport,
  RUNBOOK_HEADING,
  SCENARIO_TITLES,
  SCENARIOS,
} from "../../contract/rehearsal/state.ts";
import { DISTRIBUTIONS } from "../../contract/diagnosis/distributions.ts";
import { UsageError } from "../syntax/usage-error.ts";
import { thisBuild } from "../build-identity.ts";
import { Keyboard } from "../keyboard.ts";
import { checkOutputFile, type OutputKind, writeOutputFile } from "../output-file.ts";
import { realEtcdChoices } from "../real-etcd.ts";
import type { BackupCall, BackupCommand } from "./command.ts";
import { fileAndConfigPaths, rejectMisplacedFile } from "./file-operand.ts";

const RUNBOOK: OutputKind = {
  name: "the runbook",
  description: "a runbook",
  formats: ["markdown"],
  isRenamed: true,
  recognizes: (head) => decodeText(head).startsWith(RUNBOOK_HEADING),
};

const PREFLIGHT: OutputKind = {
  name: "the preflight",
  description: "a preflight",
  isRenamed: true,
  recognizes: (head) => decodeText(head).startsWith(PREFLIGHT_HEADING),
};

export const rehearse: BackupCommand = {
  async run(call) {
    const { file, configPaths } = await fileAndConfigPaths(call.input);
    const scenario = call.input.choice("scenario", SCENARIOS, { ignoreCase: true });
    const distribution = call.input.choice("distribution", DISTRIBUTIONS, { ignoreCase: true });
    const overrides = call.list("set");
    // Before the backup is read, which can take minutes.
    try {
      parseOverrides(overrides);
    } catch (error) {
      rethrowAsUsage(error);
    }
    const auto = call.flag("auto");
    const skipsRehearsal = call.flag("skip-rehearsal");
    checkMode(call);
    const keyboard = auto || skipsRehearsal ? undefined : new Keyboard();
    const runbook = outputPath(call.text("runbook"), RUNBOOK);
    const preflight = outputPath(call.text("preflight"), PREFLIGHT);
    if (preflight !== undefined && (runbook === undefined || runbook === preflight))
      throw new UsageError("--preflight needs --runbook, with another file");
    // Loaded here, so that a usage error does not wait for the lab.
    const [{ Rehearsal }, { preflightOf, runbookOf }, { inspectRelease, playScenario }, { profileText }] =
      await Promise.all([
        import("../../rehearsal/index.ts"),
        import("../../recovery/runbook/index.ts"),
        import("./rehearse-scenario.ts"),
        import("./rehearse-text.ts"),
      ]);
    const realEtcd = etcdDirectory(call, inspectRelease);
    const backup = await call.open(file).catch(async (error: unknown) => {
      if (error instanceof BackupError) await rejectMisplacedFile(call.input);
      throw error;
    });
    const source = await readRehearsalSource(backup, {
      ...call.task,
      configPaths,
      distribution,
      overrides,
      namespace: call.text("namespace"),
    }).catch(rethrowAsUsage);
    const say = async (text: string): Promise<void> => (call.json ? undefined : call.print(text));
    const { version } = thisBuild();
    const preflightText = preflightOf(source);
    if (preflight !== undefined && preflightText === undefined)
      throw new BackupError("invalid", "the runbook for this kind of cluster has no preflight: leave out --preflight");
    const written = new Map<string, string>();
    const save = (path: string, text: string): void => {
      try {
        writeOutputFile(path, text, { superseded: written.get(path) });
      } catch (cause) {
        if (!isSystemError(cause)) throw cause;
        throw new BackupError("invalid", `cannot write ${path}: ${goError(cause)}`, { cause });
      }
      written.set(path, text);
    };
    // Always together, because a runbook's blocks accept only its own preflight.
    const write = (runbookText: () => string): void => {
      if (runbook !== undefined) save(runbook, runbookText());
      if (preflight !== undefined) save(preflight, preflightText!);
    };
    const wrote = async (note = ""): Promise<void> => {
      if (runbook !== undefined) await say(`\nWrote the runbook to ${call.text("runbook")}.${note}\n`);
      if (preflight !== undefined)
        await say(`Wrote its preflight to ${call.text("preflight")}. Copy it to each host, and source it as root.\n`);
    };
    const writeUnrehearsed = (): Promise<void> => {
      write(() => runbookOf(source, version, Date.now()));
      return wrote(" It is marked as not rehearsed.");
    };
    if (skipsRehearsal) {
      await say(profileText({ source }));
      await writeUnrehearsed();
      return 0;
    }
    const rehearsal = new Rehearsal(source, realEtcd);
    if (scenario !== undefined && rehearsal.whyNot(scenario) !== "")
      throw new BackupError("invalid", `${scenario} cannot be rehearsed: ${rehearsal.whyNot(scenario)}`);
    await say(profileText(rehearsal));
    const skipped: RehearsalReport["skipped"][number][] = [];
    const keptLabs: string[] = [];
    try {
      for (const one of scenario !== undefined ? [scenario] : auto ? SCENARIOS : SCENARIOS.slice(0, 1)) {
        const reason = rehearsal.whyNot(one);
        await say(`\n${SCENARIO_TITLES[one]}: ${reason === "" ? "preparing the lab" : `skipped, because ${reason}`}\n`);
        if (reason !== "") skipped.push({ scenario: one, reason });
        else keptLabs.push(...(await playScenario(rehearsal, one, { call, say, keyboard, version })));
        // After each scenario, so that an error in the next one does not lose its result.
        write(() => rehearsal.runbook(version, Date.now()));
      }
    } catch (error) {
      // The runbook's facts do not depend on the lab. Ctrl-C leaves an earlier runbook as it is.
      if (!call.task.signal.aborted)
        await (rehearsal.results.size === 0
          ? writeUnrehearsed()
          : wrote(" It marks the scenarios that were not rehearsed."));
      throw error;
    }
    await wrote();
    const scenarios = [...rehearsal.results.values()];
    const report: RehearsalReport = {
      passed: scenarios.every(({ passed }) => passed),
      backup: source.check.backup,
      cluster: source.profile,
      labDifferences: rehearsal.labDifferences(scenarios),
      scenarios,
      skipped,
      keptLabs,
    };
    if (call.json) await call.print(`${plainJson(report)}\n`);
    return report.passed ? 0 : 1;
  },
};

/** @throws UsageError */
function checkMode(call: BackupCall): void {
  if (call.flag("skip-rehearsal")) {
    const given = [
      ...["auto", "keep", "json"].filter((name) => call.flag(name)),
      ...["scenario", "etcd"].filter((name) => call.text(name) !== undefined),
    ];
    if (given.length > 0)
      throw new UsageError(`--${given[0]} needs a rehearsal, so it cannot go with --skip-rehearsal`);
    if (call.text("runbook") === undefined) throw new UsageError("--skip-rehearsal needs --runbook FILE");
  } else if (!call.flag("auto")) {
    if (call.json) throw new UsageError("--json needs --auto");
    if (process.stdin.isTTY !== true)
      throw new UsageError("without a terminal, rehearse needs --auto, or --skip-rehearsal to write only the runbook");
  }
}

function rethrowAsUsage(error: unknown): never {
  throw error instanceof OverrideError ? new UsageError(error.message) : error;
}

function etcdDirectory<T>(call: BackupCall, inspect: (directory: string) => T): T | undefined {
  const given = call.text("etcd");
  const [one] = realEtcdChoices(given === undefined ? [] : [given]);
  if (one !== undefined && one.hosts.length > 0) throw new UsageError("--etcd takes one directory, for all members");
  return one && inspect(one.directory);
}

/** Checked first, because a rehearsal takes minutes. @throws BackupError */
function outputPath(given: string | undefined, kind: OutputKind): string | undefined {
  if (given === undefined) return undefined;
  checkOutputFile(given, kind, (message) => new BackupError("invalid", message));
  return existsSync(given) ? realpathSync(given) : resolve(given);
}
