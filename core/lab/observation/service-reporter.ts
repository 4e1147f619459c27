/** Reports the status of control-plane components to the UI and the timeline, batching simultaneous changes. */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { ServiceView } from "../../contract/members/state.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import type { Observation } from "./observation.ts";
import { ComponentEvents, STEADY_MS } from "./component-events.ts";

export class ServiceReporter {
  private readonly notes = new ComponentEvents();
  private soon: Timer | undefined;
  private steady: Timer | undefined;
  private ended = false;

  constructor(
    private readonly hosts: readonly SimulatedHost[],
    private readonly seen: Observation,
    private readonly clock: Clock,
    private readonly hasStaleCaches: (host: string) => boolean,
  ) {}

  reportSoon(): void {
    if (!this.ended) this.soon ??= this.clock.after(0, () => this.report());
  }

  /** Stops reporting, so that components that stop with the lab cause no events. */
  end(): void {
    this.ended = true;
    this.soon?.cancel();
    this.steady?.cancel();
  }

  private report(): void {
    this.soon = undefined;
    const services = this.hosts
      .flatMap((host) => host.parts.views())
      .map((one): ServiceView =>
        one.name === "kube-apiserver" && this.hasStaleCaches(one.host) ? { ...one, staleCaches: true } : one,
      );
    for (const note of this.notes.of(services, this.clock.monotonic())) this.seen.note(note);
    this.steady?.cancel();
    if (this.notes.waits) this.steady = this.clock.after(STEADY_MS, () => this.reportSoon());
    this.seen.feed.setServices(services);
  }
}
