/** Places the pods of a node or of the tray. If they do not fit, pods of a workload, or of a state, share a chip. Pure. */
import type { Rectangle } from "./layout.ts";
import { type DrawnPod, groupBy } from "./pods.ts";

export interface Chip extends Rectangle {
  /** A single pod keeps its key, so that a binding moves its chip. */
  readonly key: string;
  readonly pods: readonly DrawnPod[];
  /** group: pods of one workload and state. state: pods of several workloads. rest: pods in several states. */
  readonly kind: "pod" | "group" | "state" | "rest";
}

export const CHIP = { width: 92, height: 17, gap: 2 } as const;

const groupKey = ({ state, prefix, group }: DrawnPod): string => `${state} ${prefix}${group}`;
/** What is wrong must not disappear among the rest, and what is over must not hide what runs. */
const rankOf = ([pod]: readonly DrawnPod[]): number => ["running", "completed"].indexOf(pod!.state);

/** In as much detail as fits. */
function grouped(pods: readonly DrawnPod[], room: number): DrawnPod[][] {
  if (pods.length <= room) return pods.map((pod) => [pod]);
  const byWorkload = groupBy(pods, groupKey);
  if (byWorkload.length <= room) return byWorkload;
  const byState = groupBy(pods, ({ state }) => state).sort((a, b) => rankOf(a) - rankOf(b));
  if (byState.length > room) return [...byState.slice(0, room - 1), byState.slice(room - 1).flat()];
  let spare = room - byState.length;
  return byState.flatMap((own) => {
    const groups = groupBy(own, groupKey);
    const named = Math.min(spare, groups.length - 1);
    spare -= named;
    return [...groups.slice(0, named), groups.slice(named).flat()];
  });
}

function kindOf(pods: readonly DrawnPod[]): Chip["kind"] {
  const first = pods[0]!;
  if (pods.some(({ state }) => state !== first.state)) return "rest";
  if (first.group === "" || pods.some((pod) => groupKey(pod) !== groupKey(first))) return "state";
  return pods.length === 1 && first.name !== "" ? "pod" : "group";
}

export function chipsIn(area: Rectangle, pods: readonly DrawnPod[]): Chip[] {
  const columns = Math.max(1, Math.floor((area.width + CHIP.gap) / (CHIP.width + CHIP.gap)));
  const room = columns * Math.max(1, Math.floor((area.height + CHIP.gap) / (CHIP.height + CHIP.gap)));
  const width = (area.width + CHIP.gap) / columns - CHIP.gap;
  return grouped(pods, room).map((own, at) => {
    const kind = kindOf(own);
    return {
      key: kind === "pod" || pods.length <= room ? own[0]!.uid : `${own[0]!.host} ${kind} ${groupKey(own[0]!)}`,
      kind,
      pods: own,
      x: area.x + (at % columns) * (width + CHIP.gap),
      y: area.y + Math.floor(at / columns) * (CHIP.height + CHIP.gap),
      width,
      height: CHIP.height,
    };
  });
}

/** An upper estimate for the picture's small text, in the widest of its fonts. */
export function widthOf(text: string): number {
  return [...text].reduce(
    (sum, character) => sum + (/[mwMW…×]/.test(character) ? 10.6 : /[ijlft., -]/.test(character) ? 4.2 : 6.9),
    0,
  );
}

/** Shortens a name to a width. Generated names differ at their end, so the middle goes. @returns "" if nothing fits */
export function fitted(name: string, width: number): string {
  if (widthOf(name) <= width) return name;
  for (let kept = Math.min(name.length - 1, Math.floor(width / 4)); kept >= 2; kept--) {
    const end = Math.min(5, Math.floor(kept / 2));
    const short = `${name.slice(0, kept - end)}…${name.slice(-end)}`;
    if (widthOf(short) <= width) return short;
  }
  return "";
}

/** web-6d4f9c7b8d-x7k2p becomes web…x7k2p if it does not fit. The ellipsis shows that kubectl needs another name. */
export function podName({ name, group, prefix }: DrawnPod, width: number): string {
  const [whole, short] = [prefix + name, `${prefix}${group}…${name.split("-").at(-1)!}`];
  return widthOf(whole) > width && name.startsWith(`${group}-`) && widthOf(short) <= width
    ? short
    : fitted(whole, width);
}
