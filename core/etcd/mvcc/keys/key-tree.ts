/**
 * A B+tree of table entries in key order, for point lookups, range scans and counting. Each node stores the number of
 * live keys below it.
 */
import { NONE } from "./arena.ts";
import { KeyRun, RUN_MAX } from "./key-run.ts";
import type { Entry, KeyTable } from "./key-table.ts";

const RUN_MIN = 32;
/** Slots left free when an append splits a node: more appends will follow, and few keys will be inserted in between. */
const APPENDED_ROOM = 8;

/** A leaf holds entries. A branch holds its children's low fences; the first is also its own. */
class Node extends KeyRun {
  living = 0;
  parent: Node | undefined = undefined;
  /** the next node on the same level */
  next: Node | undefined = undefined;
  /** empty in a leaf */
  children: Node[] = [];

  /** In a leaf, the number of keys before this one. */
  placeOf(key: Entry): number {
    const at = this.search(key);
    return at >= 0 ? at : ~at;
  }

  /** The number of live keys in the first `end` entries or children. */
  livingBefore(end: number): number {
    let living = 0;
    if (this.children.length > 0) for (let at = 0; at < end; at++) living += this.children[at]!.living;
    else for (let at = 0; at < end; at++) living += this.table.isDead(this.entryAt(at)) ? 0 : 1;
    return living;
  }

  hold(low: Entry, high: Entry, entries: readonly Entry[], children: Node[]): this {
    this.refill(low, high, entries);
    this.children = children;
    for (const child of children) child.parent = this;
    this.living = this.livingBefore(this.length);
    return this;
  }
}

/**
 * Keys are passed as table entries, which need not be in the tree. Mutations apply at the position of the last `seek`,
 * so one search serves both the lookup and the change.
 */
export class KeyTree {
  private root: Node;
  private leaf: Node;
  /** the result of the last search in `leaf` */
  private found = 0;

  constructor(private readonly table: KeyTable) {
    this.root = this.leaf = new Node(table).hold(table.add(Buffer.alloc(0)), NONE, [], []);
  }

  get living(): number {
    return this.root.living;
  }

  /** @returns NONE if the key is not in the tree */
  seek(key: Entry): Entry {
    this.leaf = this.leafOf(key);
    this.found = this.leaf.search(key);
    return this.found < 0 ? NONE : this.leaf.entryAt(this.found);
  }

  /** Inserts the key that the last `seek` did not find. */
  insert(entry: Entry): void {
    this.leaf.insert(~this.found, entry);
    if (!this.table.isDead(entry)) this.gain(1);
    if (this.leaf.length > RUN_MAX) this.split(this.leaf, ~this.found);
  }

  /** Updates the live counts after the key found by the last `seek` was recreated (1) or deleted (-1). */
  gain(living: number): void {
    for (let node: Node | undefined = this.leaf; node !== undefined; node = node.parent) node.living += living;
  }

  /** Removes the key found by the last `seek`, whose newest revision must be a tombstone. */
  remove(): void {
    this.leaf.remove(this.found);
    for (let node = this.leaf; node.parent !== undefined; node = node.parent) {
      const { parent } = node;
      if (node.length < RUN_MIN && parent.length > 1) this.join(parent, Math.max(0, parent.children.indexOf(node) - 1));
    }
    if (this.root.children.length !== 1) return;
    this.root = this.root.children[0]!;
    this.root.parent = undefined;
  }

  /**
   * Visits low <= key < high in order.
   * @param high NONE: to the end
   * @param visit returns false to stop; must not add or remove keys
   */
  scan(low: Entry, high: Entry, visit: (entry: Entry) => boolean): void {
    if (high !== NONE && this.table.compare(low, high) >= 0) return;
    const last = high === NONE ? undefined : this.leafOf(high);
    const first = this.leafOf(low);
    for (let leaf: Node | undefined = first, at = first.placeOf(low); leaf !== undefined; leaf = leaf.next, at = 0) {
      for (const end = leaf === last ? leaf.placeOf(high) : leaf.length; at < end; at++)
        if (!visit(leaf.entryAt(at))) return;
      if (leaf === last) return;
    }
  }

  /** The number of live keys in low <= key < high. */
  countLiving(low: Entry, high: Entry): number {
    return Math.max(0, (high === NONE ? this.living : this.livingBefore(high)) - this.livingBefore(low));
  }

  private livingBefore(key: Entry): number {
    const leaf = this.leafOf(key);
    let living = leaf.living === leaf.length ? leaf.placeOf(key) : leaf.livingBefore(leaf.placeOf(key));
    for (let node = leaf; node.parent !== undefined; node = node.parent)
      living += node.parent.livingBefore(node.parent.children.indexOf(node));
    return living;
  }

  private leafOf(key: Entry): Node {
    let node = this.root;
    while (node.children.length > 0) {
      const at = node.search(key);
      node = node.children[at >= 0 ? at : ~at - 1]!;
    }
    return node;
  }

  /** @param added the index of the entry that overflowed the node */
  private split(left: Node, added: number): void {
    const { table } = this;
    const { low, high, children } = left;
    const parent = left.parent ?? (this.root = new Node(table).hold(low, high, [low], [left]));
    const entries = left.entries();
    const cut = added === RUN_MAX ? RUN_MAX - APPENDED_ROOM : RUN_MAX / 2;
    // A leaf's fence is a copy, because it can outlive the original key.
    const fence = children.length > 0 ? entries[cut]! : table.add(table.key(entries[cut]!));
    const right = new Node(table).hold(fence, high, entries.slice(cut), children.slice(cut));
    left.hold(low, fence, entries.slice(0, cut), children.slice(0, cut));
    [right.parent, right.next, left.next] = [parent, left.next, right];
    const at = parent.children.indexOf(left) + 1;
    parent.insert(at, fence);
    parent.children.splice(at, 0, right);
    if (parent.length > RUN_MAX) this.split(parent, at);
  }

  /** Merges a child with its right sibling if both fit in one node or one is empty. */
  private join(parent: Node, at: number): void {
    const [left, right] = [parent.children[at]!, parent.children[at + 1]!];
    if (left.length > 0 && right.length > 0 && left.length + right.length > RUN_MAX - RUN_MIN) return;
    left.hold(left.low, right.high, [...left.entries(), ...right.entries()], [...left.children, ...right.children]);
    left.next = right.next;
    parent.remove(at + 1);
    parent.children.splice(at + 1, 1);
    if (right.children.length === 0) this.table.remove(right.low);
  }
}
