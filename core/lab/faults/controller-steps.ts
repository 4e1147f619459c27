/** Step mode for controllers: merges the components' held events into one queue, and passes on the deliveries. */
import type { Clock } from "../../base/platform/clock.ts";
import {
  type ComponentOrder,
  REPORTING_COMPONENTS,
  type ReportingComponent,
} from "../../base/probe/component-channel.ts";
import type { HeldEventFact, StepFact } from "../../base/probe/step-facts.ts";
import type { ControllerStepView, DeliveredEvent, HeldWatchEvent } from "../../contract/control-plane.ts";

const DELIVERED_MAX = 30;

export interface ControllerStepsOptions {
  readonly clock: Clock;
  /** @param host undefined for all hosts */
  readonly send: (order: ComponentOrder, host?: string) => void;
  readonly onChange: (view: ControllerStepView) => void;
}

const rankOf = ({ to }: HeldWatchEvent): number => REPORTING_COMPONENTS.indexOf(to.name as ReportingComponent);

export class ControllerSteps {
  private current: ControllerStepView = { stepping: false, held: [], delivered: [] };
  /** by the ID of an event: its key in its component */
  private keys = new Map<string, string>();
  private nextId = 1;
  private readonly listeners = new Set<() => void>();

  constructor(private readonly options: ControllerStepsOptions) {}

  view(): ControllerStepView {
    return this.current;
  }

  set(on: boolean): void {
    this.nextId = 1;
    this.change({ stepping: on, held: [], delivered: [] });
    this.options.send({ type: "step", on });
  }

  /** An event that is no longer held is skipped. */
  deliver(id: string): void {
    const { to } = this.current.held.find((event) => event.id === id) ?? {};
    if (to !== undefined)
      this.options.send({ type: "deliver", to: to.name as ReportingComponent, key: this.keys.get(id)! }, to.host);
  }

  accept(host: string, name: ReportingComponent, { held, deliveries, exited }: StepFact): void {
    if (!this.current.stepping) return;
    const isOwn = ({ to }: HeldWatchEvent): boolean => to.host === host && to.name === name;
    const known = [...this.current.held, ...this.current.delivered.map(({ event }) => event)].filter(isOwn);
    const viewOf = ({ key, ...event }: HeldEventFact): HeldWatchEvent => {
      const id = known.find((one) => this.keys.get(one.id) === key && one.at === event.at)?.id ?? String(this.nextId++);
      this.keys.set(id, key);
      return { id, to: { host, name }, ...event };
    };
    const delivered = new Map<string, DeliveredEvent>(
      this.current.delivered.map((one) => [
        one.event.id,
        exited === true && isOwn(one.event) ? { ...one, done: true } : one,
      ]),
    );
    for (const delivery of deliveries) {
      const event = viewOf(delivery.event);
      delivered.set(event.id, { ...delivery, event });
    }
    this.change({
      stepping: true,
      held: [...this.current.held.filter((event) => !isOwn(event)), ...held.map(viewOf)].sort(
        (a, b) => a.revision - b.revision || rankOf(a) - rankOf(b),
      ),
      delivered: [...delivered.values()].slice(-DELIVERED_MAX),
    });
  }

  /** The component was embedded in an API server that has exited, and so cannot say so itself. */
  lost(host: string, name: ReportingComponent): void {
    this.accept(host, name, { kind: "step", held: [], deliveries: [], exited: true });
  }

  /** Resolves with the first result of `find`; with undefined when the time is up, or the signal aborts. */
  when<T>(
    find: (view: ControllerStepView) => T | undefined,
    timeoutMs: number,
    signal: AbortSignal,
  ): Promise<T | undefined> {
    return new Promise((resolve) => {
      const end = (): void => {
        timer.cancel();
        this.listeners.delete(check);
        signal.removeEventListener("abort", end);
        resolve(find(this.current));
      };
      const check = (): void => {
        if (signal.aborted || !this.current.stepping || find(this.current) !== undefined) end();
      };
      const timer = this.options.clock.after(timeoutMs, end);
      this.listeners.add(check);
      signal.addEventListener("abort", end);
      check();
    });
  }

  private change(view: ControllerStepView): void {
    this.current = view;
    const ids = [...view.held, ...view.delivered.map(({ event }) => event)].map(({ id }) => id);
    this.keys = new Map(ids.map((id) => [id, this.keys.get(id)!]));
    this.options.onChange(view);
    for (const listener of [...this.listeners]) listener();
  }
}
