/**
 * Drills as this window knows them: the catalogue, and the one that runs, followed by asking with the version that is known.
 * Nothing is asked before somebody opens drills or the window shows the lab of one.
 */
import type { DrillSummary, DrillView, ExamView } from "../../core/contract/drills.ts";
import type { LabStore } from "./lab.svelte.ts";
import type { LabsStore } from "./labs.svelte.ts";
import { keep, kept } from "./tab-storage.ts";

/** The drill that this window began and goes to as soon as it is ready; for as long as its tab lives. */
const BEGUN = "quorum-lab.drill";
/** The lab that it showed before. */
const BEFORE = "quorum-lab.before-drill";
const RETRY_MS = 1000;

export class DrillsStore {
  all = $state.raw<readonly DrillSummary[]>([]);
  learner = $state("");
  loaded = $state(false);
  failure = $state("");
  /** this host has no drills */
  absent = $state(false);
  /** the drill that runs; undefined: not asked yet */
  drill = $state.raw<DrillView | null | undefined>(undefined);
  exam = $state.raw<ExamView | null>(null);
  /** chosen in the catalogue */
  chosen = $state("");
  /** somebody asked to leave it; the pane or the view asks once more */
  leaving = $state(false);
  readonly #lab: LabStore;
  readonly #labs: LabsStore;
  /** this window shows its lab */
  readonly shown: boolean = $derived.by(
    () => this.drill !== null && this.drill !== undefined && this.#lab.present?.lab.id === this.drill.id,
  );
  #version = -1;
  #following = false;
  #entering = false;

  constructor(lab: LabStore, labs: LabsStore) {
    this.#lab = lab;
    this.#labs = labs;
    if (kept(BEGUN) !== "") this.follow();
  }

  /** On the exam's clock, at this wall time. */
  examLeftMs(now: number): number {
    const { exam } = this;
    return exam === null ? 0 : exam.leftMs - (exam.runsSince === null ? 0 : now - exam.runsSince);
  }

  /** From now on this window knows of the drill that runs. */
  follow(): void {
    if (this.#following) return;
    this.#following = true;
    void this.#ask();
  }

  async load(): Promise<void> {
    try {
      const { drills, learner } = await this.#lab.call("drills.list", {});
      this.all = drills;
      this.learner = learner;
      this.loaded = true;
      this.failure = "";
    } catch (error) {
      if ((error as { code?: unknown }).code === "no-drills") this.absent = true;
      else this.failure = error instanceof Error ? error.message : String(error);
    }
  }

  async start(name: string, seed: number): Promise<void> {
    const { id } = await this.#lab.call("drill.start", { name, seed });
    keep(BEGUN, id);
  }

  /** This window goes to the drill's lab. It begins anew there, as with any other lab. */
  async enter(id: string): Promise<void> {
    keep(BEGUN, "");
    if (!this.shown) keep(BEFORE, this.#lab.present?.lab.id ?? "");
    await this.#labs.show(id, "runs");
  }

  /** The drill's lab ends. The window is moved by its host, and begins anew. */
  async leave(): Promise<void> {
    keep(BEGUN, "");
    await this.#move(() => this.#lab.call("drill.leave", {}));
  }

  async again(seed: number): Promise<void> {
    await this.#move(async () => {
      const { id } = await this.#lab.call("drill.again", { seed });
      keep(BEGUN, id);
    });
  }

  /** Where the window shows the drill's lab, it shows the one before it afterwards. */
  async #move(go: () => Promise<unknown>): Promise<void> {
    if (!this.shown) return void (await go());
    await this.#labs.move(() => go().then(() => kept(BEFORE)));
  }

  async #ask(): Promise<void> {
    for (;;) {
      try {
        const { version, drill, exam } = await this.#lab.call("drill.now", { after: this.#version });
        const over = drill?.phase === "over" && this.drill?.phase !== "over";
        this.#version = version;
        this.drill = drill;
        this.exam = exam;
        if (over) void this.load();
        // a task of an exam has no debrief to stay for
        if (over && exam !== null) await this.leave();
        if (drill?.phase === "open" && kept(BEGUN) === drill.id && !this.shown && !this.#entering) {
          this.#entering = true;
          await this.enter(drill.id).finally(() => (this.#entering = false));
        }
      } catch (error) {
        if (["no-drills", "unknown-command", "recorded"].includes(String((error as { code?: unknown }).code))) {
          this.absent = true;
          this.drill = null;
          return;
        }
        // away: what is known is shown as it was
        this.#version = -1;
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      }
    }
  }
}
