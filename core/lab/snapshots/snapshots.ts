/**
 * The lab's snapshot files: finds them on the hosts, verifies them one at a time in the background, and compares them
 * with each other and with the cluster. Results are cached until a file changes.
 */
import { existsSync } from "node:fs";
import { basename, relative, sep } from "node:path";
import { quote } from "../../base/text/shell-quote.ts";
import type { Program } from "../../programs/program.ts";
import type { Client } from "../../etcd/client/index.ts";
import type { User } from "../../etcd/client/index.ts";
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { StatusError } from "../../base/proto/errors.ts";
import { CommandError } from "../../contract/backend.ts";
import type { Args, Reply } from "../../contract/commands.ts";
import type {
  DifferenceKind,
  SideValue,
  SnapshotDiff,
  SnapshotSide,
  SnapshotView,
} from "../../contract/snapshots/state.ts";
import { damageOf } from "../library/damage.ts";
import { UnstableReadError } from "../disk/stable-read.ts";
import { accessFlags } from "../../hosts/host-access.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { type Comparison, compare, type Difference, rowOf } from "./comparison.ts";
import { type FoundFile, isSearched, SnapshotFinder } from "./find-snapshots.ts";
import { fileKeys, fileValue, type KeyAt, type KeyState, liveKeys, TooManyKeys } from "./key-state.ts";
import { readDatabase, readRaftSnapshot, readSnapshot, type SnapshotReading } from "./read-snapshot.ts";
import { type ProgramResult, runProgram } from "./run-program.ts";

export interface SnapshotsOptions {
  readonly hosts: () => readonly SimulatedHost[];
  readonly client: () => Client;
  readonly user: () => User | undefined;
  readonly etcdctl: Program | undefined;
  readonly clock: Clock;
  readonly onChange: (snapshots: readonly SnapshotView[], searched: boolean) => void;
  readonly onSaved: (host: string, path: string) => void;
}

interface Known {
  readonly host: SimulatedHost;
  readonly file: FoundFile;
  readonly path: string;
  /** the file is the database of a member that was running during the search */
  ofMember: boolean;
  reading: SnapshotReading | "checking" | undefined;
}

interface KeptDiff {
  readonly diff: SnapshotDiff;
  readonly comparison: Comparison;
  /** the rows of the kinds requested last, so that pagination filters only once */
  filtered: { readonly kinds: string; readonly rows: readonly Difference[] };
}

/** Interval between searches while a window is subscribed. */
const SEARCH_MS = 2000;
const DIFFS_MAX = 4;
const VALUE_BYTES_MAX = 256 * 1024;
const CALL_MS = 5000;

export class Snapshots {
  private readonly finder = new SnapshotFinder();
  private known: readonly Known[] = [];
  private searched = false;
  private reported = "";
  private searching: Promise<void> | undefined;
  private timer: Timer | undefined;
  private checking: Promise<void> | undefined;
  private readonly closing = new AbortController();
  private readonly diffs = new Map<string, KeptDiff>();
  private nextDiff = 1;
  /** the snapshots that are being saved, by their real paths */
  private readonly saving = new Map<string, AbortController>();

  constructor(private readonly options: SnapshotsOptions) {}

  /** Starts or stops the periodic search. */
  look(on: boolean): void {
    this.timer?.cancel();
    this.timer = undefined;
    if (!on || this.closing.signal.aborted) return;
    const again = (): void => {
      this.timer = this.options.clock.after(
        SEARCH_MS,
        () => void this.search().then(() => this.timer !== undefined && again()),
      );
    };
    again();
    void this.search();
  }

  async list(): Promise<Reply<"snapshots.list">> {
    await this.search();
    return { snapshots: this.views(), searched: this.searched };
  }

  /** Reads one file now, even a live database. @throws CommandError */
  async inspect(side: SnapshotSide): Promise<{ snapshot: SnapshotView }> {
    // a search in progress may have passed the directory before the file was created
    await this.searching;
    await this.search();
    const known = this.find(side);
    known.reading = "checking";
    try {
      await this.check(known);
    } finally {
      this.report();
    }
    return { snapshot: viewOf(known) };
  }

  /** Unlike etcdctl, it replaces no file. @throws CommandError, usually with etcdctl's error message */
  async save({ host, path }: SnapshotSide): Promise<Reply<"snapshots.save">> {
    const machine = this.machine(host);
    const real = machine.files.real(path);
    const shown = shownPath(machine, real);
    if (existsSync(real) || this.saving.has(real))
      throw new CommandError("failed", `${path} already exists on ${host}. Choose another name.`);
    if (!isSearched(shown))
      throw new CommandError(
        "failed",
        `${path} would not be listed: the search skips etcd's own directories, .part files and very deep directories. Choose another path.`,
      );
    const canceling = new AbortController();
    this.saving.set(real, canceling);
    const output = await this.runSave(machine, path, canceling.signal).finally(() => this.saving.delete(real));
    this.options.onSaved(host, path);
    await this.searching;
    await this.search();
    return { output, path: shown };
  }

