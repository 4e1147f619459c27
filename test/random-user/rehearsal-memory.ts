/** What the user remembers of a rehearsal: the applied settings, and the latest result of each scenario and mode. */
import type { Reply } from "../../core/contract/commands.ts";
import type { RehearsalView } from "../../core/contract/rehearsal/commands.ts";
import { Defect } from "./defect.ts";
import { ensureBackup } from "./training.ts";
import type { User } from "./user.ts";

const settingsOf = ({ settings }: RehearsalView): string =>
  JSON.stringify([settings.distribution, settings.namespace, settings.overrides ?? []]);

export class RehearsalMemory {
  private settings: string | undefined;
  /** when each kind of result was last obtained */
  private readonly results = new Map<string, string>();

  async check(user: User): Promise<void> {
    const planned = user.replies.get("rehearsal.plan") as Reply<"rehearsal.plan"> | undefined;
    user.replies.delete("rehearsal.plan");
    if (planned !== undefined) this.settings = settingsOf(planned.view);
    if (this.settings === undefined && !user.replies.has("rehearsal.run")) return;
    const id = await ensureBackup(user);
    const { window } = user;
    const view =
      (await window.call("rehearsal.now", { id })).view ?? (await window.attempt("rehearsal.plan", { id }))?.view;
    if (view === undefined) throw new Defect("rehearsal", "the rehearsal's settings and results are gone");
    if (settingsOf(view) !== (this.settings ??= settingsOf(view)))
      throw new Defect("rehearsal", `the rehearsal had the settings ${this.settings}, and now has ${settingsOf(view)}`);
    const shown = view.scenarios.flatMap(({ results = [] }) => results);
    for (const [kind, at] of this.results)
      if (!shown.some(({ scenario, mode, finishedAt }) => `${scenario} ${mode}` === kind && finishedAt >= at))
        throw new Defect("rehearsal", `the rehearsal has lost its result for ${kind}`);
    for (const { scenario, mode, finishedAt } of shown.toReversed())
      this.results.set(`${scenario} ${mode}`, finishedAt);
  }
}
