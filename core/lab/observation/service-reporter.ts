/** Reports the status of control-plane components to the UI and the timeline, batching simultaneous changes. */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { ServiceView } from "../../contract/members/state.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import type { Observation } from "./observation.ts";
import { ComponentEvents, STEADY_MS } from "./component-events.ts";

export class ServiceReporter {
  private readonly notes = new ComponentEvents();
  /** by host: the secondary addresses that were last reported */
  private readonly addresses = new Map<string, readonly string[]>();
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

  private noteAddresses({ name: host, network }: SimulatedHost): void {
    const [before, now] = [this.addresses.get(host) ?? [], network.addresses.map(({ address }) => address)];
    this.addresses.set(host, now);
    for (const address of before.filter((old) => !now.includes(old)))
      this.seen.note({ host, kind: "service", text: `the address ${address} was removed`, tone: "warn" });
    for (const address of now.filter((own) => !before.includes(own)))
      this.seen.note({ host, kind: "service", text: `the address ${address} was added`, tone: "good" });
  }

  private report(): void {
    this.soon = undefined;
    const services = this.hosts
      .flatMap((host) => host.parts.views())
      .map((one): ServiceView =>
        one.name === "kube-apiserver" && this.hasStaleCaches(one.host) ? { ...one, staleCaches: true } : one,
      );
    for (const note of this.notes.of(services, this.clock.monotonic())) this.seen.note(note);
    for (const host of this.hosts) this.noteAddresses(host);
    this.steady?.cancel();
    if (this.notes.waits) this.steady = this.clock.after(STEADY_MS, () => this.reportSoon());
    this.seen.feed.setServices(services);
  }
}
