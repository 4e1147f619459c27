/** The interface and helpers that services and timers share. */
import type { Clock } from "../../base/platform/clock.ts";
import { expandedTexts } from "../../base/systemd/specifiers.ts";
import type { UnitSource } from "../../base/systemd/unit-search.ts";
import { type IgnoredLine, UnitFileError } from "../../base/systemd/unit-text.ts";
import { type UnitActivity, UnitError, type UnitStatus } from "../../userland/world.ts";
import type { HostTree } from "../files/host-tree.ts";
import type { Journal } from "./journal.ts";
import type { StartProgram } from "./service-runner.ts";

export interface HostUnit {
  readonly name: string;
  readonly description: string;
  readonly activity: UnitActivity;
  /** targets that want it when it is enabled */
  readonly wantedBy: readonly string[];
  /** units that are started along with it */
  readonly needs: readonly string[];
  /** It has something running or waiting. */
  readonly busy: boolean;
  readonly source: UnitSource;
  load(source: UnitSource): void;
  /** @throws UnitError if systemd would refuse to start it */
  check(): void;
  /** The unit's own status. The manager adds the omitted fields. */
  status(): Omit<UnitStatus, "enabled" | "stale" | "fileState" | "triggeredBy">;
  start(): Promise<void>;
  stop(): Promise<void>;
  /** @returns false if it has no ExecReload */
  reload?(): Promise<boolean>;
  /** @returns false if it has no process */
  kill(signal: NodeJS.Signals): boolean;
  resetFailed(): void;
  close(graceMs: number): Promise<void>;
}

/** What a unit needs from its host. */
export interface UnitContext {
  readonly tree: HostTree;
  readonly journal: Journal;
  readonly clock: Clock;
  readonly startProgram: StartProgram;
  /** when the host booted, in wall ms */
  readonly bootedAt: number;
  readonly hostName: () => string;
  /** Called after each state change of a unit. */
  readonly turned: (unit: HostUnit, previous: UnitActivity) => void;
  /** Finds another unit of the host by its full name. */
  readonly unit: (name: string) => HostUnit | undefined;
}

type Flaw = UnitStatus["flaw"];

/**
 * Loads a unit's files. Lines that systemd ignores, and errors that prevent a start, are logged to the journal.
 * @param parse throws UnitFileError if the unit cannot be loaded; its result for an empty text is then used
 */
export function loadFiles<T extends { readonly refusal: string; readonly passed: readonly IgnoredLine[] }>(
  name: string,
  source: UnitSource,
  place: { readonly hostName: () => string; readonly journal: Pick<Journal, "add"> },
  parse: (text: string, ...dropIns: string[]) => T,
): { readonly file: T; readonly flaw: Flaw } {
  const files = [source, ...source.dropIns];
  const note = (text: string): void => place.journal.add(name, 1, text);
  if (source.masked) return { file: parse(""), flaw: undefined };
  try {
    const file = parse(...expandedTexts(source, name, place.hostName()));
    for (const { part, line, message } of [...file.passed].sort((a, b) => a.part - b.part || a.line - b.line))
      note(`${files[part]!.file}:${line}: ${message}`);
    if (file.refusal === "") return { file, flaw: undefined };
    note(`${name}: ${file.refusal}`);
    return { file, flaw: { state: "bad-setting", reason: `Unit ${name} has a bad unit file setting.` } };
  } catch (error) {
    if (!(error instanceof UnitFileError)) throw error;
    note(`${source.file}:${error.line}: ${error.message}`);
    return {
      file: parse(""),
      flaw: {
        state: "error",
        reason: `Unit ${name} failed to load properly, please adjust/correct and reload service manager: Bad message`,
      },
    };
  }
}

/** @throws UnitError with systemctl's message, to which systemctl prepends the attempted action */
export function checkLoaded(name: string, source: UnitSource, flaw: Flaw): void {
  if (source.masked) throw new UnitError(1, `Unit ${name} is masked.`);
  if (flaw !== undefined)
    throw new UnitError(1, `${flaw.reason}\nSee system logs and 'systemctl status ${name}' for details.`);
}
