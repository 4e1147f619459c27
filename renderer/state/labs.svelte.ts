/** The last loaded state of the lab library, and switching between labs. */
import type { LabShape, LabSummary, PreviousLabAction, RealEtcdChoice } from "../../core/contract/labs/state.ts";
import { text } from "../text/index.ts";
import type { LabStore } from "./lab.svelte.ts";
import { wantLab } from "./which-lab.ts";

export class LabsStore {
  all = $state.raw<readonly LabSummary[]>([]);
  directory = $state("");
  saved = $state("");
  loaded = $state(false);
  failure = $state("");
  /** A switch of labs is under way. Its reload would cut off a second one. */
  moving = $state(false);
  readonly #lab: LabStore;

  constructor(lab: LabStore) {
    this.#lab = lab;
  }

  /** The lab that this window shows; undefined without a library. */
  get shown(): LabSummary | undefined {
    return this.all.find((one) => one.shown);
  }

  find(id: string): LabSummary | undefined {
    return this.all.find((one) => one.id === id);
  }

  async load(): Promise<void> {
    try {
      const { labs, folder: directory, saved } = await this.#lab.call("labs.list", {});
      this.all = labs;
      this.directory = directory;
      this.saved = saved;
      this.loaded = true;
      this.failure = "";
    } catch (error) {
      this.failure = error instanceof Error ? error.message : String(error);
    }
  }

  async create(name: string, shape: LabShape, realEtcd: readonly RealEtcdChoice[] = []): Promise<string> {
    const { id } = await this.#lab.call("labs.create", { name, shape, ...(realEtcd.length > 0 && { realEtcd }) });
    await this.load();
    return id;
  }

  /** Switches this window to a lab. */
  show(id: string, left: PreviousLabAction): Promise<void> {
    return this.move(() => this.#lab.call("labs.open", { id, left }).then(() => id));
  }

  /** Reloads the page with the lab whose ID `go` returns, so that no state of the previous lab remains. */
  async move(go: () => Promise<string>): Promise<void> {
    if (this.moving) throw new Error(text.actions.switchingLabs);
    this.moving = true;
    try {
      await this.#lab.leave(async () => wantLab(await go()));
    } catch (error) {
      this.moving = false;
      throw error;
    }
    location.reload();
  }
}
