/** One timer of a host: waits until it elapses, then starts its unit (systemd.timer(5)). */
import type { Timer } from "../../base/platform/clock.ts";
import { statAt, unlessUnwritable } from "../../base/platform/node/path-conflicts.ts";
import { nextTime } from "../../base/schedule/calendar.ts";
import { type UnitActivity, UnitError, type UnitStatus } from "../../userland/world.ts";
import { checkLoaded, type HostUnit, loadFiles, type UnitContext } from "./host-unit.ts";
import { ServiceUnit } from "./service-unit.ts";
import { parseTimer, type TimerFile } from "./timer-file.ts";
import type { UnitSource } from "../../base/systemd/unit-search.ts";
import { mkdirSync, utimesSync, writeFileSync } from "../../base/platform/confinement/fs.ts";

const STAMPS = "/var/lib/systemd/timers";
/** Platform timers are limited to 2^31 ms and wall clocks can jump, so check again after this long. */
const RECHECK_MS = 3_600_000;

export class TimerUnit implements HostUnit {
  activity: UnitActivity = "inactive";
  source!: UnitSource;
  readonly needs: readonly string[] = [];
  private file!: TimerFile;
  private flaw: UnitStatus["flaw"];
  private since: number;
  private startedAt = 0;
  private next: number | undefined;
  private last: number | undefined;
  /** One-time triggers that have already elapsed. */
  private readonly spent = new Set<string>();
  private timer: Timer | undefined;

  constructor(
    readonly name: string,
    source: UnitSource,
    private readonly place: UnitContext,
  ) {
    this.since = place.clock.now();
    this.load(source);
  }

  get description(): string {
    return this.file.description === "" ? this.name : this.file.description;
  }
  get wantedBy(): readonly string[] {
    return this.file.wantedBy;
  }
  get busy(): boolean {
    return this.activity === "active";
  }
  /** Its next trigger time is known. */
  get waits(): boolean {
    return this.next !== undefined;
  }
  /** The unit that it starts. */
  get triggers(): string {
    return this.file.unit;
  }

  load(source: UnitSource): void {
    this.source = source;
    ({ file: this.file, flaw: this.flaw } = loadFiles(this.name, source, this.place, (...texts) =>
      parseTimer(this.name, ...texts),
    ));
    if (this.activity === "active") this.plan();
  }

  check(): void {
    checkLoaded(this.name, this.source, this.flaw);
  }

  status(): ReturnType<HostUnit["status"]> {
    const runs = this.place.unit(this.file.unit)?.busy === true;
    return {
      name: this.name,
      description: this.description,
      file: this.source.file,
      dropIns: this.source.dropIns.map(({ file }) => file),
      activity: this.activity,
      substate:
        this.activity !== "active"
          ? this.activity === "failed"
            ? "failed"
            : "dead"
          : runs
            ? "running"
            : this.waits
              ? "waiting"
              : "elapsed",
      since: this.since,
      pid: null,
      command: "",
      statusText: "",
      result: "",
      ...(this.flaw !== undefined && { flaw: this.flaw }),
      timer: {
        triggers: this.file.unit,
        next: this.activity === "active" ? (this.next ?? null) : null,
        last: this.last ?? null,
      },
    } satisfies Partial<UnitStatus>;
  }

  start(): Promise<void> {
    return new Promise((resolve) => {
      this.begin();
      resolve();
    });
  }

  /** @throws UnitError */
  private begin(): void {
    this.check();
    if (this.activity === "active") return;
    const { file } = this;
    if (this.place.unit(file.unit) === undefined) {
      this.place.journal.add(this.name, 1, `${this.name}: Refusing to start, unit ${file.unit} to trigger not loaded.`);
      throw new UnitError(
        1,
        `Unit ${file.unit} to trigger not loaded.\nSee system logs and 'systemctl status ${this.name}' for details.`,
      );
    }
    this.startedAt = this.place.clock.now();
    this.spent.clear();
    this.last ??= this.stamp();
    // A timer that has never run has missed nothing, so count from now.
    if (file.persistent && this.last === undefined) this.markStamp(this.startedAt);
    this.place.journal.add(this.name, 1, `Started ${this.name} - ${this.description}.`);
    this.turn("active");
    this.plan();
  }

