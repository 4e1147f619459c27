/** The backend of the Kubernetes view: stored objects, the API servers' reports, and commands traced through both. */
import type { Client } from "../../etcd/client/index.ts";
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { ApiserverMessage } from "../../base/probe/apiserver-channel.ts";
import type { ApiserverView, KubeRequest, WrittenRevision } from "../../contract/kubernetes/state.ts";
import type { Args, Reply } from "../../contract/commands.ts";
import type { DeletionTree } from "../../contract/kubernetes/object-relations.ts";
import type { RaftRequestTrace } from "../../contract/raft/state.ts";
import { Apiservers } from "./apiservers.ts";
import { follow } from "./follow.ts";
import { Objects } from "./objects.ts";
import { SchedulingLog } from "./scheduling-log.ts";
import type { TimelineNote } from "../observation/observation.ts";
import { NodeEvents } from "../observation/component-events.ts";

/** Updates are batched for this long before they are sent to the UI. */
const GATHER_MS = 150;
/** Maximum requests in one change. Only the newest are sent. */
const REQUESTS_MAX = 400;

export interface RegistryOptions {
  readonly clock: Clock;
  readonly client: () => Client;
  readonly answer: <T>(call: Promise<T>) => Promise<T>;
  readonly wayOfRevision: (revision: number, key: string) => RaftRequestTrace | null;
  readonly onNote: (note: TimelineNote) => void;
  readonly onChange: (apiservers: readonly ApiserverView[], requests: readonly KubeRequest[]) => void;
}

export class Registry {
  readonly objects: Objects;
  readonly scheduling = new SchedulingLog();
  private readonly servers: Apiservers;
  private readonly nodeNotes = new NodeEvents();
  private looking = false;
  private timer: Timer | undefined;
  private requests: KubeRequest[] = [];

  constructor(private readonly options: RegistryOptions) {
    this.servers = new Apiservers(() => options.clock.now());
    this.objects = new Objects(options.client, options.answer, () => this.servers.root);
  }

  accept(host: string, word: ApiserverMessage): void {
    const requests = this.servers.accept(host, word);
    for (const note of requests.flatMap((request) => this.nodeNotes.of(request) ?? [])) this.options.onNote(note);
    if (!this.looking) return;
    this.requests.push(...requests);
    this.reportSoon();
  }

  /** An API server's process started or exited. */
  turned(host: string, runs: boolean): void {
    if (this.servers.turned(host, runs) && this.looking) this.reportSoon();
  }

  /** The real path of the audit log of the host's latest API server; undefined if it does not audit. */
  auditLogOf(host: string): string | undefined {
    return this.servers.auditLogOf(host);
  }

  hasStaleCaches(host: string): boolean {
    return this.servers.hasStaleCaches(host);
  }

  /** Turns updates to the UI on or off. API servers always report to the lab. */
  look(on: boolean): void {
    this.looking = on;
    if (on) return;
    this.timer?.cancel();
    this.timer = undefined;
    this.requests = [];
  }

  trace(): Reply<"kubernetes.trace"> {
    return { apiservers: this.servers.views(), requests: this.servers.requests };
  }

  follow({ requests }: Args<"kubernetes.follow">): Reply<"kubernetes.follow"> {
    const { servers } = this;
    return follow(requests, {
      requests: servers.requests,
      heard: servers.heard,
      reported: servers.reported,
      entryOf: (revision, key) => this.entryOf(revision, key),
    });
  }

  /** @param since earlier requests are left out, because they may have set up a drill */
  deletion(names: readonly string[], since: number): Promise<DeletionTree> {
    return this.objects.deletion(
      names,
      this.servers.requests.filter(({ at }) => at >= since),
    );
  }

  close(): void {
    this.timer?.cancel();
  }

  private entryOf(revision: number, key: string): WrittenRevision["entry"] {
    const way = this.options.wayOfRevision(revision, key);
    if (way === null) return null;
    const committed = way.steps.filter(({ step }) => step === "committed").map(({ at }) => at);
    const applied = way.steps.filter(({ step }) => step === "applied").map(({ host, at }) => ({ host, at }));
    return {
      index: way.index,
      term: way.term,
      committedAt: committed.length === 0 ? 0 : Math.min(...committed),
      applied,
    };
  }

  private reportSoon(): void {
    this.timer ??= this.options.clock.after(GATHER_MS, () => {
      this.timer = undefined;
      const requests = this.requests.slice(-REQUESTS_MAX);
      this.requests = [];
      this.options.onChange(this.servers.views(), requests);
    });
  }
}
