/**
 * The v2 tree on top of the v3 store. Every change is one conditional transaction that also records its event, and is
 * retried on conflict. Semantics and order of checks follow etcd 3.4 server/etcdserver/api/v2store/store.go.
 */
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import type { EtcdServer, RequestContext } from "../../server/api.ts";
import { V2Error } from "./errors.ts";
import { atIndex, storeEvent, type V2Action, type V2Event } from "./event.ts";
import { ACTION_KEY, chainOf, cleanPath, DEPTH_MAX, depthOf, levelBelow, nodeKey, pathOfKey } from "./keys.ts";
import {
  formatTime,
  indexOf,
  isHidden,
  type NodeView,
  readNode,
  ROOT,
  type V2Node,
  viewNode,
  writeNode,
} from "./node.ts";

/** Attempts before a conflicting change fails. */
const ATTEMPTS_MAX = 64;

export interface Expiry {
  /** undefined: never expires */
  readonly ttlSeconds: number | undefined;
  /** keeps the value and notifies no watchers */
  readonly refresh: boolean;
}

/** The state of a path and its ancestors at one revision. */
interface PathState {
  readonly path: string;
  /** store index */
  readonly index: number;
  readonly revision: number;
  readonly chain: readonly { readonly path: string; readonly node: V2Node | undefined; readonly revision: number }[];
}

interface Change {
  readonly event: V2Event;
  readonly puts?: readonly { readonly path: string; readonly value: Buffer; readonly lease?: bigint }[];
  readonly removes?: readonly { readonly key: Buffer; readonly rangeEnd: Buffer }[];
  readonly guards?: readonly pb.Compare[];
}

export interface Outcome {
  readonly event: V2Event;
  /** X-Etcd-Index */
  readonly index: number;
}

export class V2Store {
  constructor(
    private readonly server: EtcdServer,
    private readonly now: () => number,
  ) {}

  index(): number {
    return indexOf(this.server.revision());
  }

  async get(path: string, recursive: boolean, context: RequestContext): Promise<Outcome> {
    const state = await this.readPath(path, context);
    const node = this.found(state);
    const view = node.dir
      ? viewNode(node, this.now(), await this.children(state, recursive, context))
      : viewNode(node, this.now());
    return { event: { action: "get", node: view }, index: state.index };
  }

  set(path: string, dir: boolean, value: string, expiry: Expiry, context: RequestContext): Promise<Outcome> {
    return this.change(path, expiry, context, (state, lease, expiration) => {
      const existing = this.existing(state);
      if (expiry.refresh && existing === undefined) throw this.missing(state);
      return this.creation(
        "set",
        state,
        dir,
        expiry.refresh ? existing!.value : value,
        true,
        expiry,
        lease,
        expiration,
      );
    });
  }

  /** @param unique generates an in-order key below `path` */
  create(
    path: string,
    dir: boolean,
    value: string,
    unique: boolean,
    expiry: Expiry,
    context: RequestContext,
  ): Promise<Outcome> {
    const name = (): string => (unique ? cleanPath(`${path}/${String(this.index() + 1).padStart(20, "0")}`) : path);
    return this.change(name, expiry, context, (state, lease, expiration) =>
      this.creation("create", state, dir, value, false, expiry, lease, expiration),
    );
  }

  update(path: string, value: string, expiry: Expiry, context: RequestContext): Promise<Outcome> {
    return this.change(path, expiry, context, (state, lease, expiration) => {
      this.writable(state);
      const node = this.found(state);
      if (node.dir && value !== "") throw new V2Error(102, node.path, state.index);
      return this.rewrite("update", node, expiry.refresh ? node.value : value, expiry, lease, expiration);
    });
  }

  compareAndSwap(
    path: string,
    prevValue: string,
    prevIndex: number,
    value: string,
    expiry: Expiry,
    context: RequestContext,
  ): Promise<Outcome> {
    return this.change(path, expiry, context, (state, lease, expiration) => {
      this.writable(state);
      const node = this.found(state);
      if (node.dir) throw new V2Error(102, node.path, state.index);
      compare(node, prevValue, prevIndex, state.index);
      return this.rewrite("compareAndSwap", node, expiry.refresh ? node.value : value, expiry, lease, expiration);
    });
  }

