/** The learner's stored attempts and exams, which Practice, Learn and the Class tab list. */
import { byRank, type ResultSummary } from "../../../core/contract/drills/results.ts";
import type { App } from "../../state/app.svelte.ts";
import { Query } from "../../state/query.svelte.ts";

export class ResultsStore {
  readonly list = new Query<readonly ResultSummary[]>();
  /** Newest first. */
  readonly all = $derived(this.list.value ?? []);
  readonly attempts = $derived(this.all.filter((one) => one.kind === "attempt"));
  readonly exams = $derived(this.all.filter((one) => one.kind === "exam"));
  readonly #app: App;

  constructor(app: App) {
    this.#app = app;
  }

  /** @param name of a drill, or the code of an exam */
  bestOf(kind: string, name: string): ResultSummary | undefined {
    const exams = kind === "exam" ? this.exams.filter(({ code }) => code === name) : [];
    const attempts = kind === "drill" ? this.attempts.filter(({ drill }) => drill === name) : [];
    return [...exams, ...attempts].sort(byRank)[0];
  }

  /** Call this at the top of a component. The list is loaded again with the drills, so also after each attempt. */
  keepLoaded(): this {
    const { drills, lab } = this.#app;
    lab.whileOnline(
      () => void this.list.run(async () => (await lab.call("results.list", {})).results),
      () => drills.all,
    );
    return this;
  }
}
