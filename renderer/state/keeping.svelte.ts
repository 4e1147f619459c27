/** A lesson's lab on its way into the library. The window reloads meanwhile, so this is stored for the tab. */
import type { Working } from "../derive/kept-lab.ts";
import { readTabStorage, writeTabStorage } from "./tab-storage.ts";

export interface Keeping {
  /** wall ms */
  readonly startedAt: number;
  readonly before: Working;
  /** its ID in the library; "" until it is there */
  readonly id: string;
  /** why it could not be kept or opened; otherwise "" */
  readonly problem: string;
}

const KEY = "quorum-lab.keeping";

export class KeepingStore {
  #current = $state.raw(JSON.parse(readTabStorage(KEY) || "null") as Keeping | null);

  get current(): Keeping | null {
    return this.#current;
  }

  set current(keeping: Keeping | null) {
    this.#current = keeping;
    writeTabStorage(KEY, keeping === null ? "" : JSON.stringify(keeping));
  }
}
