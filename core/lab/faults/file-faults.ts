/**
 * Faults done to the files of a host: a flipped bit, a torn last write, a deleted data-dir, an expired certificate. What was there is
 * written down beside the lab before it is touched, so that it can be put back, also after the lab was closed and opened again. It is put
 * back only over what was put there: bytes that a member has written since stay.
 */
import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, readFileSync, readdirSync, realpathSync, rmSync, statSync, writeSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { renameSync } from "../../ground/platform/node/rename.ts";
import { replaceFile } from "../../ground/platform/node/replace-file.ts";
import type { LabHostMachine } from "../../hosts/lab-host.ts";
import { type FileFaultKind, hostFaults } from "../contract/host-faults/index.ts";
import { CommandError } from "../contract/host.ts";
import type { ActiveFault, FaultKind } from "../contract/state.ts";
import { readAt } from "../disk/weak-spots.ts";
import { type Flip, flipBit } from "./damage/bit.ts";
import * as catalogue from "./damage/catalogue.ts";
import type { Change, Damage, Wound } from "./damage/damage.ts";
import type { PartName } from "../contract/parts.ts";
import { misconfigure } from "./misconfigure.ts";

/** Paths are relative to the lab's folder. */
type Undo =
  | { readonly how: "bytes"; readonly path: string; readonly offset: number; /** base64 */ readonly before: string; readonly after: string }
  /** moved away; `written`, base64: what was put in its place, "" where nothing was */
  | { readonly how: "moved"; readonly from: string; readonly to: string; readonly written: string };

interface Kept {
  readonly fault: ActiveFault;
  readonly undo: readonly Undo[];
}

export const FAULTS_FILE = "file-faults.json";
export const FAULTS_VERSION = 1;
const WAL_FOLDER = "member/wal";

const damages: Readonly<Record<FileFaultKind, Damage>> = catalogue;

export class FileFaults {
  private readonly kept = new Map<string, Kept>();
  private readonly folder: string;
  private readonly path: string;
  private count = 0;

  /** @param now wall ms */
  constructor(
    folder: string,
    private readonly now: () => number,
  ) {
    this.folder = realpathSync.native(folder);
    this.path = join(this.folder, FAULTS_FILE);
    if (!existsSync(this.path)) return;
    for (const kept of JSON.parse(readFileSync(this.path, "utf8")) as Kept[]) this.kept.set(kept.fault.id, kept);
    this.count = Math.max(0, ...[...this.kept.keys()].map((id) => Number(id.split(":").at(-1))));
  }

  list(): readonly ActiveFault[] {
    return [...this.kept.values()].map(({ fault }) => fault);
  }

  has(id: string): boolean {
    return this.kept.has(id);
  }

  /** @throws CommandError "failed"; what the formats' readers throw */
  async flip(host: LabHostMachine, flip: Flip): Promise<ActiveFault> {
    return this.wound("flipped-bit", host, await flipBit(host, flip));
  }

  /** @throws as `flip` does */
  async damage(host: LabHostMachine, kind: FileFaultKind): Promise<ActiveFault> {
    return this.wound(kind, host, await damages[kind](host, this.now()), hostFaults[kind].part);
  }

  /** @throws CommandError "failed" */
  misconfigure(host: LabHostMachine, part: PartName): ActiveFault {
    return this.wound("misconfigured", host, misconfigure(host, part), part);
  }

  /**
   * Puts back what was there.
   * @returns "" when it is as it was; otherwise why it stays as it is
   */
  undo(id: string): string {
    const kept = this.kept.get(id);
    if (kept === undefined) throw new CommandError("unknown-fault", `no fault is called ${id}`);
    const left = kept.undo.map((undo) => {
      // the list may have come with somebody else's saved lab
      const paths = undo.how === "bytes" ? [undo.path] : [undo.from, undo.to];
      if (paths.some((path) => path.split(/[\\/]/).includes(".."))) return "it names a file outside of the lab";
      return undo.how === "bytes" ? this.putBytesBack(undo) : this.putBack(undo);
    });
    this.kept.delete(id);
    this.save();
    return left.find((why) => why !== "") ?? "";
  }

  /** What was there is written down before anything is touched. */
  private wound(kind: FaultKind, host: LabHostMachine, { text, changes }: Wound, part?: PartName): ActiveFault {
    this.count++;
    const fault: ActiveFault = {
      id: `${kind}:${host.name}:${this.count}`,
      kind,
      host: host.name,
      to: "",
      amount: 0,
      since: this.now(),
      text,
      ...(part !== undefined && { part }),
    };
    this.kept.set(fault.id, { fault, undo: changes.map((change) => this.undoOf(fault, change)) });
    this.save();
    for (const change of changes) {
      if (change.how === "bytes") overwrite(change.real, change.offset, change.after);
      else {
        const away = this.awayOf(fault, change.real);
        mkdirSync(dirname(away), { recursive: true });
        renameSync(change.real, away);
        if (change.instead !== undefined) replaceFile(change.real, change.instead);
      }
    }
    return fault;
  }

  private undoOf(fault: ActiveFault, change: Change): Undo {
    const path = this.below(change.real);
    if (change.how === "moved")
      return { how: "moved", from: path, to: this.below(this.awayOf(fault, change.real)), written: change.instead?.toString("base64") ?? "" };
    return { how: "bytes", path, offset: change.offset, before: change.before.toString("base64"), after: change.after.toString("base64") };
  }

  private putBytesBack({ path, offset, before, after }: Extract<Undo, { how: "bytes" }>): string {
    const real = join(this.folder, path);
    const [old, ours] = [Buffer.from(before, "base64"), Buffer.from(after, "base64")];
    if (!existsSync(real)) return "the file is gone";
    if (!readAt(real, offset, ours.length).equals(ours)) return "it was written over since, and stays as it is";
    overwrite(real, offset, old);
    return "";
  }

  private putBack({ from, to, written }: Extract<Undo, { how: "moved" }>): string {
    const [real, away] = [join(this.folder, from), join(this.folder, to)];
    if (!existsSync(away)) return "what was deleted is gone";
    if (written !== "" && existsSync(real) && !readFileSync(real).equals(Buffer.from(written, "base64")))
      return `${basename(from)} was replaced since, and stays as it is`;
    if (existsSync(real) && statSync(away).isDirectory()) {
      const log = join(real, WAL_FOLDER);
      if (existsSync(log) && readdirSync(log).length > 0) return `there is new data; the old stays at ${away}`;
      // a start that failed left it
      rmSync(real, { recursive: true });
    }
    mkdirSync(dirname(real), { recursive: true });
    renameSync(away, real);
    return "";
  }

  /** The place below the lab's folder where what stood at `real` lies meanwhile. */
  private awayOf(fault: ActiveFault, real: string): string {
    return join(this.folder, "run", "deleted", fault.id.replaceAll(":", "-"), this.below(real).replaceAll("/", "_"));
  }

  private save(): void {
    const records = [...this.kept.values()].map((kept) => ({ version: FAULTS_VERSION, ...kept }));
    replaceFile(this.path, `${JSON.stringify(records, null, 2)}\n`);
  }

  private below(real: string): string {
    return relative(this.folder, real).replaceAll(sep, "/");
  }
}

function overwrite(path: string, offset: number, bytes: Buffer): void {
  const file = openSync(path, "r+");
  try {
    writeSync(file, bytes, 0, bytes.length, offset);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}
