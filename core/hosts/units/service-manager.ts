/** A host's service manager: loads units from their files, finds them by name, and starts and stops them. */
import type { Clock } from "../../base/platform/clock.ts";
import { expandedTexts } from "../../base/systemd/specifiers.ts";
import type { UnitSource } from "../../base/systemd/unit-search.ts";
import { expandWords, parseUnit, type UnitFile } from "../../base/systemd/unit-file.ts";
import {
  type ServiceControl,
  type UnitActivity,
  UnitError,
  type UnitStatus,
  type UnitVerification,
} from "../../userland/world.ts";
import type { HostTree } from "../files/host-tree.ts";
import { type HostUnit, loadFiles, type UnitContext } from "./host-unit.ts";
import type { Journal } from "./journal.ts";
import type { StartProgram } from "./service-runner.ts";
import { ServiceUnit } from "./service-unit.ts";
import { parseTimer } from "./timer-file.ts";
import { TimerUnit } from "./timer-unit.ts";
import { environmentOf } from "./unit-environment.ts";
import { KINDS, TRANSIENT, UnitDirectories } from "./unit-directories.ts";
import type { UnitState } from "./unit-state.ts";

/** A unit's in-memory status, which does not require reading its files. */
export type LoadedUnit = ReturnType<HostUnit["status"]>;

export interface ServiceManagerOptions {
  readonly tree: HostTree;
  readonly journal: Journal;
  readonly clock: Clock;
  readonly startProgram: StartProgram;
  /** Called after every change of any unit, and after a unit was unloaded. */
  readonly onChange: (unit: LoadedUnit, previous: UnitActivity) => void;
  /** for %H in units */
  readonly hostName?: () => string;
}

export class ServiceManager implements ServiceControl {
  private readonly units = new Map<string, HostUnit>();
  private readonly directory: UnitDirectories;
  private place: UnitContext;
  /**
   * Units that were stopped or killed from within the host since their last start, with the signal. A process killed by
   * the real computer, as at its shutdown, is not listed and starts again with the lab.
   */
  private readonly interrupted = new Map<string, NodeJS.Signals | undefined>();

  constructor(private readonly options: ServiceManagerOptions) {
    this.directory = new UnitDirectories(options.tree);
    this.place = {
      tree: options.tree,
      journal: options.journal,
      clock: options.clock,
      startProgram: options.startProgram,
      bootedAt: options.clock.now(),
      hostName: options.hostName ?? (() => "localhost"),
      turned: (unit, previous) => this.turned(unit, previous),
      unit: (name) => this.units.get(name),
    };
    this.directory.forget();
    this.reload();
  }

  /** All loaded units. Cheap enough for frequent calls. */
  loaded(): readonly LoadedUnit[] {
    return [...this.units.values()].map((unit) => unit.status());
  }

  /** Whether a unit with this name is loaded. @param name with its suffix */
  has(name: string): boolean {
    return this.units.has(name);
  }

  list(): readonly UnitStatus[] {
    return [...this.units.values()].map((unit) => this.describe(unit));
  }

  status(name: string): UnitStatus {
    return this.describe(this.find(name));
  }

  text(name: string): string {
    const unit = this.find(name);
    return (this.directory.read(unit.name) ?? unit.source).text;
  }

  files(name: string): readonly { readonly file: string; readonly text: string }[] {
    const unit = this.find(name);
    const source = this.directory.read(unit.name) ?? unit.source;
    return [{ file: source.file, text: source.text }, ...source.dropIns];
  }

  /**
   * A service as daemon-reload would load it from its current files.
   * @throws UnitFileError, UnitError
   */
  onDisk(name: string): UnitFile {
    const unit = this.find(name);
    return parseUnit(...expandedTexts(this.directory.read(unit.name) ?? unit.source, unit.name, this.place.hostName()));
  }

  /**
   * What the next start of a service would run after a daemon-reload, with its environment files read and its variables
   * expanded.
   * @throws UnitFileError, UnitError
   */
  nextStart(name: string): Pick<UnitFile, "command" | "environment" | "workingDirectory"> {
    const unit = this.onDisk(name);
    const read = environmentOf(unit, this.place.tree);
    // a missing file is reported by the start itself
    const environment = typeof read === "string" ? unit.environment : read;
    return { command: expandWords(unit.command, environment), environment, workingDirectory: unit.workingDirectory };
  }

  /** @param except units that are not started along with it */
  async start(name: string, except: readonly string[] = []): Promise<void> {
    const unit = this.find(name);
    for (const needed of unit.needs.filter((one) => !except.includes(one))) {
      const other = this.units.get(needed);
      // A unit starts even if a unit that it only wants fails.
      if (other !== undefined && other !== unit && other.activity === "inactive")
        await other.start().catch(() => undefined);
    }
    await unit.start();
  }

