/** The state of the Kubernetes view: resources, objects, API servers, commands and the selected command's trace. */
import {
  commandsOf,
  isUserRequest,
  isHeartbeat,
  isDiscoveryRequest,
  retainedRequests,
} from "../../../core/contract/kube-commands.ts";
import type {
  ApiserverView,
  FollowedRequest,
  KubeRequest,
  ObjectSummary,
  ResourceCount,
} from "../../../core/contract/kubernetes.ts";
import { requestName } from "../../../core/contract/kubernetes.ts";
import { lab } from "../../state/app.ts";
import { ThrottledReload } from "../../state/throttled-reload.ts";

const PAGE = 300;
const ROWS_MAX = 20_000;
const REFRESH_MS = 400;
/** The minimum interval between reloads of a trace, and how long a command may still cause new writes. */
const FOLLOW_MS = 500;
const GROWS_MS = 60_000;
/** Only this many of a command's most recent requests are traced. */
const FOLLOWED_MAX = 200;

export type KubernetesTab = "objects" | "commands" | "servers" | "certificates";
type Status = "idle" | "loading" | "ready" | "failed";

const words = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Sorts by host, like the terminal tabs, instead of by order of arrival. */
function inOrder(apiservers: readonly ApiserverView[]): readonly ApiserverView[] {
  return [...apiservers].sort((a, b) => a.host.localeCompare(b.host, "en", { numeric: true }));
}

class KubernetesStore {
  tab = $state<KubernetesTab>("objects");
  status = $state<Status>("idle");
  failure = $state("");
  resources = $state.raw<readonly ResourceCount[]>([]);
  others = $state(0);
  whole = $state(true);
  revision = $state(0);
  /** The resource in the table. */
  resource = $state("");
  namespace = $state("");
  filter = $state("");
  rows = $state.raw<readonly ObjectSummary[]>([]);
  rowCount = $state(0);
  more = $state(false);
  rowStatus = $state<Status>("idle");
  /** The base64 key of the displayed object. */
  key = $state("");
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
    ).filter((one) => one.requests.some((request) => !isDiscoveryRequest(request))),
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
  readonly shown = $derived.by(() => {
    const wanted = this.filter.toLowerCase();
    return wanted === "" ? this.rows : this.rows.filter((row) => row.name.toLowerCase().includes(wanted));
  });
  readonly total = $derived(this.resources.reduce((sum, one) => sum + one.count, 0));

  readonly #refresh = new ThrottledReload(() => {
    this.changes += 1;
    return this.reload();
  }, REFRESH_MS);
  #follow: ReturnType<typeof setTimeout> | undefined;
  #follows = false;
  #generation = 0;
  #paging = false;

  constructor() {
    lab.on("kubernetes", ({ apiservers, requests }) => {
      this.servers = inOrder(apiservers);
      if (requests.length === 0) return;
      this.requests = retainedRequests(this.requests, requests);
      const now = requests.at(-1)?.at ?? 0;
      if (now - (this.commandShown?.at ?? now) < GROWS_MS) this.#followSoon();
    });
  }

  /** Subscribes to updates. Returns a function that unsubscribes. */
  look(): () => void {
    const stop = lab.look("kubernetes");
    const stopHearing = lab.on("keys", () => this.#refresh.soon());
    void this.#readTrace();
    void this.reload();
    return () => {
      stop();
      stopHearing();
      this.#refresh.stop();
    };
  }

  async #readTrace(): Promise<void> {
    try {
      const { apiservers, requests } = await lab.call("kubernetes.trace", {});
      this.servers = inOrder(apiservers);
      // The reply includes the requests that arrived as updates in the meantime.
      this.requests = requests;
      this.traced = true;
    } catch {
      // The object list reports the lost connection.
      this.traced = false;
    }
  }

  /** Reloads the displayed data. */
  async reload(): Promise<void> {
    if (!lab.connected) return;
    if (this.status !== "ready") this.status = "loading";
    try {
      const read = await lab.call("kubernetes.resources", { revision: 0 });
      this.resources = read.resources;
      this.others = read.others;
      this.whole = read.whole;
      this.revision = read.revision;
      this.status = "ready";
      if (this.resource === "")
        this.resource =
          read.resources.find((one) => one.resource === "deployments")?.resource ??
          read.resources.find((one) => one.resource === "namespaces")?.resource ??
          read.resources[0]?.resource ??
          "";
      await this.#readRows();
    } catch (error) {
      this.status = "failed";
      this.failure = words(error);
    }
  }

  open(resource: string, namespace: string): void {
    this.resource = resource;
    this.namespace = namespace;
    this.rows = [];
    this.rowStatus = "loading";
    void this.#readRows().catch((error: unknown) => {
      this.status = "failed";
      this.failure = words(error);
    });
  }

  async #readRows(): Promise<void> {
    if (this.resource === "") return;
    this.#generation += 1;
    const generation = this.#generation;
    const rows: ObjectSummary[] = [];
    let more = true;
    while (more && rows.length < Math.max(PAGE, this.rows.length)) {
      const page = await this.#page(rows.at(-1)?.key ?? "");
      if (generation !== this.#generation) return;
      rows.push(...page.objects);
      more = page.more && page.objects.length > 0;
      this.rowCount = Math.max(page.count, rows.length);
      if (rows.length === page.objects.length) this.rowCount = page.count;
    }
    this.rows = rows;
    this.more = more;
    this.rowStatus = "ready";
  }

  async loadMore(): Promise<void> {
    if (this.#paging || !this.more || this.rowStatus !== "ready" || this.rows.length >= ROWS_MAX) return;
    this.#paging = true;
    const { rows } = this;
    try {
      const page = await this.#page(rows.at(-1)?.key ?? "");
      // A reload in the meantime may have changed the last key.
      if (this.rows.at(-1)?.key !== rows.at(-1)?.key) return;
      this.rows = [...this.rows, ...page.objects];
      this.more = page.more;
    } catch (error) {
      this.status = "failed";
      this.failure = words(error);
    } finally {
      this.#paging = false;
    }
  }

  #page(after: string) {
    return lab.call("kubernetes.objects", {
      resource: this.resource,
      namespace: this.namespace,
      after,
      limit: PAGE,
      revision: 0,
    });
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
        ...(await lab.call("kubernetes.follow", { requests: requests.slice(-FOLLOWED_MAX).map(requestName) })),
      };
    } catch {
      // Keep the displayed trace. The banner reports that the UI is not live.
    }
  }
}

export const kubernetes = new KubernetesStore();
