/** Allocates Service cluster IPs from --service-cluster-ip-range (kubernetes pkg/registry/core/service). IPv4 only. */
import { freeOffset, staticBandSize } from "./bands.ts";

export class ClusterIps {
  private readonly base: number;
  private readonly size: number;

  /** @param range such as "10.96.0.0/12" @throws Error if the range is invalid */
  constructor(readonly range: string) {
    const found = /^(\d+)\.(\d+)\.(\d+)\.(\d+)\/(\d+)$/.exec(range);
    const bytes = found?.slice(1, 5).map(Number) ?? [];
    const bits = Number(found?.[5] ?? -1);
    if (found === null || bytes.some((byte) => byte > 255) || bits < 8 || bits > 30)
      throw new Error(`invalid CIDR address: ${range}`);
    this.size = 2 ** (32 - bits);
    const address = bytes.reduce((sum, byte) => sum * 256 + byte, 0);
    this.base = address - (address % this.size);
  }

  /** The first address belongs to the service "kubernetes". */
  get first(): string {
    return this.text(1);
  }

  has(address: string): boolean {
    const bytes = address.split(".").map(Number);
    if (bytes.length !== 4 || bytes.some((byte) => !(byte >= 0 && byte <= 255))) return false;
    const offset = bytes.reduce((sum, byte) => sum * 256 + byte, 0) - this.base;
    return offset > 0 && offset < this.size - 1;
  }

  /** @param draw a random number from 0 up to 1 @returns undefined if all are taken */
  free(taken: ReadonlySet<string>, draw: () => number): string | undefined {
    // the network and broadcast addresses cannot be allocated
    const place = freeOffset(
      this.size - 2,
      staticBandSize(this.size, 16, 256),
      (at) => at > 0 && !taken.has(this.text(at + 1)),
      draw,
    );
    return place === undefined ? undefined : this.text(place + 1);
  }

  private text(offset: number): string {
    const value = this.base + offset;
    return [24, 16, 8, 0].map((shift) => Math.floor(value / 2 ** shift) % 256).join(".");
  }
}