  delete(path: string, dir: boolean, recursive: boolean, context: RequestContext): Promise<Outcome> {
    return this.change(path, undefined, context, async (state) => {
      this.writable(state);
      const node = this.found(state);
      if (!node.dir) return this.removal("delete", node);
      if (!dir && !recursive) throw new V2Error(102, node.path, state.index);
      if (recursive) return this.removal("delete", node, await this.levelsBelow(state, context));
      const children = levelBelow(state.path, 1);
      if ((await this.count(children, state.revision, context)) > 0) throw new V2Error(108, node.path, state.index);
      // guard against a concurrently created child: any existing key in the range has a nonzero version
      const guard = pb.Compare.create({
        ...children,
        target: pb.Compare_CompareTarget.VERSION,
        result: pb.Compare_CompareResult.EQUAL,
        version: 0,
      });
      return this.removal("delete", node, [], [guard]);
    });
  }

  compareAndDelete(path: string, prevValue: string, prevIndex: number, context: RequestContext): Promise<Outcome> {
    return this.change(path, undefined, context, (state) => {
      const node = this.found(state);
      if (node.dir) throw new V2Error(102, node.path, state.index);
      compare(node, prevValue, prevIndex, state.index);
      return this.removal("compareAndDelete", node);
    });
  }

  // ---- reading

  private async readPath(path: string, context: RequestContext): Promise<PathState> {
    if (depthOf(path) > DEPTH_MAX) throw new V2Error(210, `path deeper than ${DEPTH_MAX}`, 0);
    const chain = chainOf(path);
    if (chain.length === 0) {
      const revision = this.server.revision();
      return { path, index: indexOf(revision), revision, chain: [] };
    }
    const success = chain.map((ancestor) =>
      pb.RequestOp.create({ requestRange: pb.RangeRequest.create({ key: nodeKey(ancestor), serializable: true }) }),
    );
    const response = await this.server.kv.txn(pb.TxnRequest.create({ success }), context);
    const revision = response.header?.revision ?? this.server.revision();
    let alive = true;
    return {
      path,
      index: indexOf(revision),
      revision,
      chain: chain.map((ancestor, position) => {
        const kv = response.responses[position]?.responseRange?.kvs[0];
        // children of an expired directory count as absent, although their keys still exist
        const node = alive && kv !== undefined ? readNode(ancestor, kv) : undefined;
        alive = node !== undefined && node.dir;
        return { path: ancestor, node, revision: kv?.modRevision ?? 0 };
      }),
    };
  }

  /** The node, or undefined if it does not exist. @throws V2Error 104 if an ancestor is a file */
  private existing(state: PathState): V2Node | undefined {
    if (state.chain.length === 0) return ROOT;
    for (const step of state.chain.slice(0, -1)) {
      if (step.node === undefined) return undefined;
      if (!step.node.dir) throw new V2Error(104, step.path, state.index);
    }
    return state.chain.at(-1)!.node;
  }

  private found(state: PathState): V2Node {
    const node = this.existing(state);
    if (node === undefined) throw this.missing(state);
    return node;
  }

  private missing(state: PathState): V2Error {
    return new V2Error(100, state.chain.find((step) => step.node === undefined)?.path ?? state.path, state.index);
  }

  private writable(state: PathState): void {
    if (state.path === "/") throw new V2Error(107, "/", state.index);
  }

  private async children(state: PathState, recursive: boolean, context: RequestContext): Promise<NodeView[]> {
    interface Branch {
      readonly node: V2Node;
      readonly branches: Branch[];
    }
    const now = this.now();
    const top: Branch[] = [];
    let parents = new Map<string, Branch[]>([[state.path, top]]);
    for (let level = 1; parents.size > 0; level++) {
      const kvs = await this.range(levelBelow(state.path, level), state.revision, context);
      const next = new Map<string, Branch[]>();
      for (const kv of kvs) {
        const path = pathOfKey(kv.key);
        if (path === undefined) continue;
        const parent = path.slice(0, path.lastIndexOf("/"));
        const siblings = parents.get(parent === "" ? "/" : parent);
        if (siblings === undefined || isHidden(path)) continue;
        const branch: Branch = { node: readNode(path, kv), branches: [] };
        siblings.push(branch);
        if (recursive && branch.node.dir) next.set(path, branch.branches);
      }
      parents = next;
    }
    const view = (branch: Branch): NodeView => viewNode(branch.node, now, branch.branches.map(view));
    return top.map(view);
  }