  cancel(side: SnapshotSide): null {
    this.saving.get(this.real(side))?.abort();
    return null;
  }

  private async runSave(machine: SimulatedHost, path: string, canceled: AbortSignal): Promise<string> {
    const { etcdctl } = this.options;
    if (etcdctl === undefined) throw new CommandError("failed", "this lab has no etcdctl");
    const user = this.options.user();
    const credentials = user === undefined ? [] : ["--user", `${user.name}:${user.password}`];
    const run = (...words: string[]): Promise<ProgramResult> =>
      runProgram(
        etcdctl,
        [...words, "--endpoints", machine.clientUrl, ...accessFlags(machine.access), ...credentials],
        machine,
        AbortSignal.any([this.closing.signal, canceled]),
      );
    // check the member first, because `snapshot save` would wait for it forever
    const status = await run("endpoint", "status");
    const { code, stdout, stderr } = status.code === 0 ? await run("snapshot", "save", path) : status;
    if (code === 0) return stdout.trim();
    throw new CommandError("failed", canceled.aborted ? "saving the snapshot was canceled" : lastWords(stderr));
  }

  /** @throws CommandError */
  restore({ host, path }: SnapshotSide): { command: string } {
    const machine = this.machine(host);
    const hosts = this.options.hosts();
    const peer = (one: SimulatedHost): string => one.view().peerUrl;
    let directory = "/var/lib/etcd-restored";
    for (let n = 2; existsSync(machine.files.real(directory)); n++) directory = `/var/lib/etcd-restored-${n}`;
    const words = [
      `etcdutl snapshot restore ${quote(path)}`,
      `--name ${host}`,
      `--initial-cluster ${hosts.map((one) => `${one.name}=${peer(one)}`).join(",")}`,
      "--initial-cluster-token etcd-restored",
      `--initial-advertise-peer-urls ${peer(machine)}`,
      `--data-dir ${directory}`,
    ];
    return { command: words.join(" ") };
  }

  /** @throws CommandError */
  async diff(from: SnapshotSide, to: SnapshotSide): Promise<{ diff: SnapshotDiff }> {
    const [before, after] = [await this.keysOf(from), await this.keysOf(to)];
    const comparison = compare(before, after);
    const { added, changed, removed, same, rows } = comparison;
    const id = `d${this.nextDiff++}`;
    const diff: SnapshotDiff = {
      id,
      from,
      to,
      fromRevision: before.revision,
      toRevision: after.revision,
      added,
      changed,
      removed,
      same,
      rows: rows.length,
      at: this.options.clock.now(),
    };
    this.diffs.set(id, { diff, comparison, filtered: { kinds: "", rows: [] } });
    for (const old of [...this.diffs.keys()].slice(0, -DIFFS_MAX)) this.diffs.delete(old);
    return { diff };
  }

  rows({ id, kinds, from, limit }: Args<"snapshots.rows">): Reply<"snapshots.rows"> {
    const kept = this.kept(id);
    const name = [...kinds].sort().join();
    if (kept.filtered.kinds !== name) {
      const wanted = new Set<DifferenceKind>(kinds);
      kept.filtered = {
        kinds: name,
        rows: wanted.size === 3 ? kept.comparison.rows : kept.comparison.rows.filter((row) => wanted.has(row.kind)),
      };
    }
    const { rows } = kept.filtered;
    return { rows: rows.slice(from, from + limit).map(rowOf), total: rows.length };
  }

  async values({ id, key }: Args<"snapshots.values">): Promise<Reply<"snapshots.values">> {
    const { diff, comparison } = this.kept(id);
    const name = Buffer.from(key, "base64").toString("latin1");
    const row = comparison.rows.find((one) => one.key === name);
    if (row === undefined) throw new CommandError("failed", "this key does not differ");
    const from = await this.valueOf(diff.from, name, row.from, diff.fromRevision);
    const to = await this.valueOf(diff.to, name, row.to, diff.toRevision);
    const yaml = (await import("../registry/object-text.ts")).comparableYaml(from, to);
    return { from: sideValue(from), to: sideValue(to), ...(yaml !== undefined && { yaml }) };
  }

  async close(): Promise<void> {
    this.closing.abort();
    this.look(false);
    await this.searching;
    await this.checking;
  }

  private search(): Promise<void> {
    this.searching ??= this.searchOnce().finally(() => (this.searching = undefined));
    return this.searching;
  }

  private async searchOnce(): Promise<void> {
    const found: Known[] = [];
    for (const host of this.options.hosts()) {
      // parsed from the unit's files, so look it up once per host rather than per snapshot
      const directory = host.member.runs ? host.findDataDirectory() : undefined;
      for (const file of await this.finder.find(host.files.root)) {
        const ofMember =
          file.kind === "database" &&
          directory !== undefined &&
          isBelow(directory, file.real) &&
          !file.real.endsWith(".snap.db");
        const before = this.known.find(
          (one) => one.file.real === file.real && one.file.bytes === file.bytes && one.file.at === file.at,
        );
        // reuse the object, because a read in progress stores its result there
        if (before !== undefined) before.ofMember = ofMember;
        found.push(before ?? { host, file, path: shownPath(host, file.real), ofMember, reading: undefined });
      }
    }
    if (this.closing.signal.aborted) return;
    this.known = found;
    this.searched = true;
    this.report();
    this.checking ??= this.checkAll().finally(() => (this.checking = undefined));
  }

