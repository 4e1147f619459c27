/** The measurements that both pictures share for their zones, in pixels. A zone is a column with its label on top. */
import { LANES_MAX, type ZoneLatency } from "../../derive/zones.ts";

export interface ZoneFrame {
  /** "" for the hosts that are in no zone */
  readonly zone: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export const LABEL_HEIGHT = 28;
export const LANE_HEIGHT = 17;

/** The room that the latencies need below the zones, with a row that counts those which are not drawn. */
export const lanesHeight = (latencies: readonly ZoneLatency[]): number =>
  LANE_HEIGHT * Math.min(LANES_MAX + 1, Math.max(0, ...latencies.map(({ lane }) => lane + 1)));
