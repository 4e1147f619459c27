/**
 * Animates Raft messages with the Web Animations API, so that no script runs while they move. Their number is bounded,
 * and the excess is counted. A mark pauses under the pointer, and a click selects its message. With reduced motion, it
 * is shown at both ends for the duration of the flight.
 *
 * An animation makes the browser draw 60 frames a second. A calm window therefore shows one message per direction every
 * few seconds, and moves it in a few hops.
 */
import type { MessageMark } from "../../../core/contract/raft/state.ts";
import { termClass } from "../../derive/member-display.ts";
import { text } from "../../text/index.ts";
import { along, labelOffset, rims } from "./geometry.ts";
import type { Point } from "./geometry.ts";

const FLIGHT_MS = 600;
/** Heartbeats are quicker: they have no label, and in an idle cluster they are the only cause of repaints. */
const BEAT_MS = 420;
/** A dropped message stops at this fraction of its path, and its cross stays for LOST_MS. */
const LOST_SHARE = 0.45;
const LOST_MS = 320;
/**
 * Extra time at the end of an animation, which is canceled before then. The browser repaints the whole page repeatedly
 * when an animation is about to finish.
 */
const BEYOND_MS = 200;
const HOPS = 4;
const HOP_MS = 130;
/** A calm window gets its messages once a second. It draws a pulse from every third of those batches. */
const PULSE_PAUSE_MS = 2500;
const DRAWN_MAX = 72;
const LABELS_MAX = 5;
const ASIDE = 6;
/** Messages of one batch and direction are staggered by APART_MS. The first leads by at most AHEAD_MS. */
const APART_MS = 45;
const AHEAD_MS = 180;
const RIM = 40;
/** Half the size of a mark's box. */
const HALF = 8;
/** The distance from a label's top to its baseline. */
const ASCENT = 9;
const SVG = "http://www.w3.org/2000/svg";

interface Flight {
  readonly mark: MessageMark;
  readonly element: HTMLElement;
  /** The direction on which this message has the only label; "" if it has no label. */
  readonly worded: string;
  /** Set while the message moves. */
  motion?: Animation;
  /** Called when the current phase is over. */
  next: () => void;
  /** When that happens, in `performance.now()` time. */
  due: number;
  /** Undefined while paused under the pointer; `due` then holds the remaining time. */
  timer?: ReturnType<typeof setTimeout> | undefined;
}

export interface MessageAnimationOptions {
  /** A host's current position; undefined if it is not drawn. */
  readonly place: (host: string) => Point | undefined;
  /** A host's current term, for messages that carry none. */
  readonly termOf: (host: string) => number;
  readonly still: () => boolean;
  readonly calm: () => boolean;
  /** Whether there is space for labels. */
  readonly worded: () => boolean;
  readonly onundrawn: (count: number) => void;
  readonly onchoose: (mark: MessageMark) => void;
}

function shape(name: string, attributes: Readonly<Record<string, string | number>>): SVGElement {
  const element = document.createElementNS(SVG, name);
  for (const [attribute, value] of Object.entries(attributes)) element.setAttribute(attribute, String(value));
  return element;
}

const directionOf = ({ from, to }: MessageMark): string => `${from} ${to}`;
const isBeat = (mark: MessageMark): boolean => mark.type.startsWith("MsgHeartbeat");

/** A request is filled, a reply hollow with + or −, a snapshot a square, a heartbeat small. */
function drawMark(mark: MessageMark, term: number): HTMLElement {
  const element = document.createElement("div");
  const reply = mark.type.endsWith("Resp");
  const beat = isBeat(mark) || (mark.type === "MsgApp" && mark.entries === 0);
  element.className = `flight ${termClass(term)} ${reply ? "reply" : "request"}`;
  const picture = shape("svg", {
    viewBox: `${-HALF} ${-HALF} ${2 * HALF} ${2 * HALF}`,
    width: 2 * HALF,
    height: 2 * HALF,
  });
  if (beat) picture.append(shape("circle", { r: 2.5 }));
  else if (mark.type === "MsgSnap") picture.append(shape("rect", { x: -6, y: -6, width: 12, height: 12, rx: 2 }));
  else picture.append(shape("circle", { r: 5 }));
  if (reply && !beat) picture.append(shape("path", { d: mark.reject ? "M-2.5 0h5" : "M-2.5 0h5M0 -2.5v5" }));
  element.append(picture);
  return element;
}

