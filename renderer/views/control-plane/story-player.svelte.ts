/** Plays a story step by step. The picture and the list of steps are in different panes, and share this state. */
import type { Story, StoryStep } from "../../../core/contract/control-plane/workloads.ts";

export const SPEEDS = [1, 0.5, 0.25] as const;
/** A long story hurries, so that the picture is soon live again. */
const STEP_MS = { least: 700, most: 1800 } as const;
const STORY_MS = 9000;
/** The share of a step's time after which its write has arrived in etcd. */
export const ARRIVAL = 0.75;

const isSameStep = (a: StoryStep, b: StoryStep | undefined): boolean =>
  a.action === b?.action && a.kind === b.kind && a.path[0]?.name === b.path[0]?.name;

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
  #played = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  get stepMs(): number {
    return Math.max(STEP_MS.least, Math.min(STEP_MS.most, STORY_MS / (this.story?.steps.length ?? 1))) / this.speed;
  }

  /** @param plays false shows the end of a new story at once, as after a jump in a recording */
  follow(story: Story | null, plays: boolean): void {
    const isNew = story?.id !== this.story?.id || (this.current ?? -1) >= (story?.steps.length ?? 0);
    const known = this.story?.steps ?? [];
    this.story = story;
    // An earlier chain has grown, so its new steps stand where the played steps of a later chain stood.
    const moved = known.findIndex((step, at) => !isSameStep(step, story?.steps[at]));
    if (moved >= 0) this.#played = Math.min(this.#played, moved);
    if (isNew) {
      this.finish();
      this.#played = 0;
    }
    if (this.current !== undefined || story === null) return;
    if (plays && this.#played < story.steps.length) this.#start(this.#played);
    else this.#played = story.steps.length;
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
    this.#played = this.story?.steps.length ?? 0;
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