  private async range(
    what: { readonly key: Buffer; readonly rangeEnd: Buffer },
    revision: number,
    context: RequestContext,
  ) {
    return (await this.server.kv.range(pb.RangeRequest.create({ ...what, revision, serializable: true }), context)).kvs;
  }

  private async count(
    what: { readonly key: Buffer; readonly rangeEnd: Buffer },
    revision: number,
    context: RequestContext,
  ): Promise<number> {
    return (
      await this.server.kv.range(
        pb.RangeRequest.create({ ...what, revision, serializable: true, countOnly: true }),
        context,
      )
    ).count;
  }

  private async levelsBelow(
    state: PathState,
    context: RequestContext,
  ): Promise<{ readonly key: Buffer; readonly rangeEnd: Buffer }[]> {
    const levels = [];
    for (let level = 1; level + depthOf(state.path) <= DEPTH_MAX; level++) {
      const range = levelBelow(state.path, level);
      if ((await this.count(range, state.revision, context)) > 0) levels.push(range);
    }
    return levels;
  }

  // ---- writing

  private creation(
    action: V2Action,
    state: PathState,
    dir: boolean,
    value: string,
    replace: boolean,
    expiry: Expiry,
    lease: bigint,
    expiration: string | undefined,
  ): Change {
    this.writable(state);
    const node = this.existing(state);
    if (node !== undefined) {
      if (!replace) throw new V2Error(105, node.path, state.index);
      if (node.dir) throw new V2Error(102, node.path, state.index);
    }
    const parents = state.chain.slice(0, -1).filter((step) => step.node === undefined);
    const puts = parents.map(({ path }) => ({ path, value: writeNode({ dir: true }) }));
    const own = writeNode({ ...(dir ? { dir } : { value }), ...(expiration === undefined ? {} : { expiration }) });
    return {
      puts: [...puts, { path: state.path, value: own, lease }],
      event: {
        action,
        node: { key: state.path, ...(dir ? { dir } : { value }), ...lifetime(expiry, expiration) },
        ...(node === undefined ? {} : { prevNode: viewNode(node, this.now()) }),
        ...(expiry.refresh ? { refresh: true } : {}),
      },
    };
  }

  /** Changes the value or TTL of an existing node. A directory keeps its modified index, as in etcd. */
  private rewrite(
    action: V2Action,
    node: V2Node,
    value: string,
    expiry: Expiry,
    lease: bigint,
    expiration: string | undefined,
  ): Change {
    const stored = {
      ...(node.dir ? { dir: true as const, modified: node.modifiedIndex } : { value }),
      ...(expiration === undefined ? {} : { expiration }),
      created: node.createdIndex,
    };
    return {
      puts: [{ path: node.path, value: writeNode(stored), lease }],
      event: {
        action,
        node: {
          key: node.path,
          ...(node.dir ? { dir: true } : { value }),
          ...lifetime(expiry, expiration),
          createdIndex: node.createdIndex,
        },
        prevNode: viewNode(node, this.now()),
        ...(expiry.refresh ? { refresh: true } : {}),
      },
    };
  }

  private removal(
    action: V2Action,
    node: V2Node,
    below: readonly { readonly key: Buffer; readonly rangeEnd: Buffer }[] = [],
    guards: readonly pb.Compare[] = [],
  ): Change {
    return {
      removes: [{ key: nodeKey(node.path), rangeEnd: Buffer.alloc(0) }, ...below],
      guards,
      event: {
        action,
        node: { key: node.path, ...(node.dir ? { dir: true } : {}), createdIndex: node.createdIndex },
        prevNode: viewNode(node, this.now()),
      },
    };
  }

