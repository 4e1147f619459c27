/** Records when things happened during a drill, for checks of their order. A journal keeps only its latest lines. */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { ActiveFault } from "../../contract/faults/state.ts";
import type { Lab } from "../../lab/index.ts";
import type { MemberEvent } from "../checks/cluster-inspector.ts";

const INTERVAL_MS = 50;

export const fieldOf = (line: string, name: string): string => new RegExp(`"${name}":"([^"]*)"`).exec(line)?.[1] ?? "";

function eventsIn(line: string): Pick<MemberEvent, "kind" | "subject">[] {
  const message = fieldOf(line, "msg");
  if (message === "starting etcd server") return [{ kind: "started", subject: fieldOf(line, "local-server-version") }];
  if (message.includes(" became leader at term ")) return [{ kind: "elected", subject: "" }];
  if (message === "starting defragment") return [{ kind: "defrag-started", subject: "" }];
  if (message === "finished defragment") return [{ kind: "defrag-finished", subject: "" }];
  const learners = /switched to configuration .* learners=\(([\da-f ]+)\)/.exec(message)?.[1]?.split(" ") ?? [];
  return learners.map((id) => ({ kind: "learner", subject: id }));
}

export class EventHistory {
  readonly events: MemberEvent[] = [];
  healedAt: number | undefined;
  wasFaultChanged = false;
  private unsubscribes: (() => void)[] = [];
  private timer: Timer | undefined;

  constructor(
    private readonly lab: Lab,
    private readonly clock: Clock,
  ) {}

  /** Call this at the start of the attempt. */
  start(): void {
    this.unsubscribes = this.lab.hosts.map(({ name, memberLog }) =>
      memberLog.follow(({ text }) => this.record(name, text)),
    );
    const faults = this.lab.faults.active();
    if (faults.length > 0) this.watchFaults(faults);
  }

  stop(): void {
    this.timer?.cancel();
    for (const unsubscribe of this.unsubscribes) unsubscribe();
  }

  private watchFaults(initial: readonly ActiveFault[]): void {
    const amounts = new Map(this.lab.faults.active().map(({ id, amount }) => [id, amount]));
    this.wasFaultChanged ||= initial.some(({ id, amount }) => amounts.get(id) !== amount);
    if (initial.some(({ id }) => amounts.has(id)))
      this.timer = this.clock.after(INTERVAL_MS, () => this.watchFaults(initial));
    else this.healedAt = this.clock.now();
  }

  private record(host: string, line: string): void {
    for (const event of eventsIn(line))
      this.events.push({
        ...event,
        host,
        // the member's own timestamp, because the lines of two members can arrive in either order
        at: Date.parse(fieldOf(line, "ts")),
        running: this.lab.hosts.filter(({ member }) => member.runs).map(({ name }) => name),
      });
  }
}
