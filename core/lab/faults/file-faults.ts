/**
 * Faults in the files of a host: a flipped bit, a torn last write, a deleted data directory, an expired certificate.
 * What is needed for the undo is recorded before a file is touched, and is part of the lab: it survives closing,
 * cloning and saving.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import { unlessPathConflict } from "../../base/platform/node/path-conflicts.ts";
import { renameSync } from "../../base/platform/node/rename.ts";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { type FileFaultKind, hostFaults } from "../../contract/faults/host/index.ts";
import { CommandError } from "../../contract/backend.ts";
import type { ActiveFault, FaultKind } from "../../contract/faults/state.ts";
import { type Flip, flipBit } from "./damage/bit.ts";
import * as catalog from "./damage/catalog.ts";
import type { FileChange, DamagePlanner, DamagePlan } from "./damage/damage.ts";
import type { ComponentName } from "../../contract/control-plane/components.ts";
import { misconfigure } from "./misconfigure.ts";
import {
  hostPathOf,
  ORIGINALS,
  realPathOfOriginal,
  realPathOnHost,
  readUndoRecords,
  type Undo,
  type UndoRecord,
  writeUndoRecords,
} from "./undo-records.ts";
import { holds, overwrite, OVERWRITTEN, undoStep } from "./undo-step.ts";

/** A file of a host that a fault has replaced, and where its original is kept. Both are real paths. */
export interface ReplacedFile {
  readonly real: string;
  readonly original: string;
}

const damages: Readonly<Record<FileFaultKind, DamagePlanner>> = catalog;

export class FileFaults {
  /** oldest first */
  private readonly records = new Map<string, UndoRecord>();
  private readonly directory: string;
  private count: number;

  /** @param now wall ms @throws LabDirectoryError */
  constructor(
    directory: string,
    private readonly now: () => number,
  ) {
    this.directory = realpathSync.native(directory);
    for (const record of readUndoRecords(this.directory)) this.records.set(record.fault.id, record);
    this.count = Math.max(0, ...[...this.records.keys()].map((id) => Number(/\d{1,9}$/.exec(id)?.[0] ?? 0)));
  }

  list(): readonly ActiveFault[] {
    return [...this.records.values()].map(({ fault }) => fault);
  }

  has(id: string): boolean {
    return this.records.has(id);
  }

  /** @throws CommandError "failed"; the errors of the format readers */
  async flip(host: SimulatedHost, flip: Flip): Promise<ActiveFault> {
    return this.apply("flipped-bit", host, await flipBit(host, flip));
  }

  /** @throws as `flip` does */
  async damage(host: SimulatedHost, kind: FileFaultKind): Promise<ActiveFault> {
    return this.apply(kind, host, await damages[kind](host, this.now()), hostFaults[kind].part);
  }

  /** @throws CommandError "failed" */
  misconfigure(host: SimulatedHost, part: ComponentName): ActiveFault {
    return this.apply("misconfigured", host, misconfigure(host, part), part);
  }

  /**
   * Restores what the fault changed. Whatever cannot be restored stays recorded, for another attempt.
   * @returns "" if everything was restored; otherwise why there was nothing left to restore
   * @throws CommandError "failed" with the reason, "unknown-fault"
   */
  undo(id: string): string {
    const record = this.find(id);
    const results = record.undo.map((undo) => {
      const later = this.laterChange(record, undo)?.record.fault.id;
      const reason = undoStep(this.directory, undo);
      return { undo, reason: reason !== "" && later !== undefined ? `undo ${later} first` : reason };
    });
    const failed = results.filter(({ reason }) => reason !== "" && reason !== OVERWRITTEN);
    if (failed.length === 0) this.records.delete(id);
    else this.records.set(id, { ...record, undo: failed.map(({ undo }) => undo) });
    this.save();
    if (failed.length > 0) {
      const reasons = [...new Set(failed.map(({ reason }) => reason))].join("; ");
      throw new CommandError(
        "failed",
        `${id} cannot be undone: ${reasons}. To keep the files as they are: fault forget ${id}`,
      );
    }
    this.removeOriginals(record);
    return results.some(({ reason }) => reason === OVERWRITTEN) ? OVERWRITTEN : "";
  }

  /** Leaves the host's files as they are, and deletes the originals. @throws CommandError "unknown-fault" */
  forget(id: string): void {
    const record = this.find(id);
    this.records.delete(id);
    this.save();
    this.removeOriginals(record);
  }

  /**
   * Moves a deleted data directory back to the host while the fault stays in force.
   * @returns moves it away again; undefined if it cannot be moved back
   */
  reinstate(id: string): (() => void) | undefined {
    const undo = this.records.get(id)?.undo[0];
    const place = undo && this.placesOf(undo);
    if (undo === undefined || place === undefined) return undefined;
    // without an original, the program was killed while the directory was on the host
    if (existsSync(place.original) ? undoStep(this.directory, undo) !== "" : !existsSync(place.real)) return undefined;
    return () => {
      if (existsSync(place.real)) moveAway(place.real, place.original);
    };
  }

