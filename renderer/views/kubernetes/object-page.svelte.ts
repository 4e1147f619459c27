/** The state of an object's page: the tab that was chosen, and answers that follow the changes in etcd. */
import { tick, untrack } from "svelte";
import { lab } from "../../state/app.svelte.ts";
import { ThrottledReload } from "../../state/throttled-reload.ts";
import { kubernetes } from "./store.svelte.ts";

export type ObjectTab = "both" | "object" | "bytes" | "owners" | "scheduling" | "definition";

const REFRESH_MS = 200;

/** The tab applies only to the object with this key. */
export const chosenTab = $state<{ key: string; tab: ObjectTab }>({ key: "", tab: "both" });

/** Follows a link to an object, and lists the object's resource in the table. */
export function openObject(key: string, tab: ObjectTab): void {
  Object.assign(chosenTab, { key, tab });
  kubernetes.show(key);
  // The link that had the focus is gone.
  void tick().then(() => document.querySelector<HTMLElement>("[data-testid=object-detail]")?.focus());
  kubernetes.load(
    lab.call("kubernetes.object", { key, revision: 0 }).then(({ found }) => {
      if (found !== null && found.resource !== kubernetes.resource) kubernetes.open(found.resource, "");
    }),
  );
}

/** Create it while a component initializes. */
export class LiveAnswer<T> {
  /** Undefined until the first answer. A failure keeps the last answer. */
  value = $state.raw<T>();
  failure = $state("");

  /** @param version reads the state whose changes make the answer outdated, besides the keys in etcd */
  constructor(read: () => Promise<T>, version: () => unknown = () => undefined) {
    const reload = new ThrottledReload(async () => {
      try {
        this.value = await read();
        this.failure = "";
      } catch (error) {
        this.failure = error instanceof Error ? error.message : String(error);
      }
    }, REFRESH_MS);
    $effect(() => {
      void [kubernetes.changes, lab.epoch, version()];
      if (lab.connected) untrack(() => (this.value === undefined ? reload.now() : reload.soon()));
    });
    $effect(() => () => reload.stop());
  }
}