  private async change(
    path: string | (() => string),
    expiry: Expiry | undefined,
    context: RequestContext,
    decide: (state: PathState, lease: bigint, expiration: string | undefined) => Change | Promise<Change>,
  ): Promise<Outcome> {
    const ttl = expiry?.ttlSeconds;
    const expiration = ttl === undefined ? undefined : formatTime(this.now() + ttl * 1000);
    let lease = 0n;
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      await this.server.linearizable(context);
      const state = await this.readPath(typeof path === "string" ? path : path(), context);
      await decide(state, 0n, expiration); // dry run, to fail before granting a lease
      if (ttl !== undefined && lease === 0n)
        lease = (await this.server.leases.grant(pb.LeaseGrantRequest.create({ TTL: Math.max(1, ttl) }), context)).ID;
      const change = await decide(state, lease, expiration);
      await this.clearLeftovers(state, change, context);
      const index = await this.commit(state, change, context);
      if (index !== undefined) return { event: atIndex(change.event, index), index };
    }
    throw new V2Error(300, "too many concurrent changes", 0);
  }

  /** @returns the index of the change; undefined on a conflict */
  private async commit(state: PathState, change: Change, context: RequestContext): Promise<number | undefined> {
    const compare = [...state.chain.map((step) => unchanged(step.path, step.revision)), ...(change.guards ?? [])];
    const success = [
      ...(change.puts ?? []).map(({ path, value, lease }) =>
        pb.RequestOp.create({ requestPut: pb.PutRequest.create({ key: nodeKey(path), value, lease: lease ?? 0n }) }),
      ),
      ...(change.removes ?? []).map((range) =>
        pb.RequestOp.create({ requestDeleteRange: pb.DeleteRangeRequest.create(range) }),
      ),
      pb.RequestOp.create({ requestPut: pb.PutRequest.create({ key: ACTION_KEY, value: storeEvent(change.event) }) }),
    ];
    const response = await this.server.kv.txn(pb.TxnRequest.create({ compare, success }), context);
    return response.succeeded ? indexOf(response.header?.revision ?? this.server.revision()) : undefined;
  }

  /** Deletes the children of an expired directory with the same name, so that they do not reappear in the new one. */
  private async clearLeftovers(state: PathState, change: Change, context: RequestContext): Promise<void> {
    for (const { path, value } of change.puts ?? []) {
      const step = state.chain.find((candidate) => candidate.path === path);
      if (step?.node !== undefined || JSON.parse(value.toString("utf8")).dir !== true) continue;
      const children = levelBelow(path, 1);
      if ((await this.count(children, state.revision, context)) === 0) continue;
      const success = [
        pb.RequestOp.create({ requestDeleteRange: pb.DeleteRangeRequest.create(children) }),
        pb.RequestOp.create({ requestPut: pb.PutRequest.create({ key: ACTION_KEY, value: storeEvent(null) }) }),
      ];
      await this.server.kv.txn(
        pb.TxnRequest.create({ compare: state.chain.map((each) => unchanged(each.path, each.revision)), success }),
        context,
      );
    }
  }
}

function unchanged(path: string, revision: number): pb.Compare {
  return pb.Compare.create({
    key: nodeKey(path),
    target: pb.Compare_CompareTarget.MOD,
    result: pb.Compare_CompareResult.EQUAL,
    modRevision: revision,
  });
}

function lifetime(expiry: Expiry, expiration: string | undefined): { expiration?: string; ttl?: number } {
  return expiration === undefined ? {} : { expiration, ttl: expiry.ttlSeconds ?? 0 };
}

function compare(node: V2Node, prevValue: string, prevIndex: number, index: number): void {
  const valueDiffers = prevValue !== "" && node.value !== prevValue;
  const indexDiffers = prevIndex !== 0 && node.modifiedIndex !== prevIndex;
  if (!valueDiffers && !indexDiffers) return;
  const causes = [];
  if (valueDiffers) causes.push(`[${prevValue} != ${node.value}]`);
  if (indexDiffers) causes.push(`[${prevIndex} != ${node.modifiedIndex}]`);
  throw new V2Error(101, causes.join(" "), index);
}