  /** One at a time, so that gigabyte files do not starve the lab. */
  private async checkAll(): Promise<void> {
    for (;;) {
      const next = this.known.find((one) => one.reading === undefined && one.file.kind !== "database");
      if (next === undefined || this.closing.signal.aborted) return;
      next.reading = "checking";
      this.report();
      await this.check(next);
      this.report();
    }
  }

  private async check(known: Known): Promise<void> {
    const { file, path } = known;
    const read = file.kind === "raft" ? readRaftSnapshot : file.kind === "database" ? readDatabase : readSnapshot;
    try {
      known.reading = await read(file.real, path);
    } catch (error) {
      if (error instanceof UnstableReadError) {
        known.reading = undefined;
        throw new CommandError("failed", error.message, { cause: error });
      }
      known.reading = { digest: "unread", report: null, damage: damageOf(error, path, file.real) };
    }
  }

  private views(): readonly SnapshotView[] {
    return this.known.map(viewOf).sort((a, b) => b.at - a.at);
  }

  private report(): void {
    const views = this.views();
    const now = JSON.stringify(views);
    if (now === this.reported) return;
    this.reported = now;
    this.options.onChange(views, this.searched);
  }

  private async keysOf(side: SnapshotSide): Promise<KeyState> {
    try {
      if (side.host === "") return await liveKeys(this.options.client());
      return await fileKeys(this.real(side));
    } catch (error) {
      if (error instanceof TooManyKeys) throw new CommandError("failed", error.message, { cause: error });
      if (side.host === "") throw unanswered(error);
      throw new CommandError("failed", damageOf(error, side.path, this.real(side)).text, { cause: error });
    }
  }

  private async valueOf(
    side: SnapshotSide,
    key: string,
    at: KeyAt | undefined,
    revision: number,
  ): Promise<Buffer | undefined> {
    if (at === undefined) return undefined;
    if (side.host !== "") return fileValue(this.real(side), at);
    const name = Buffer.from(key, "latin1");
    try {
      const response = await this.options.client().range({ key: name, revision }, { timeoutMs: CALL_MS });
      return response.kvs[0]?.value;
    } catch (error) {
      throw unanswered(error);
    }
  }

  private kept(id: string): KeptDiff {
    const kept = this.diffs.get(id);
    if (kept === undefined) throw new CommandError("failed", "this comparison has expired: compare again");
    return kept;
  }

  private machine(name: string): SimulatedHost {
    const host = this.options.hosts().find((one) => one.name === name);
    if (host === undefined) throw new CommandError("unknown-host", `unknown host ${name}`);
    return host;
  }

  private real({ host, path }: SnapshotSide): string {
    return this.machine(host).files.real(path);
  }

  private find({ host, path }: SnapshotSide): Known {
    const real = this.real({ host, path });
    const known = this.known.find((one) => one.file.real === real);
    if (known === undefined) throw new CommandError("failed", `no snapshot found at ${path} on ${host}`);
    return known;
  }
}

function viewOf({ host, file, path, ofMember, reading }: Known): SnapshotView {
  const { kind, bytes, at } = file;
  const read = typeof reading === "object" ? reading : undefined;
  const live = ofMember && host.member.runs;
  const state =
    reading === "checking"
      ? "checking"
      : read === undefined
        ? live
          ? "live"
          : "waiting"
        : read.damage === null
          ? "sound"
          : "damaged";
  return {
    host: host.name,
    path,
    kind,
    bytes,
    at,
    state,
    digest: read?.digest ?? "unread",
    report: read?.report ?? null,
    damage: read?.damage ?? null,
  };
}

function sideValue(value: Buffer | undefined): SideValue {
  return value?.subarray(0, VALUE_BYTES_MAX).toString("base64") ?? null;
}

function shownPath(host: SimulatedHost, real: string): string {
  return host.files.shown(real);
}

function isBelow(directory: string, path: string): boolean {
  const way = relative(directory, path);
  return way !== "" && !way.startsWith(`..${sep}`) && way !== ".." && basename(path) !== "";
}

/** etcdctl writes JSON log lines, followed by a plain-text error. */
function lastWords(stderr: string): string {
  const lines = stderr.trim().split("\n");
  return (
    (lines.findLast((line) => !line.startsWith("{")) ?? lines.at(-1) ?? "").replace(/^Error: /, "") ||
    "etcdctl failed without an error message"
  );
}

function unanswered(error: unknown): CommandError {
  const message = error instanceof Error ? error.message : String(error);
  return new CommandError(error instanceof StatusError ? "failed" : "unavailable", `no member responded: ${message}`, {
    cause: error,
  });
}
