/** Allocates Service node ports from --service-node-port-range (kubernetes pkg/registry/core/service/portallocator). */
import { freeOffset, staticBandSize } from "./bands.ts";

export const DEFAULT_NODE_PORTS = "30000-32767";

export class NodePorts {
  private readonly first: number;
  private readonly count: number;

  /**
   * @param range "30000-32767", "30000+2767" or one port; the default range if empty @throws Error if the range is
   * invalid
   */
  constructor(range = DEFAULT_NODE_PORTS) {
    const [, first, sign, other] = /^(\d+)(?:([-+])(\d+))?$/.exec(range.trim() || DEFAULT_NODE_PORTS) ?? [];
    if (first === undefined) throw new Error(`unable to parse port range: ${range}`);
    this.first = Number(first);
    const last = sign === "-" ? Number(other) : this.first + Number(other ?? 0);
    if (last > 65535) throw new Error(`the port range cannot be greater than 65535: ${range}`);
    if (last < this.first) throw new Error(`end port cannot be less than start port: ${range}`);
    this.count = last - this.first + 1;
  }

  get range(): string {
    return `${this.first}-${this.first + this.count - 1}`;
  }

  has(port: number): boolean {
    return port >= this.first && port < this.first + this.count;
  }

  /** @param draw a random number from 0 up to 1 @returns undefined if all are taken */
  free(taken: ReadonlySet<number>, draw: () => number): number | undefined {
    const { first, count } = this;
    const place = freeOffset(
      count,
      staticBandSize(count, 32, 128),
      (at) => first + at !== 0 && !taken.has(first + at),
      draw,
    );
    return place === undefined ? undefined : first + place;
  }
}
