/** The state of the Kubernetes view: resources, objects, API servers, commands and the selected command's trace. */
import {
  commandsOf,
  isUserRequest,
  isHeartbeat,
  isListed,
  retainedRequests,
} from "../../../core/contract/kubernetes/request-groups.ts";
import type {
  ApiserverView,
  FollowedRequest,
  KubeRequest,
  ObjectSummary,
  ResourceCount,
} from "../../../core/contract/kubernetes/state.ts";
import { requestName } from "../../../core/contract/kubernetes/state.ts";
import { printableKey } from "../../derive/bytes.ts";
import type { App } from "../../state/app.svelte.ts";
import type { LabStore } from "../../state/lab.svelte.ts";
import { ChangedKeys, KeyRows, type RowPage } from "../../state/key-rows.svelte.ts";
import { ThrottledReload } from "../../state/throttled-reload.ts";

const PAGE = 300;
const REFRESH_MS = 400;
/** The minimum interval between reloads of a trace, and how long a command may still cause new writes. */
const FOLLOW_MS = 500;
const GROWS_MS = 60_000;
/** Only this many of a command's most recent requests are traced. */
const FOLLOWED_MAX = 200;

export type KubernetesTab = "objects" | "commands" | "servers" | "audit" | "certificates";
export type ObjectTab = "both" | "object" | "bytes" | "owners" | "scheduling" | "definition";
type Status = "idle" | "loading" | "ready" | "failed";

const words = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Sorts by host, like the terminal tabs, instead of by order of arrival. */
function inOrder(apiservers: readonly ApiserverView[]): readonly ApiserverView[] {
  return [...apiservers].sort((a, b) => a.host.localeCompare(b.host, "en", { numeric: true }));
}

export class KubernetesStore {
  tab = $state<KubernetesTab>("objects");
  status = $state<Status>("idle");
  failure = $state("");
  resources = $state.raw<readonly ResourceCount[]>([]);
  others = $state(0);
  /** The resource in the table. */
  resource = $state("");
  namespace = $state("");
  filter = $state("");
  readonly list = new KeyRows<ObjectSummary>(PAGE, {
    includes: (key) => this.#mayBeListed(key),
    page: (after) => this.#page(after),
    row: (key) => this.#row(key),
  });
  /** The base64 key of the displayed object. */
  key = $state("");
  /** The base64 key of the object that a lesson shows beside it, as the actual state; "" if there is none. */
  actual = $state("");
  /** The tab of an object's page. It applies only to the object with this key. */
  chosenTab = $state.raw<{ readonly key: string; readonly tab: ObjectTab }>({ key: "", tab: "both" });
  /** Incremented when keys change. */
  changes = $state(0);

