/** Step mode for controllers: merges the components' held events into one queue, and passes on the deliveries. */
import type { Clock } from "../../base/platform/clock.ts";
import {
  type ComponentOrder,
  REPORTING_COMPONENTS,
  type ReportingComponent,
} from "../../base/probe/component-channel.ts";
import type { HeldEventFact, StepFact } from "../../base/probe/step-facts.ts";
import { CommandError } from "../../contract/backend.ts";
import type { ControllerStepView, DeliveredEvent, HeldWatchEvent } from "../../contract/control-plane/state.ts";
import { hasChange } from "../../contract/control-plane/step-changes.ts";
import type { DeliveryGoal, DeliveryWatcher } from "../../userland/fault-control.ts";

const DELIVERED_MAX = 30;
/** How long the event of a write that has just been answered may take to arrive. */
const ARRIVAL_MS = 2000;
/** Shorter than the time that a window waits for a reply, so that the window can show the reason. */
const REACTION_MS = 25_000;
/** A Job that fails again and again never runs out of events. */
const IN_A_ROW_MAX = 500;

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

  /** Delivers an event, and waits for the reaction. @throws CommandError if the receiver does not react */
  async deliverAndWait(
    id: string,
    { signal, delivered: report }: DeliveryWatcher = {},
  ): Promise<DeliveredEvent | undefined> {
    const isAborted = (): boolean => signal?.aborted === true;
    if (isAborted()) return undefined;
    this.deliver(id);
    const outcome = await this.when(
      ({ held, delivered }): { delivery?: DeliveredEvent } | undefined => {
        const delivery = delivered.find(({ event }) => event.id === id);
        if (delivery !== undefined) return delivery.done ? { delivery } : undefined;
        return held.some((event) => event.id === id) ? undefined : {};
      },
      REACTION_MS,
      signal,
    );
    if (outcome !== undefined) report?.(id, outcome.delivery);
    else if (!isAborted())
      throw new CommandError(
        "failed",
        `the receiver of event ${id} has not reacted: it may be paused, or its writes may hang`,
      );
    return outcome?.delivery;
  }

  /** Delivers the oldest events, one at a time. @returns whether it ran out of events @throws CommandError */
  async deliverOldest(goal: DeliveryGoal, watcher: DeliveryWatcher = {}): Promise<boolean> {
    for (let count = 0; count < IN_A_ROW_MAX; count++) {
      const event = await this.when(({ held }) => held[0], ARRIVAL_MS, watcher.signal);
      if (watcher.signal?.aborted === true) break;
      if (event === undefined) return true;
      const delivery = await this.deliverAndWait(event.id, watcher);
      if (goal === "next" || (goal === "change" && delivery?.reconciliations.some(hasChange) === true)) break;
    }
    return false;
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
  private when<T>(
    find: (view: ControllerStepView) => T | undefined,
    timeoutMs: number,
    signal: AbortSignal | undefined,
  ): Promise<T | undefined> {
    return new Promise((resolve) => {
      const end = (): void => {
        timer.cancel();
        this.listeners.delete(check);
        signal?.removeEventListener("abort", end);
        resolve(find(this.current));
      };
      const check = (): void => {
        if (signal?.aborted === true || !this.current.stepping || find(this.current) !== undefined) end();
      };
      const timer = this.options.clock.after(timeoutMs, end);
      this.listeners.add(check);
      signal?.addEventListener("abort", end);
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
