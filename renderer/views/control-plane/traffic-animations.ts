/**
 * Moves requests and watch events along their connections with the Web Animations API, so that no script runs while
 * they move. With reduced motion, a mark stands on its highlighted route for the same time.
 */
import type { TrafficMark } from "../../../core/contract/control-plane/state.ts";
import type { Point } from "../cluster/geometry.ts";
import type { Layout } from "./layout.ts";
import { middleOf, pathOf, routeOf } from "./routes.ts";
import { isNotable, TrafficQueue } from "./traffic-queue.ts";

const MS_PER_PIXEL = 3.5;
const HOP_MS = { least: 450, most: 1000 } as const;
/** The time in which a mark passes through a box. */
const PASS_MS = 140;
/** How long a mark stays at its destination. */
const REST_MS = { done: 250, refused: 1500, failed: 1500 } as const;
/** An animation is removed before its end, because the browser repaints the whole page when one is about to finish. */
const BEYOND_MS = 200;
/** A write is reported after its events, and its story later still. The marks wait this long for both. */
const GATHER_MS = 500;
/** Minor marks are shown only while there are fewer marks than this. */
const MINOR_MAX = 10;

export interface TrafficAnimationOptions {
  readonly layout: () => Layout;
  readonly still: () => boolean;
  /** Called with the mark that stands for each turn, and without a mark after the last turn. */
  readonly onshown: (mark: TrafficMark | undefined) => void;
  /** Whether the story is playing. It tells the same more clearly, so the marks are dropped. */
  readonly isBusy: () => boolean;
}

const at = ({ x, y }: Point): string => `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;

/** Each point of the hops, with the time at which a mark reaches it. */
function timetable(hops: readonly (readonly Point[])[]): { readonly point: Point; readonly ms: number }[] {
  let ms = -PASS_MS;
  return hops.flatMap((hop) => {
    const steps = hop.map((point, n) => (n === 0 ? 0 : Math.hypot(point.x - hop[n - 1]!.x, point.y - hop[n - 1]!.y)));
    const length = steps.reduce((a, b) => a + b, 0);
    const duration = Math.max(HOP_MS.least, Math.min(HOP_MS.most, length * MS_PER_PIXEL));
    ms += PASS_MS;
    return hop.map((point, n) => ({ point, ms: (ms += (duration * steps[n]!) / length) }));
  });
}

export class TrafficAnimations {
  readonly #queue = new TrafficQueue();
  readonly #timers = new Set<ReturnType<typeof setTimeout>>();
  readonly #marks: HTMLElement;
  readonly #trails: SVGElement;
  readonly #options: TrafficAnimationOptions;
  #isPlaying = false;

  constructor(marks: HTMLElement, trails: SVGElement, options: TrafficAnimationOptions) {
    this.#marks = marks;
    this.#trails = trails;
    this.#options = options;
  }

  add(marks: readonly TrafficMark[]): void {
    if (document.hidden || this.#options.isBusy()) return;
    for (const mark of marks)
      if (!mark.heartbeat && !isNotable(mark) && this.#marks.childElementCount < MINOR_MAX) this.#show(mark);
    const notable = marks.filter(isNotable);
    this.#queue.add(notable);
    if (this.#isPlaying || notable.length === 0) return;
    this.#isPlaying = true;
    this.#after(GATHER_MS, () => this.#play());
  }

  /** Drops the waiting marks. */
  skip(): void {
    this.#queue.skipTo(Infinity);
  }

  /** Removes the marks that are under way. The waiting marks still follow. */
  erase(): void {
    this.#marks.replaceChildren();
    this.#trails.replaceChildren();
  }

  stop(): void {
    for (const timer of this.#timers) clearTimeout(timer);
    this.erase();
  }

  #play(): void {
    if (this.#options.isBusy()) this.skip();
    const turn = this.#queue.next();
    this.#isPlaying = turn !== undefined;
    if (turn === undefined) return this.#options.onshown(undefined);
    const longest = turn.marks.reduce((a, b) => (b.path.length > a.path.length ? b : a));
    const arrivalMs = Math.max(...turn.marks.map((mark) => this.#show(mark)));
    this.#options.onshown(longest);
    this.#after(Math.min(arrivalMs + REST_MS[longest.outcome], turn.patienceMs), () => this.#play());
  }

  /** @returns the time until the mark arrives, in ms */
  #show(mark: TrafficMark): number {
    const layout = this.#options.layout();
    const hops = mark.path
      .slice(1)
      .map((to, n) => routeOf(layout, mark.path[n]!, to))
      .filter((hop) => hop !== undefined);
    const stops = timetable(hops);
    const last = stops.at(-1);
    if (last === undefined) return 0;

    const element = this.#marks.appendChild(document.createElement("div"));
    element.className = `mark ${mark.kind}`;
    element.dataset["outcome"] = mark.outcome;
    element.classList.toggle("minor", !isNotable(mark));
    element.append(document.createElement("i"));
    const trail = isNotable(mark) ? this.#drawTrail(mark, hops) : undefined;

    const whole = last.ms + REST_MS[mark.outcome];
    const still = this.#options.still();
    const resting = still
      ? middleOf(mark.kind === "request" && mark.outcome === "done" ? hops[0]! : hops.at(-1)!)
      : last.point;
    const duration = whole + BEYOND_MS;
    element.style.transform = at(resting);
    const frames = [...stops, { ...last, ms: duration }].map(({ point, ms }) => ({
      transform: at(point),
      offset: ms / duration,
    }));
    if (!still) element.animate(frames, { duration });
    if (mark.outcome !== "done") this.#after(still ? 0 : last.ms, () => element.classList.add(mark.outcome));
    this.#after(whole, () => {
      element.remove();
      trail?.remove();
    });
    return last.ms;
  }

  #drawTrail({ kind }: TrafficMark, hops: readonly (readonly Point[])[]): SVGElement {
    const trail = document.createElementNS("http://www.w3.org/2000/svg", "path");
    trail.setAttribute("class", kind);
    trail.setAttribute("d", hops.map(pathOf).join(""));
    return this.#trails.appendChild(trail);
  }

  #after(ms: number, run: () => void): void {
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      run();
    }, ms);
    this.#timers.add(timer);
  }
}
