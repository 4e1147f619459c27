/**
 * Generates request IDs (etcd pkg/idutil): 2 bytes of the member ID, 5 bytes of wall-clock milliseconds, and a 1-byte
 * counter that overflows into the milliseconds. IDs are unique across members and, because time advances, across
 * restarts.
 */
import type { Clock } from "../../../base/platform/clock.ts";

const SEQUENCE_BITS = 48;

/** The incrementing part of an ID: everything but the member prefix. */
export function sequenceOf(id: bigint): number {
  return Number(BigInt.asUintN(SEQUENCE_BITS, id));
}

export class RequestIds {
  private readonly prefix: bigint;
  private suffix: bigint;

  constructor(memberId: bigint, clock: Clock) {
    this.prefix = (memberId & 0xffffn) << 48n;
    this.suffix = (BigInt(Math.floor(clock.now())) & 0xff_ffff_ffffn) << 8n;
  }

  next(): bigint {
    this.suffix += 1n;
    return this.prefix | (this.suffix & 0xffff_ffff_ffffn);
  }
}
