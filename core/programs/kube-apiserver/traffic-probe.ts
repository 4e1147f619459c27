/**
 * Reports the API server's traffic to its lab (base/probe/traffic-facts.ts): each request for a resource with its socket
 * and the etcd member that answered, each watch event, and the open watches. While it is off, it only tracks the watches.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { Clock } from "../../base/platform/clock.ts";
import type { ApiserverRecord, RequestFact, StreamFact } from "../../base/probe/apiserver-channel.ts";
import { REPORTING_COMPONENTS, type ReportingComponent } from "../../base/probe/component-channel.ts";
import { isStatusRequest } from "../../base/probe/status-request.ts";
import {
  type Peer,
  type RequestDetail,
  socketKey,
  type SocketPeer,
  type TrafficFact,
} from "../../base/probe/traffic-facts.ts";
import type { WatchResponse } from "../../base/proto/gen/etcdserverpb.ts";
import { requestSummary, type RequestSummary } from "../../kubernetes/server/http/request-info.ts";
import { controllerBehind } from "../../kubernetes/server/tracing/request-trace.ts";
import type { EtcdObserver } from "./observed-channel.ts";

/** How many of the latest revisions are remembered. */
const REVISIONS_MAX = 256;
/** A component opens all of its watches at once. */
const WATCHES_GATHER_MS = 100;
/** A request that takes longer than this is waiting for something. */
const WAITING_MS = 1000;
/** Requests that are meant to stay open. */
const STREAMS = /\/(log|exec|attach|portforward|proxy)$/;

/** A request inside the process has no HTTP status. */
const REASON_CODES: Readonly<Record<string, number>> = {
  Forbidden: 403,
  NotFound: 404,
  AlreadyExists: 409,
  Conflict: 409,
  Invalid: 422,
};

/** An HTTP request that is being served. */
interface Call extends RequestSummary {
  readonly peer: SocketPeer;
  /** when it arrived, which is before the events that it causes */
  readonly at: number;
  name: string;
  member: string;
  revision: number;
  readonly number: number;
  detail: RequestDetail;
  /** etcd did not answer in time */
  hasTimedOut?: boolean;
}

const controllerOf = (agent: string | undefined): string =>
  agent !== undefined && /-controller$|collector$/.test(agent) ? agent : "";

function detailOf({ headers }: IncomingMessage): RequestDetail {
  const header = (name: string): string => String(headers[name] ?? "").slice(0, 100);
  const controller = controllerOf(controllerBehind(headers["user-agent"] ?? ""));
  return { namespace: "", command: header("kubectl-command"), session: header("kubectl-session"), controller, code: 0 };
}

/** The component behind the field manager of an in-process write; undefined for the API server's own writes. */
function writerOf({ agent }: RequestFact): ReportingComponent | undefined {
  if (agent === "kube-apiserver") return undefined;
  return agent === "kubelet" ? agent : agent.endsWith("-scheduler") ? "kube-scheduler" : "kube-controller-manager";
}

/** A read by a kubectl that does not name its command: lessons and drills poll like this, unseen by the learner. */
function isCheck({ method, headers }: IncomingMessage): boolean {
  return method === "GET" && headers["user-agent"]?.startsWith("kubectl/") === true && !("kubectl-command" in headers);
}

/** kubeadm sets up every new lab, and bypasses the load balancer. Its requests would pass for those of the user's kubectl. */
const isKubeadm = ({ headers }: IncomingMessage): boolean => headers["user-agent"]?.startsWith("kubeadm/") === true;

function remember<T>(revisions: Map<number, T>, revision: number, value: T): void {
  revisions.set(revision, value);
  if (revisions.size > REVISIONS_MAX) revisions.delete(revisions.keys().next().value!);
}

export class TrafficProbe implements EtcdObserver {
  private isOn = false;
  private readonly calls = new AsyncLocalStorage<Call>();
  private readonly peers = new WeakMap<Socket, SocketPeer>();
  /** by the ID of their trace */
  private readonly watches = new Map<number, { readonly peer: Peer; readonly resource: string }>();
  private readonly etcdStreams: string[] = [];
  private areWatchesDue = false;
  private requests = 0;
  /** by revision: the member that wrote it */
  private readonly writes = new Map<number, string>();
  /** by revision: the member that sent its event, and the object's name */
  private readonly events = new Map<number, { readonly member: string; readonly name: string }>();

  constructor(
    private readonly clock: Clock,
    private readonly report: (record: ApiserverRecord) => void,
  ) {}

  turn(on: boolean): void {
    this.isOn = on;
    this.watchesChanged();
  }

