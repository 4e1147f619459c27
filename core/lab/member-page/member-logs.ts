/**
 * Members' logs for the UI: the newest lines on request, and new lines while a window is subscribed. Bounded; omitted
 * lines are counted.
 */
import type { JournalLine } from "../../userland/world.ts";
import { LOG_LINES_MAX, type LogLineView } from "../../contract/members/page.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { logLine } from "../../hosts/log-lines.ts";

const UNIT = "etcd.service";
const REPORT_MS = 150;
/** Maximum new lines in one change. The rest are counted as missed. */
const NEW_LINES_MAX = 400;

interface Following {
  readonly stop: () => void;
  pending: LogLineView[];
  missed: number;
  timer: NodeJS.Timeout | undefined;
}

export class MemberLogs {
  private readonly following = new Map<string, Following>();
  /** assigns IDs by object identity, so that a line has the same ID in a reply and in a change */
  private readonly ids = new WeakMap<JournalLine, number>();
  private nextId = 1;

  constructor(private readonly onLines: (host: string, lines: readonly LogLineView[], missed: number) => void) {}

  async newest(host: SimulatedHost, limit: number): Promise<{ lines: readonly LogLineView[]; more: boolean }> {
    const lines = await host.memberLog.read(UNIT);
    const wanted = Math.min(limit, LOG_LINES_MAX);
    return { lines: lines.slice(-wanted).map((line) => logLine(this.idOf(line), line)), more: lines.length > wanted };
  }

  follow(host: SimulatedHost, on: boolean): void {
    const before = this.following.get(host.name);
    if (on === (before !== undefined)) return;
    if (before !== undefined) {
      this.following.delete(host.name);
      before.stop();
      clearTimeout(before.timer);
      return;
    }
    const following: Following = {
      stop: host.memberLog.follow((line) => this.take(host.name, following, line)),
      pending: [],
      missed: 0,
      timer: undefined,
    };
    this.following.set(host.name, following);
  }

  close(): void {
    for (const one of this.following.values()) {
      one.stop();
      clearTimeout(one.timer);
    }
    this.following.clear();
  }

  private take(host: string, following: Following, line: JournalLine): void {
    if (line.unit !== UNIT) return;
    if (following.pending.length < NEW_LINES_MAX) following.pending.push(logLine(this.idOf(line), line));
    else following.missed++;
    following.timer ??= setTimeout(() => {
      following.timer = undefined;
      this.onLines(host, following.pending, following.missed);
      following.pending = [];
      following.missed = 0;
    }, REPORT_MS);
  }

  private idOf(line: JournalLine): number {
    let id = this.ids.get(line);
    if (id === undefined) this.ids.set(line, (id = this.nextId++));
    return id;
  }
}
