/** Plays a story step by step. The picture and the list of steps are in different panes, and share this state. */
import type { Story } from "../../../core/contract/control-plane/workloads.ts";

export const SPEEDS = [1, 0.5, 0.25] as const;
/** A long story hurries, so that the picture is soon live again. */
const STEP_MS = { least: 700, most: 1800 } as const;
const STORY_MS = 9000;
/** The share of a step's time after which its write has arrived in etcd. */
export const ARRIVAL = 0.75;

const PLAYED_MAX = 200;

/** A chain that goes on appears again in the next story, and its steps can move. A write identifies a step anyway. */
const keysOf = (story: Story | null): string[] =>
  story?.steps.map(({ revision = 0, names }, at) => (revision > 0 ? `${revision} ${names[0]}` : `${story.id}/${at}`)) ??
  [];

export class StoryPlayer {
  story = $state.raw<Story | null>(null);
  /** The step that is shown; undefined while the picture is live. */
  current = $state<number | undefined>();
  /** Whether the picture shows the result of that step. */
  hasArrived = $state(false);
  isPaused = $state(false);
  speed = $state<number>(1);
  /** Counts the starts of steps, because the same step can start again. */
  starts = $state(0);
  /** The side pane shows the story and the queue of step mode, so the picture need not. */
  isInSidePane = $state(false);
  /** The steps whose results the picture does not show yet. */
  readonly ahead = $derived(
    this.current === undefined ? [] : (this.story?.steps.slice(this.current + Number(this.hasArrived)) ?? []),
  );
  /** the keys of the latest steps that were played or skipped */
  #played: readonly string[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  get stepMs(): number {
    return Math.max(STEP_MS.least, Math.min(STEP_MS.most, STORY_MS / (this.story?.steps.length ?? 1))) / this.speed;
  }

  /** @param plays false shows the end of a new story at once, as after a jump in a recording */
  follow(story: Story | null, plays: boolean): void {
    const isNew = story?.id !== this.story?.id || (this.current ?? -1) >= (story?.steps.length ?? 0);
    if (isNew) this.finish();
    this.story = story;
    if (this.current !== undefined) return;
    if (!plays) this.#played = keysOf(story);
    const next = keysOf(story).findIndex((key) => !this.#played.includes(key));
    if (next >= 0) this.#start(next);
  }

  replay(): void {
    this.isPaused = false;
    this.#start(0);
  }

  /** Plays one step, and stays there. */
  show(step: number): void {
    this.isPaused = true;
    this.#start(step);
  }

  toggle(): void {
    this.isPaused = !this.isPaused;
    if (!this.isPaused && this.#timer === undefined) this.#next();
  }

  /** Returns to the live picture. */
  finish(): void {
    this.#after(undefined);
    this.current = undefined;
    this.isPaused = false;
    this.#played = [...new Set([...this.#played, ...keysOf(this.story)])].slice(-PLAYED_MAX);
  }

  #start(step: number): void {
    this.current = step;
    this.hasArrived = false;
    this.starts++;
    const { stepMs } = this;
    this.#after(stepMs * ARRIVAL, () => {
      this.hasArrived = true;
      this.#after(stepMs * (1 - ARRIVAL), () => this.isPaused || this.#next());
    });
  }

  #next(): void {
    const step = (this.current ?? Infinity) + 1;
    if (step < (this.story?.steps.length ?? 0)) this.#start(step);
    else this.finish();
  }

  #after(ms: number | undefined, run?: () => unknown): void {
    clearTimeout(this.#timer);
    this.#timer =
      ms === undefined
        ? undefined
        : setTimeout(() => {
            this.#timer = undefined;
            run?.();
          }, ms);
  }
}