  /** @param handle sends the response */
  async serve(request: IncomingMessage, response: ServerResponse, handle: () => Promise<void>): Promise<void> {
    const { method = "GET", url = "/", socket } = request;
    const summary = this.isOn || url.includes("watch") ? requestSummary(method, url) : undefined;
    if (summary === undefined || isStatusRequest(request)) return handle();
    const call: Call = {
      ...summary,
      ...{ peer: this.peerOf(socket), at: this.clock.now(), member: "", revision: 0 },
      ...{ number: ++this.requests, detail: detailOf(request) },
    };
    if (isCheck(request) || isKubeadm(request)) return this.calls.run(call, handle);
    const report = (refused: boolean, delay?: "waiting" | "timed-out"): void =>
      this.passed({ ...call, type: "request", refused, ...(delay && { delay }) });
    let hasGivenUp = false;
    const giveUp = (): void => {
      hasGivenUp = !response.writableEnded;
      if (hasGivenUp) report(true, "timed-out");
    };
    const wait = (): void => {
      report(false, "waiting");
      response.once("close", giveUp);
    };
    const timer = call.verb === "watch" || STREAMS.test(call.resource) ? undefined : this.clock.after(WAITING_MS, wait);
    await this.calls.run(call, handle).finally(() => {
      timer?.cancel();
      response.off("close", giveUp);
    });
    const code = response.statusCode;
    call.detail = { ...call.detail, code };
    // The write of a client that has given up can still succeed.
    if (hasGivenUp ? call.revision > 0 : call.verb !== "watch" || code >= 400)
      report(code >= 400, code === 504 || (code >= 500 && call.hasTimedOut === true) ? "timed-out" : undefined);
  }

  /** Takes a record of the request trace. */
  hear(record: ApiserverRecord): void {
    if (record.kind === "stream") this.hearWatch(record);
    else if (record.kind === "request") this.hearRequest(record);
    else if (record.kind === "told") {
      const { at, revision, type: verb } = record;
      const watch = this.watches.get(record.stream);
      const source = this.events.get(revision) ?? { member: "", name: "" };
      if (watch !== undefined) this.passed({ ...watch, ...source, type: "event", at, verb, revision, refused: false });
    }
  }

  answered(member: string, written: number): void {
    if (!this.isOn) return;
    if (written > 0) remember(this.writes, written, member);
    const call = this.calls.getStore();
    if (call === undefined || (call.revision > 0 && written === 0)) return;
    call.member = member;
    call.revision = written;
  }

  streams(member: string, isOpen: boolean): void {
    if (isOpen) this.etcdStreams.push(member);
    else this.etcdStreams.splice(this.etcdStreams.indexOf(member), 1);
    this.watchesChanged();
  }

  heard(member: string, events: WatchResponse["events"]): void {
    for (const { kv } of this.isOn ? events : [])
      if (kv !== undefined)
        remember(this.events, kv.modRevision, { member, name: kv.key.toString("utf8", kv.key.lastIndexOf("/") + 1) });
  }

  private hearWatch({ id, resource, agent, user, endedAt }: StreamFact): void {
    if (endedAt === null && this.watches.has(id)) return;
    const embedded = user === "" ? REPORTING_COMPONENTS.find((name) => name === agent) : undefined;
    const call = this.calls.getStore();
    if (endedAt !== null) this.watches.delete(id);
    else if (embedded !== undefined) this.watches.set(id, { peer: { embedded }, resource });
    else if (call?.verb === "watch") {
      this.watches.set(id, { peer: call.peer, resource });
      this.passed({ ...call, type: "request", refused: false });
    }
    this.watchesChanged();
  }

  private hearRequest(request: RequestFact): void {
    const { at, uri, verb, namespace, name, subresource, reason, stages, agent } = request;
    const stage = stages?.refusal?.stage;
    if (uri !== "") {
      const call = this.calls.getStore();
      if (call === undefined) return;
      // only the response has a name that was generated
      call.name = name;
      call.detail = { ...call.detail, namespace, stage };
      call.hasTimedOut = /timed out|deadline exceeded/.test(request.message);
      // an earlier stage may have read from etcd, but the request has ended in the API server
      if ((stage ?? "storage") !== "storage") call.member = "";
      return;
    }
    const embedded = writerOf(request);
    if (embedded === undefined) return;
    const { revision = 0 } =
      request.operations.findLast(({ op, outcome }) => (op === "put" || op === "delete") && outcome === "done") ?? {};
    const resource = subresource === "" ? request.resource : `${request.resource}/${subresource}`;
    const member = this.writes.get(revision) ?? "";
    this.passed({
      type: "request",
      at,
      peer: { embedded },
      member,
      verb,
      resource,
      name,
      refused: reason !== "",
      revision,
      detail: {
        namespace,
        command: "",
        session: "",
        controller: controllerOf(agent),
        code: REASON_CODES[reason] ?? 0,
        stage,
      },
    });
  }

  private passed(fact: Omit<TrafficFact, "kind">): void {
    if (this.isOn) this.report({ kind: "traffic", ...fact });
  }

  private peerOf(socket: Socket): SocketPeer {
    const peer = this.peers.get(socket) ?? {
      socket: socketKey(socket.remotePort, socket.localAddress, socket.localPort),
      since: this.clock.now(),
    };
    this.peers.set(socket, peer);
    return peer;
  }

  private watchesChanged(): void {
    if (!this.isOn || this.areWatchesDue) return;
    this.areWatchesDue = true;
    this.clock.after(WATCHES_GATHER_MS, () => {
      this.areWatchesDue = false;
      const clients = [...this.watches.values()].flatMap(({ peer }) => ("socket" in peer ? [peer] : []));
      this.report({ kind: "watches", clients, members: [...this.etcdStreams] });
    });
  }
}
