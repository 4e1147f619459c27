/** A backend that shows one state, sends the changes that a test gives it, and answers from a table. */
import { type ChangesFrame, CommandError, type LabBackend } from "../../core/contract/backend.ts";
import type { Change } from "../../core/contract/changes.ts";
import type { CommandName, Args, Reply } from "../../core/contract/commands.ts";
import { reduce } from "../../core/contract/reduce.ts";
import type { LabState } from "../../core/contract/state.ts";

/** A long poll answers with a promise that stays pending, and a slow command with a promise that the test resolves. */
type Replies = { readonly [K in CommandName]?: (args: Args<K>) => Reply<K> | Promise<Reply<K>> };

export class StoredLab implements LabBackend {
  readonly #listeners = new Set<(frame: ChangesFrame) => void>();
  #seq = 0;

  /** @param replies any other command fails */
  constructor(
    private state: LabState,
    private readonly replies: Replies = {},
  ) {}

  snapshot(): { seq: number; state: LabState } {
    return { seq: this.#seq, state: this.state };
  }

  subscribe(listener: (frame: ChangesFrame) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async execute(name: CommandName, args: unknown): Promise<unknown> {
    const reply = this.replies[name] as ((args: unknown) => unknown) | undefined;
    if (reply === undefined) throw new CommandError("failed", `the stored lab has no reply to ${name}`);
    return reply(args);
  }

  send(...changes: Change[]): void {
    this.state = changes.reduce(reduce, this.state);
    const frame: ChangesFrame = { type: "changes", seq: ++this.#seq, at: Date.now(), changes };
    for (const listener of this.#listeners) listener(frame);
  }
}
