/** Links to an object's page, and answers that follow the changes in etcd. */
import { tick } from "svelte";
import type { App } from "../../state/app.svelte.ts";
import { ThrottledReload } from "../../state/throttled-reload.ts";
import { KubernetesStore, type ObjectTab } from "./store.svelte.ts";

const REFRESH_MS = 200;

/** Follows a link to an object, and lists the object's resource in the table. */
export function openObject(app: App, key: string, tab: ObjectTab): void {
  const kubernetes = app.feature(KubernetesStore);
  kubernetes.chosenTab = { key, tab };
  kubernetes.show(key);
  // The link that had the focus is gone.
  void tick().then(() => document.querySelector<HTMLElement>("[data-testid=object-detail]")?.focus());
  kubernetes.load(
    app.lab.call("kubernetes.object", { key, revision: 0 }).then(({ found }) => {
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
  constructor(app: App, read: () => Promise<T>, version: () => unknown = () => undefined) {
    const reload = new ThrottledReload(async () => {
      try {
        this.value = await read();
        this.failure = "";
      } catch (error) {
        this.failure = error instanceof Error ? error.message : String(error);
      }
    }, REFRESH_MS);
    app.lab.whileConnected(
      () => (this.value === undefined ? reload.now() : reload.soon()),
      () => [app.feature(KubernetesStore).changes, version()],
    );
    $effect(() => () => reload.stop());
  }
}