  servers = $state.raw<readonly ApiserverView[]>([]);
  requests = $state.raw<readonly KubeRequest[]>([]);
  traced = $state(false);
  everybody = $state(false);
  /** The selected command; "" follows the newest one. */
  command = $state("");
  #answer = $state.raw<{ readonly id: string; readonly requests: readonly FollowedRequest[]; readonly more: boolean }>({
    id: "",
    requests: [],
    more: false,
  });

  readonly commands = $derived(
    commandsOf(
      this.requests.filter((request) => !isHeartbeat(request) && (this.everybody || isUserRequest(request))),
    ).filter(isListed),
  );
  readonly commandShown = $derived(
    this.commands.find((one) => one.id === this.command) ??
      this.commands.find((one) => isUserRequest(one.main)) ??
      this.commands[0],
  );
  /** Null until the trace has been loaded. */
  readonly followed = $derived(
    this.#answer.id !== "" && this.#answer.id === this.commandShown?.id ? this.#answer.requests : null,
  );
  readonly followedMore = $derived(this.#answer.more);
  /** The number of objects of the resource and namespace in the table. */
  readonly rowCount = $derived.by(() => {
    const { count = 0, namespaces = [] } = this.resources.find((one) => one.resource === this.resource) ?? {};
    return this.namespace === "" ? count : (namespaces.find(([name]) => name === this.namespace)?.[1] ?? 0);
  });
  readonly total = $derived(this.resources.reduce((sum, one) => sum + one.count, 0));

  readonly #lab: LabStore;
  readonly #changed = new ChangedKeys();
  readonly #refresh = new ThrottledReload(() => {
    this.changes += 1;
    return this.reload(this.#changed.take());
  }, REFRESH_MS);
  #follow: ReturnType<typeof setTimeout> | undefined;
  #follows = false;

  constructor({ lab }: App) {
    this.#lab = lab;
    lab.on("kubernetes", ({ apiservers, requests }) => {
      this.servers = inOrder(apiservers);
      if (requests.length === 0) return;
      this.requests = retainedRequests(this.requests, requests);
      const now = requests.at(-1)?.at ?? 0;
      // A deletion can continue at any time.
      const deletes = requests.some(({ deletions }) => deletions !== undefined);
      if (deletes || now - (this.commandShown?.at ?? now) < GROWS_MS) this.#followSoon();
    });
  }

  /** Subscribes to the API servers' reports. Returns a function that unsubscribes. */
  lookAtServers(): () => void {
    const stop = this.#lab.look("kubernetes");
    void this.#readTrace();
    return stop;
  }

  /** Subscribes to the reports and the objects. Returns a function that unsubscribes. */
  look(): () => void {
    const stop = this.lookAtServers();
    const stopHearing = this.#lab.on("keys", ({ keys }) => {
      this.#changed.add(keys);
      this.#refresh.soon();
    });
    void this.reload();
    return () => {
      stop();
      stopHearing();
      this.#refresh.stop();
    };
  }

  async #readTrace(): Promise<void> {
    try {
      const { apiservers, requests } = await this.#lab.call("kubernetes.trace", {});
      this.servers = inOrder(apiservers);
      // The reply includes the requests that arrived as updates in the meantime.
      this.requests = requests;
      this.traced = true;
    } catch {
      // The object list reports the lost connection.
      this.traced = false;
    }
  }

  /** Reloads the displayed data. @param changed the keys whose rows are out of date */
  async reload(changed: readonly string[] | "many" = "many"): Promise<void> {
    if (!this.#lab.connected) return;
    const isCurrent = this.status === "ready" && this.resource !== "";
    if (this.status !== "ready") this.status = "loading";
    try {
      const read = await this.#lab.call("kubernetes.resources", { revision: 0 });
      this.resources = read.resources;
      this.others = read.others;
      this.status = "ready";
      if (this.resource === "")
        this.resource =
          read.resources.find((one) => one.resource === "deployments")?.resource ??
          read.resources.find((one) => one.resource === "namespaces")?.resource ??
          read.resources[0]?.resource ??
          "";
      if (this.resource === "") return;
      await (isCurrent && changed !== "many" ? this.list.update(changed) : this.list.reload());
    } catch (error) {
      this.#fail(error);
    }
  }

  open(resource: string, namespace: string): void {
    this.resource = resource;
    this.namespace = namespace;
    this.list.clear();
    this.load(this.list.reload());
  }

  /** Lists the objects whose names contain a text. */
  search(filter: string): void {
    this.filter = filter;
    if (this.resource === "") return;
    this.list.clear(this.list.rows.filter((row) => this.#isListed(row)));
    this.load(this.list.reload());
  }

  /** Runs a request of the table, such as for its next page, and reports a failure. */
  load(request: Promise<unknown>): void {
    request.catch((error: unknown) => this.#fail(error));
  }

  #fail(error: unknown): void {
    this.status = "failed";
    this.failure = words(error);
  }

  /** Only the backend can split a key, so this rules out most keys, and `#isListed` decides. */
  #mayBeListed(key: string): boolean {
    const path = `/${this.resource}/${this.namespace === "" ? "" : `${this.namespace}/`}`;
    const name = printableKey(key);
    return name.includes(path) && name.toLowerCase().includes(this.filter.toLowerCase());
  }

  #isListed({ resource, namespace, name }: ObjectSummary): boolean {
    return (
      resource === this.resource &&
      (this.namespace === "" || namespace === this.namespace) &&
      name.toLowerCase().includes(this.filter.toLowerCase())
    );
  }

  async #page(after: string): Promise<RowPage<ObjectSummary>> {
    const { resource, namespace, filter } = this;
    const args = { resource, namespace, after, limit: PAGE, revision: 0, containing: filter };
    const { objects, more, searched } = await this.#lab.call("kubernetes.objects", args);
    return { rows: objects, more, searched };
  }

  async #row(key: string): Promise<ObjectSummary | null> {
    const { found } = await this.#lab.call("kubernetes.object", { key, revision: 0 });
    if (found === null || !this.#isListed(found)) return null;
    const { yaml: _yaml, managed: _managed, value: _value, ...summary } = found;
    return summary;
  }

  /** Shows the object that is stored under a key, whatever its resource. */
  show(key: string): void {
    this.key = key;
    this.tab = "objects";
  }

  /** Keeps the selected command's trace up to date while it can still grow. Returns a function that stops this. */
  follow(): () => void {
    this.#follows = true;
    void this.#ask();
    return () => {
      this.#follows = false;
      clearTimeout(this.#follow);
      this.#follow = undefined;
    };
  }

  #followSoon(): void {
    if (!this.#follows) return;
    this.#follow ??= setTimeout(() => {
      this.#follow = undefined;
      void this.#ask();
    }, FOLLOW_MS);
  }

  async #ask(): Promise<void> {
    const { id = "", requests = [] } = this.commandShown ?? {};
    if (id === "") return;
    try {
      this.#answer = {
        id,
        ...(await this.#lab.call("kubernetes.follow", { requests: requests.slice(-FOLLOWED_MAX).map(requestName) })),
      };
    } catch {
      // Keep the displayed trace. The banner reports that the UI is not live.
    }
  }
}
