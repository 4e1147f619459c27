/**
 * How the lab reaches into a host's control-plane components: their channels, their sockets, partitions and isolation.
 * It outlasts their processes, as a firewall rule does.
 */
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import { CutLinks } from "../../base/platform/cut-links.ts";
import type { ApiserverOrder } from "../../base/probe/apiserver-channel.ts";
import { type ComponentChannels, componentChannels } from "../../base/probe/component-channel.ts";
import { COMPONENT_NAMES, type ComponentName } from "../../contract/control-plane/components.ts";
import type { HostApiservers } from "../apiserver/host-apiservers.ts";
import type { SimulatedHostOptions } from "../host-setup.ts";
import { SocketOwners } from "./socket-owners.ts";

export class ComponentLinks {
  readonly channels: ComponentChannels;
  readonly sockets: SocketOwners;
  /** the host's address book, which applies its partitions */
  readonly book: HostAddressBook;
  /** the addresses of the hosts that are cut off from this host */
  unreachable: readonly string[] = [];
  private readonly hostCuts: CutLinks;
  private readonly cuts: ReadonlyMap<ComponentName, CutLinks>;

  constructor(
    book: HostAddressBook,
    private readonly apiservers: HostApiservers,
    options: Pick<SimulatedHostOptions, "clock" | "onComponentFact" | "onUnanswered">,
  ) {
    this.hostCuts = new CutLinks(book);
    this.book = { ...book, dialled: this.hostCuts.dialled };
    this.channels = componentChannels(options.onComponentFact);
    this.sockets = new SocketOwners(options.clock, (request) =>
      options.onUnanswered({ ...request, to: book.router?.locate(request.to) ?? request.to }),
    );
    this.cuts = new Map(COMPONENT_NAMES.map((name) => [name, new CutLinks(book)]));
  }

  /** The address book of a component that runs in the lab process. */
  bookOf(component: ComponentName): HostAddressBook {
    return {
      ...this.book,
      observer: this.sockets.observerFor(component),
      dialled: (connection, address) => {
        this.book.dialled?.(connection, address);
        this.cuts.get(component)!.dialled(connection, address);
      },
    };
  }

  /** @param addresses all hosts that this host cannot reach from now on */
  cutFrom(addresses: readonly string[]): void {
    this.unreachable = addresses;
    this.hostCuts.set(addresses);
    this.apiservers.send({ type: "cut", addresses });
  }

  isolate(component: ComponentName, on: boolean): void {
    if (component === "kube-apiserver") this.apiservers.send({ type: "isolate", on });
    else this.cuts.get(component)!.isolate(on);
  }

  isIsolated(component: ComponentName): boolean {
    return this.cuts.get(component)!.isIsolated;
  }

  /** Sends an order to the components that it concerns, wherever they run. */
  send(order: ApiserverOrder): void {
    if (order.type === "step" || order.type === "deliver")
      for (const one of Object.values(this.channels)) one.send(order);
    this.apiservers.send(order);
  }
}