  async stop(name: string): Promise<void> {
    const unit = this.find(name);
    this.interrupted.set(unit.name, undefined);
    await unit.stop();
  }

  async restart(name: string): Promise<void> {
    // Do not stop a unit that could not be started again.
    this.find(name).check();
    await this.stop(name);
    await this.start(name);
  }

  async reloadUnit(name: string): Promise<boolean> {
    return (await this.find(name).reload?.()) === true;
  }

  kill(name: string, signal: NodeJS.Signals): void {
    const unit = this.find(name);
    if (!unit.kill(signal)) throw new UnitError(1, `Failed to kill unit ${unit.name}: No main process to kill`);
    this.interrupted.set(unit.name, signal);
  }

  /** Records a signal sent to this process from within the host. */
  signalled(pid: number, signal: NodeJS.Signals): void {
    for (const { name } of this.loaded().filter((unit) => unit.pid === pid)) {
      this.interrupted.set(name, signal);
      const unit = this.units.get(name);
      if (unit instanceof ServiceUnit) unit.signalled(signal);
    }
  }

  /** The units whose state differs from the state after a boot. */
  states(): UnitState[] {
    const units = [...this.units.values()].filter(({ source }) => !source.file.startsWith(`${TRANSIENT}/`));
    // A job is not run a second time.
    const isJob = (unit: HostUnit): boolean =>
      (unit instanceof ServiceUnit && unit.isOneshot) ||
      units.some((timer) => timer instanceof TimerUnit && timer.triggers === unit.name);
    return units.flatMap((unit): UnitState[] => {
      const { name, activity, result, outcome = "" } = unit.status();
      const signal = this.interrupted.get(name);
      const ending = signal !== undefined && unit instanceof ServiceUnit ? unit.stateAfter(signal) : undefined;
      if (ending !== undefined) return [ending];
      if (activity === "active" || activity === "activating")
        return isJob(unit) || this.directory.enabled(name)
          ? []
          : [{ name, activity: "active", result: "", outcome: "" }];
      if (!this.interrupted.has(name)) return [];
      return [
        activity === "failed"
          ? { name, activity, result, outcome }
          : { name, activity: "inactive", result: "", outcome: "" },
      ];
    });
  }

  setEnabled(name: string, enabled: boolean): readonly string[] {
    const unit = this.find(name);
    if (unit.source.masked && enabled)
      throw new UnitError(1, `Failed to enable unit: Unit ${unit.source.file} is masked.`);
    return enabled
      ? this.directory.enable(unit.name, unit.source.file, unit.wantedBy)
      : this.directory.disable(unit.name);
  }

  setMasked(name: string, masked: boolean): boolean {
    const changed = this.directory.mask(fullName(name), masked);
    if (typeof changed === "string") throw new UnitError(1, `Failed to mask unit: ${changed}`);
    if (changed) this.reload();
    return changed;
  }

  verify(file: string): UnitVerification {
    const name = file.slice(file.lastIndexOf("/") + 1);
    const source = KINDS.test(name) ? this.directory.readAt(file) : undefined;
    if (source === undefined)
      throw new UnitError(
        1,
        KINDS.test(name) ? `Unit ${name} not found.` : `Failed to prepare filename ${file}: Invalid argument`,
      );
    const complaints: string[] = [];
    const place = {
      hostName: this.place.hostName,
      journal: { add: (_unit: string, _pid: number, text: string): void => void complaints.push(text) },
    };
    if (name.endsWith(".timer")) {
      const { flaw } = loadFiles(name, source, place, (...texts) => parseTimer(name, ...texts));
      return {
        complaints: [...complaints, ...(flaw === undefined ? [] : [flaw.reason])],
        sound: flaw === undefined,
        programs: [],
      };
    }
    const { file: unit, flaw } = loadFiles(name, source, place, parseUnit);
    if (flaw !== undefined) return { complaints: [...complaints, flaw.reason], sound: false, programs: [] };
    const commands = [
      unit.command,
      ...[...unit.laterCommands, ...unit.before, ...unit.after, ...unit.stop].map(({ command }) => command),
    ];
    return { complaints, sound: true, programs: commands.flatMap(([program]) => program ?? []) };
  }