function labelOf(words: string, way: readonly [Point, Point]): HTMLElement {
  const label = document.createElement("span");
  const { x, y, anchor } = labelOffset(...way);
  label.textContent = words;
  label.style.top = `${HALF + y - ASCENT}px`;
  label.style[anchor === "end" ? "right" : "left"] = `${HALF + (anchor === "end" ? -x : x)}px`;
  if (anchor === "middle") label.style.translate = "-50%";
  return label;
}

const at = ({ x, y }: Point): string => `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;

export class MessageAnimations {
  readonly #layer: HTMLElement;
  readonly #options: MessageAnimationOptions;
  readonly #flights = new Map<HTMLElement, Flight>();
  /** The directions that already have a label. A second one would overlap it. */
  readonly #worded = new Set<string>();
  #pulse = { at: -Infinity, directions: new Set<string>() };

  constructor(layer: HTMLElement, options: MessageAnimationOptions) {
    this.#layer = layer;
    this.#options = options;
    layer.onpointerover = (event) => this.#hold(this.#under(event));
    layer.onpointerout = (event) => this.#letGo(this.#under(event));
    layer.onclick = (event) => {
      const flight = this.#under(event);
      if (flight !== undefined) options.onchoose(flight.mark);
    };
    layer.oncontextmenu = (event) => {
      // Forward a right click to the link under the mark.
      const { clientX, clientY } = event;
      event.preventDefault();
      document
        .elementsFromPoint(clientX, clientY)
        .find((one) => one.closest(".link") !== null)
        ?.dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, cancelable: true, clientX, clientY }));
    };
  }

  launch(all: readonly MessageMark[]): void {
    if (document.hidden) return;
    const marks = this.#options.calm() ? this.#pulseOf(all) : all;
    let undrawn = 0;
    const ways = new Map<string, MessageMark[]>();
    for (const mark of marks) {
      const key = directionOf(mark);
      const together = ways.get(key);
      if (together === undefined) ways.set(key, [mark]);
      else together.push(mark);
    }
    for (const together of ways.values()) {
      const way = this.#wayOf(together[0]!);
      if (way === null) continue;
      together.sort((a, b) => a.at - b.at);
      const apart = Math.min(APART_MS, AHEAD_MS / together.length);
      const worded = together.findLast((mark) => text.message(mark) !== "");
      together.forEach((mark, at) => {
        if (this.#flights.size >= DRAWN_MAX) undrawn += 1;
        else this.#start(mark, way, (together.length - 1 - at) * apart, mark === worded);
      });
    }
    if (undrawn > 0) this.#options.onundrawn(undrawn);
  }

  clear(): void {
    this.#worded.clear();
    for (const flight of this.#flights.values()) clearTimeout(flight.timer);
    this.#flights.clear();
    this.#layer.replaceChildren();
  }

  /** The first message of each direction at the start of a pulse, and none during the pause. */
  #pulseOf(marks: readonly MessageMark[]): MessageMark[] {
    const now = performance.now();
    if (now - this.#pulse.at >= PULSE_PAUSE_MS) this.#pulse = { at: now, directions: new Set() };
    const { at, directions } = this.#pulse;
    if (now - at >= HOP_MS) return [];
    return marks.filter((mark) => !directions.has(directionOf(mark)) && directions.add(directionOf(mark)));
  }

  #under(event: Event): Flight | undefined {
    const element = event.target instanceof Element ? event.target.closest<HTMLElement>(".flight") : null;
    return element === null ? undefined : this.#flights.get(element);
  }

  /** @param ahead how much of the flight has already elapsed, in ms */
  #start(mark: MessageMark, way: readonly [Point, Point], ahead: number, worded: boolean): void {
    const term = mark.term > 0 ? mark.term : this.#options.termOf(mark.from);
    const element = drawMark(mark, term);
    const key = directionOf(mark);
    const labelled = worded && this.#worded.size < LABELS_MAX && !this.#worded.has(key) && this.#options.worded();
    if (labelled) {
      element.append(labelOf(text.message(mark), way));
      this.#worded.add(key);
    }
    this.#layer.append(element);
    const flight: Flight = { mark, element, worded: labelled ? key : "", next: () => this.#land(flight), due: 0 };
    this.#flights.set(element, flight);
    const [from, to] = way;
    const lost = mark.outcome === "dropped";
    const end = lost ? along(from, to, LOST_SHARE) : to;
    if (!this.#options.still()) {
      element.style.transform = at(end);
      if (lost) flight.next = () => this.#lose(flight, LOST_MS);
      if (this.#options.calm()) this.#hop(flight, [from, end], 0, flight.next);
      else this.#fly(flight, at(from), at(end), (isBeat(mark) ? BEAT_MS : FLIGHT_MS) * (lost ? LOST_SHARE : 1), ahead);
    } else if (lost) {
      element.style.transform = at(end);
      this.#lose(flight, FLIGHT_MS);
    } else {
      element.style.transform = at(from);
      const there = drawMark(mark, term);
      there.style.transform = at({ x: to.x - from.x, y: to.y - from.y });
      element.append(there);
      this.#wait(flight, FLIGHT_MS);
    }
  }

  #wayOf(mark: MessageMark): readonly [Point, Point] | null {
    const from = this.#options.place(mark.from);
    const to = this.#options.place(mark.to);
    if (from === undefined || to === undefined) return null;
    const [start, end] = rims(from, to, RIM);
    return [along(start, end, 0, ASIDE), along(start, end, 1, ASIDE)];
  }

  #fly(flight: Flight, from: string, to: string, duration: number, ahead: number): void {
    const whole = duration + BEYOND_MS;
    flight.motion = flight.element.animate(
      [{ transform: from }, { transform: to, offset: duration / whole }, { transform: to }],
      { duration: whole },
    );
    // An explicit start time makes all animations of a batch start in the same frame.
    flight.motion.startTime = Number(document.timeline.currentTime) - ahead;
    this.#wait(flight, duration - ahead);
  }

  #hop(flight: Flight, way: readonly [Point, Point], hop: number, arrive: () => void): void {
    flight.element.style.transform = at(along(...way, (hop + 0.5) / HOPS));
    flight.next = hop + 1 < HOPS ? () => this.#hop(flight, way, hop + 1, arrive) : arrive;
    this.#wait(flight, HOP_MS);
  }

  #wait(flight: Flight, ms: number): void {
    flight.due = performance.now() + ms;
    flight.timer = setTimeout(() => {
      flight.motion?.cancel();
      delete flight.motion;
      flight.next();
    }, ms);
  }

  #hold(flight: Flight | undefined): void {
    if (flight?.timer === undefined) return;
    clearTimeout(flight.timer);
    flight.timer = undefined;
    flight.motion?.pause();
    flight.due -= performance.now();
  }

  #letGo(flight: Flight | undefined): void {
    if (flight === undefined || flight.timer !== undefined) return;
    flight.motion?.play();
    this.#wait(flight, Math.max(0, flight.due));
  }

  #lose(flight: Flight, duration: number): void {
    flight.element.classList.add("lost");
    flight.element.querySelector("svg")?.replaceChildren(shape("path", { d: "M-4 -4l8 8M-4 4l8 -8" }));
    flight.next = () => this.#land(flight);
    this.#wait(flight, duration);
  }

  #land(flight: Flight): void {
    flight.element.remove();
    if (this.#flights.delete(flight.element)) this.#worded.delete(flight.worded);
  }
}