  /**
   * Lets `change` write a lab's new addresses into the replaced files and their originals, without the undo taking that
   * for a user's edit. It can be interrupted at any point: the next call completes it.
   */
  whileReaddressing<T>(change: (replaced: readonly ReplacedFile[]) => T): T {
    this.updateReplacements((undo, path) => (holds(path, undo.written) ? { ...undo, readdressing: true } : undo));
    const result = change(
      [...this.records.values()].flatMap((record) => record.undo.flatMap((undo) => this.placesOf(undo) ?? [])),
    );
    this.updateReplacements(({ readdressing, ...undo }, path) =>
      readdressing === true && existsSync(path) ? { ...undo, written: readFileSync(path, "base64") } : undo,
    );
    return result;
  }

  /**
   * @param update is given the real path of what the fault wrote: on the host, or among the originals of a later fault
   */
  private updateReplacements(update: (undo: Extract<Undo, { how: "moved" }>, path: string) => Undo): void {
    const updated = [...this.records.values()].map((record) => ({
      ...record,
      undo: record.undo.map((undo) => {
        if (undo.how !== "moved" || undo.written === "") return undo;
        const later = this.laterChange(record, undo)?.undo;
        const path =
          later?.how === "moved" && later.from === undo.from
            ? this.placesOf(later)?.original
            : this.placesOf(undo)?.real;
        return path === undefined ? undo : update(undo, path);
      }),
    }));
    for (const record of updated) this.records.set(record.fault.id, record);
    if (updated.length > 0) this.save();
  }

  private find(id: string): UndoRecord {
    const record = this.records.get(id);
    if (record === undefined) throw new CommandError("unknown-fault", `unknown fault ${id}`);
    return record;
  }

  /** The next fault that changed the same file, or a directory above it. */
  private laterChange(
    record: UndoRecord,
    undo: Undo,
  ): { readonly record: UndoRecord; readonly undo: Undo } | undefined {
    const all = [...this.records.values()];
    const later = all
      .slice(all.indexOf(record) + 1)
      .flatMap((one) => one.undo.map((change) => ({ record: one, undo: change })));
    return later.find((one) => `${hostPathOf(undo)}/`.startsWith(`${hostPathOf(one.undo)}/`));
  }

  private placesOf(undo: Undo): ReplacedFile | undefined {
    if (undo.how !== "moved") return undefined;
    const [real, original] = [
      unlessPathConflict(() => realPathOnHost(this.directory, undo.from)),
      realPathOfOriginal(this.directory, undo.to),
    ];
    return real === undefined || original === undefined ? undefined : { real, original };
  }

  private removeOriginals({ undo }: UndoRecord): void {
    for (const original of undo.flatMap((one) =>
      one.how === "moved" ? (realPathOfOriginal(this.directory, one.to) ?? []) : [],
    )) {
      rmSync(original, { recursive: true, force: true });
      if (existsSync(dirname(original)) && readdirSync(dirname(original)).length === 0)
        rmSync(dirname(original), { recursive: true });
    }
  }

  private apply(
    kind: FaultKind,
    host: SimulatedHost,
    { text, changes }: DamagePlan,
    part?: ComponentName,
  ): ActiveFault {
    let id: string;
    // skip an ID whose originals still exist: a stored lab may have originals without an undo record
    do id = `${kind}:${host.name}:${++this.count}`;
    while (existsSync(this.originalsOf(id)) && readdirSync(this.originalsOf(id)).length > 0);
    const fault: ActiveFault = {
      id,
      kind,
      host: host.name,
      to: "",
      amount: 0,
      since: this.now(),
      text,
      ...(part !== undefined && { part }),
    };
    this.records.set(id, { fault, undo: changes.map((change) => this.undoOf(id, change)) });
    this.save();
    for (const change of changes) {
      if (change.how === "bytes") overwrite(change.real, change.offset, change.after);
      else {
        moveAway(change.real, this.originalOf(id, change.real));
        if (change.instead !== undefined) replaceFile(change.real, change.instead);
      }
    }
    return fault;
  }

  private undoOf(id: string, change: FileChange): Undo {
    const path = this.below(change.real);
    if (change.how === "moved")
      return {
        how: "moved",
        from: path,
        to: this.below(this.originalOf(id, change.real)),
        written: change.instead?.toString("base64") ?? "",
      };
    return {
      how: "bytes",
      path,
      offset: change.offset,
      before: change.before.toString("base64"),
      after: change.after.toString("base64"),
    };
  }

  private originalsOf(id: string): string {
    return join(this.directory, ORIGINALS, id.replaceAll(":", "-"));
  }

  private originalOf(id: string, real: string): string {
    return join(this.originalsOf(id), this.below(real).replaceAll("/", "_"));
  }

  private save(): void {
    writeUndoRecords(this.directory, [...this.records.values()]);
  }

  private below(real: string): string {
    return relative(this.directory, real).replaceAll(sep, "/");
  }
}

function moveAway(real: string, original: string): void {
  mkdirSync(dirname(original), { recursive: true });
  renameSync(real, original);
}