  reload(): void {
    const names = this.directory.names();
    for (const name of names) {
      const source = this.directory.read(name);
      if (source === undefined) continue;
      const unit = this.units.get(name);
      if (unit !== undefined) unit.load(source);
      else this.units.set(name, this.make(name, source));
    }
    for (const [name, unit] of this.units) {
      if (names.includes(name) || unit.busy) continue;
      this.units.delete(name);
      this.options.onChange(unit.status(), unit.status().activity);
    }
    // A timer's unit may have been loaded after the timer.
    for (const unit of this.units.values()) if (unit instanceof TimerUnit) unit.unitTurned();
  }

  resetFailed(name?: string): void {
    for (const unit of name === undefined ? this.units.values() : [this.find(name)]) unit.resetFailed();
  }

  /** Resets after a power cycle: reloads all units from their files and clears their run and failure state. */
  reset(): void {
    this.place = { ...this.place, bootedAt: this.options.clock.now() };
    this.units.clear();
    this.interrupted.clear();
    this.directory.forget();
    this.reload();
  }

  /** Starts the enabled units. @param states from `states`: these units are restored to that state */
  startEnabled(states: readonly UnitState[] = []): Promise<void>[] {
    for (const { name, activity, result, outcome } of states) {
      const unit = this.units.get(name);
      if (activity !== "active") this.interrupted.set(name, undefined);
      if (activity === "failed" && unit instanceof ServiceUnit) unit.fail(result, outcome);
    }
    const stopped = states.filter(({ activity }) => activity !== "active").map(({ name }) => name);
    const wanted = [...this.units.keys()].filter(
      (name) => this.directory.enabled(name) || states.some((state) => state.name === name),
    );
    return wanted.filter((name) => !stopped.includes(name)).map((name) => this.start(name, stopped));
  }

  /**
   * Stops all units.
   * @param graceMs the grace period for each; 0 kills immediately
   * @param spared a unit to leave running
   */
  async close(graceMs: number, spared?: string): Promise<void> {
    await Promise.all(
      [...this.units.values()].filter(({ name }) => name !== spared).map((unit) => unit.close(graceMs)),
    );
  }

  private make(name: string, source: UnitSource): HostUnit {
    return name.endsWith(".timer")
      ? new TimerUnit(name, source, this.place)
      : new ServiceUnit(name, source, this.place);
  }

  private turned(unit: HostUnit, previous: UnitActivity): void {
    if (unit.activity !== previous && (unit.activity === "activating" || unit.activity === "active"))
      this.interrupted.delete(unit.name);
    for (const other of this.units.values())
      if (other instanceof TimerUnit && other.triggers === unit.name) other.unitTurned();
    this.options.onChange(unit.status(), previous);
    // It may be about to restart.
    if (unit.activity === "inactive") queueMicrotask(() => this.forget(unit));
  }

  /** Removes a transient unit that has exited, unless it failed or a timer will start it again. */
  private forget(unit: HostUnit): void {
    if (unit.activity !== "inactive" || !unit.source.file.startsWith(`${TRANSIENT}/`)) return;
    const timers = [...this.units.values()].filter(
      (other): other is TimerUnit => other instanceof TimerUnit && other.triggers === unit.name,
    );
    if (timers.some((timer) => timer.waits)) return;
    for (const { name } of [unit, ...timers]) {
      this.units.delete(name);
      this.directory.forget(name);
    }
    const triggered = unit instanceof TimerUnit ? this.units.get(unit.triggers) : undefined;
    if (triggered !== undefined) this.forget(triggered);
  }

  private find(name: string): HostUnit {
    const full = fullName(name);
    let unit = this.units.get(full);
    // Like systemd, find a unit that was created after the last daemon-reload.
    const source = unit === undefined ? this.directory.read(full) : undefined;
    if (unit === undefined && source !== undefined && /\.(service|timer)$/.test(full))
      this.units.set(full, (unit = this.make(full, source)));
    if (unit === undefined) throw new UnitError(5, `Unit ${full} not found.`);
    return unit;
  }

  private describe(unit: HostUnit): UnitStatus {
    const enabled = this.directory.enabled(unit.name);
    const source = this.directory.read(unit.name);
    const triggeredBy = [...this.units.values()]
      .filter((other) => other instanceof TimerUnit && other.triggers === unit.name)
      .map((other) => other.name);
    return {
      ...unit.status(),
      enabled,
      fileState: unit.source.masked
        ? "masked"
        : enabled
          ? "enabled"
          : unit.wantedBy.length === 0
            ? "static"
            : "disabled",
      stale: source === undefined || sourceKey(source) !== sourceKey(unit.source),
      triggeredBy,
    };
  }
}

function fullName(name: string): string {
  return /\.(service|timer|target|socket|mount|path)$/.test(name) ? name : `${name}.service`;
}

function sourceKey(source: UnitSource): string {
  return JSON.stringify([source.text, source.dropIns]);
}