  stop(): Promise<void> {
    this.timer?.cancel();
    this.timer = undefined;
    this.next = undefined;
    if (this.activity === "active") {
      this.place.journal.add(this.name, 1, `${this.name}: Deactivated successfully.`);
      this.place.journal.add(this.name, 1, `Stopped ${this.name} - ${this.description}.`);
    }
    this.turn("inactive");
    return Promise.resolve();
  }

  kill(): boolean {
    return false;
  }

  resetFailed(): void {
    if (this.activity === "failed") this.turn("inactive");
  }

  /**
   * Called when the host shuts down. The timer becomes inactive, so that a later exit of its unit does not rearm it,
   * but a boot does.
   */
  close(): Promise<void> {
    this.timer?.cancel();
    this.timer = undefined;
    this.next = undefined;
    if (this.activity === "active") this.turn("inactive");
    return Promise.resolve();
  }

  /** Called when its unit starts or exits. */
  unitTurned(): void {
    if (this.activity === "active") this.plan();
  }

  private plan(): void {
    this.timer?.cancel();
    this.timer = undefined;
    const now = this.place.clock.now();
    const [next, key] = this.nextMoment(now);
    this.next = next;
    if (next === undefined) return;
    const wait = Math.min(Math.max(0, next - now), RECHECK_MS);
    this.timer = this.place.clock.after(wait, () => {
      this.timer = undefined;
      if (this.place.clock.now() < next) this.plan();
      else this.fire(key);
    });
  }

  /** The next trigger time and, for a one-time trigger, its key. */
  private nextMoment(now: number): [at: number | undefined, key: string] {
    const { file } = this;
    const found: [number, string][] = [];
    for (const event of file.calendar) {
      const base = file.persistent
        ? (this.last ?? this.stamp() ?? this.startedAt)
        : Math.max(this.last ?? 0, this.startedAt);
      // Without Persistent=, missed events are skipped.
      const at = nextTime(event, file.persistent ? base : Math.max(base, now - 1000));
      if (at !== undefined) found.push([at, ""]);
    }
    const once = (spans: readonly number[], base: number, kind: string): void => {
      for (const span of spans)
        if (!this.spent.has(`${kind}${span}`) && Number.isFinite(span)) found.push([base + span, `${kind}${span}`]);
    };
    once(file.sinceActive, this.startedAt, "active");
    once(file.sinceBoot, this.place.bootedAt, "boot");
    const unit = this.place.unit(file.unit);
    // While the unit runs, the next time is unknown. It is computed again when the unit exits.
    if (unit instanceof ServiceUnit && (unit.activity === "inactive" || unit.activity === "failed")) {
      if (unit.leftInactiveAt !== undefined)
        for (const span of file.sinceUnitActive) found.push([unit.leftInactiveAt + span, ""]);
      if (unit.cameInactiveAt !== undefined)
        for (const span of file.sinceUnitInactive) found.push([unit.cameInactiveAt + span, ""]);
    }
    return found.reduce<[number | undefined, string]>(
      (best, one) => (best[0] === undefined || one[0] < best[0] ? one : best),
      [undefined, ""],
    );
  }

  private fire(key: string): void {
    if (key !== "") this.spent.add(key);
    this.last = this.place.clock.now();
    if (this.file.persistent) this.markStamp(this.last);
    // A failing unit reports that in its own status and in the journal.
    this.place
      .unit(this.file.unit)
      ?.start()
      .catch(() => undefined);
    this.plan();
  }

  private stamp(): number | undefined {
    if (!this.file.persistent) return undefined;
    return statAt(this.place.tree, `${STAMPS}/stamp-${this.name}`)?.mtimeMs;
  }

  private markStamp(at: number): void {
    unlessUnwritable(() => {
      mkdirSync(this.place.tree.real(STAMPS), { recursive: true });
      const path = this.place.tree.real(`${STAMPS}/stamp-${this.name}`);
      writeFileSync(path, "");
      utimesSync(path, at / 1000, at / 1000);
    });
  }

  private turn(activity: UnitActivity): void {
    const previous = this.activity;
    if (previous !== activity) this.since = this.place.clock.now();
    this.activity = activity;
    this.place.turned(this, previous);
  }
}
