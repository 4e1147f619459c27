/** A table's entries in the order of their keys, for point lookups, range walks and counting: a B+ tree whose nodes know how many living keys they hold. */
import { NONE } from "./arena.ts";
import { KeyRun, RUN_MAX } from "./key-run.ts";
import type { Entry, KeyTable } from "./key-table.ts";

const RUN_MIN = 32;
/** Left free in a node that is appended to: more of the same will follow, and little come between. */
const APPENDED_ROOM = 8;

/** A leaf has entries. A branch has its children by their low fences, of which the first is its own. */
class Node extends KeyRun {
  living = 0;
  parent: Node | undefined = undefined;
  /** of its level */
  next: Node | undefined = undefined;
  /** a leaf has none */
  children: Node[] = [];

  /** Of a leaf, how many keys stand before this one. */
  placeOf(key: Entry): number {
    const at = this.search(key);
    return at >= 0 ? at : ~at;
  }

  /** How many living keys its first entries hold. */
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
 * Keys are given as entries of the table, which need not be in the tree. It changes at the place of the key that was sought last, so that one search
 * serves to look and to change.
 */
export class KeyTree {
  private root: Node;
  private leaf: Node;
  /** in `leaf`, as its search has said */
  private found = 0;

  constructor(private readonly table: KeyTable) {
    this.root = this.leaf = new Node(table).hold(table.add(Buffer.alloc(0)), NONE, [], []);
  }

  get living(): number {
    return this.root.living;
  }

  /** @returns NONE where the key is not there */
  seek(key: Entry): Entry {
    this.leaf = this.leafOf(key);
    this.found = this.leaf.search(key);
    return this.found < 0 ? NONE : this.leaf.entryAt(this.found);
  }

  /** The key that was sought, and not found. */
  insert(entry: Entry): void {
    this.leaf.insert(~this.found, entry);
    if (!this.table.isDead(entry)) this.gain(1);
    if (this.leaf.length > RUN_MAX) this.split(this.leaf, ~this.found);
  }

  /** The key that was found has come to life (1) or died (-1). */
  gain(living: number): void {
    for (let node: Node | undefined = this.leaf; node !== undefined; node = node.parent) node.living += living;
  }

  /** The key that was found, which is dead. */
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
   * @param visit returns false to stop. No key may come or go meanwhile.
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

  /** How many living keys stand in low <= key < high. */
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

  /** @param added where the entry stands that was one too many */
  private split(left: Node, added: number): void {
    const { table } = this;
    const { low, high, children } = left;
    const parent = left.parent ?? (this.root = new Node(table).hold(low, high, [low], [left]));
    const entries = left.entries();
    const cut = added === RUN_MAX ? RUN_MAX - APPENDED_ROOM : RUN_MAX / 2;
    // a leaf's fence outlives the key that it is made of
    const fence = children.length > 0 ? entries[cut]! : table.add(table.key(entries[cut]!));
    const right = new Node(table).hold(fence, high, entries.slice(cut), children.slice(cut));
    left.hold(low, fence, entries.slice(0, cut), children.slice(0, cut));
    [right.parent, right.next, left.next] = [parent, left.next, right];
    const at = parent.children.indexOf(left) + 1;
    parent.insert(at, fence);
    parent.children.splice(at, 0, right);
    if (parent.length > RUN_MAX) this.split(parent, at);
  }

  /** Makes one of a child and the next, where there is room or one is empty. */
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
