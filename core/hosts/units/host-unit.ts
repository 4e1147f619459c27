/** What services and timers of a host have in common for the service manager. */
import type { Clock } from "../../base/platform/clock.ts";
import { type UnitActivity, UnitError, type UnitStatus } from "../../userland/world.ts";
import type { HostTree } from "../files/host-tree.ts";
import type { Journal } from "./journal.ts";
import type { StartProgram } from "./service-runner.ts";
import type { UnitSource } from "./unit-folder.ts";
import { type PassedLine, UnitFileError } from "./unit-text.ts";

export interface HostUnit {
  readonly name: string;
  readonly description: string;
  readonly activity: UnitActivity;
  /** targets that want it when it is enabled */
  readonly wantedBy: readonly string[];
  /** units that are started along with it */
  readonly needs: readonly string[];
  /** something of it runs or waits */
  readonly busy: boolean;
  readonly source: UnitSource;
  load(source: UnitSource): void;
  /** @throws UnitError where systemd would not begin to start it */
  check(): void;
  /** what it knows of itself; enabled and stale are the manager's */
  status(): Omit<UnitStatus, "enabled" | "stale" | "fileState" | "triggeredBy">;
  start(): Promise<void>;
  stop(): Promise<void>;
  /** false when it has no process */
  kill(signal: NodeJS.Signals): boolean;
  resetFailed(): void;
  close(graceMs: number): Promise<void>;
}

/** What a unit has of its host. */
export interface UnitPlace {
  readonly tree: HostTree;
  readonly journal: Journal;
  readonly clock: Clock;
  readonly startProgram: StartProgram;
  /** wall ms of the host's start */
  readonly bootedAt: number;
  readonly hostName: () => string;
  /** told after each change of a unit */
  readonly turned: (unit: HostUnit, previous: UnitActivity) => void;
  /** another unit of the host, by its full name */
  readonly unit: (name: string) => HostUnit | undefined;
}

type Flaw = UnitStatus["flaw"];

/**
 * A unit's files as they are read: what systemd passes over, and what keeps it from starting the unit, stands in the journal.
 * @param parse throws UnitFileError where the unit cannot be loaded; what it makes of an empty text is taken then
 */
export function loadFiles<T extends { readonly refusal: string; readonly passed: readonly PassedLine[] }>(
  name: string,
  source: UnitSource,
  place: { readonly hostName: () => string; readonly journal: Pick<Journal, "add"> },
  parse: (text: string, ...dropIns: string[]) => T,
): { readonly file: T; readonly flaw: Flaw } {
  const files = [source, ...source.dropIns];
  const note = (text: string): void => place.journal.add(name, 1, text);
  const [own = "", ...dropIns] = files.map(({ text }) => specified(text, name, place.hostName()));
  if (source.masked) return { file: parse(""), flaw: undefined };
  try {
    const file = parse(own, ...dropIns);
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

/** @throws UnitError in systemctl's words, which says before it what was to be done */
export function checkLoaded(name: string, source: UnitSource, flaw: Flaw): void {
  if (source.masked) throw new UnitError(1, `Unit ${name} is masked.`);
  if (flaw !== undefined)
    throw new UnitError(1, `${flaw.reason}\nSee system logs and 'systemctl status ${name}' for details.`);
}

/** %n, %N, %H and the other specifiers that units of a lab meet. */
export function specified(text: string, name: string, hostName: string): string {
  const plain = name.replace(/\.\w+$/, "");
  const values: Readonly<Record<string, string>> = {
    n: name,
    N: plain,
    p: plain.replace(/@.*$/, ""),
    i: /@(.*)$/.exec(plain)?.[1] ?? "",
    H: hostName,
    l: hostName.split(".")[0]!,
    h: "/root",
    t: "/run",
    S: "/var/lib",
    L: "/var/log",
    u: "root",
    "%": "%",
  };
  return text.replace(/%([a-zA-Z%])/g, (found, letter: string) => values[letter] ?? found);
}
