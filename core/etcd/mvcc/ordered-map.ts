/** A map ordered by keys of one char a byte, for point lookups, range walks and counting: a B+ tree whose nodes know how many keys they hold. */
import { KeyRun } from "./key-run.ts";

const NODE_MAX = 128;
const NODE_MIN = 32;

/** A leaf has keys and their values. A branch has its children by their low fences, of which the first is its own. */
class Node<V> extends KeyRun<V | Node<V>> {
  /** keys in all of its leaves */
  size = 0;

  constructor(
    readonly isLeaf: boolean,
    low: string,
    high: string | undefined,
  ) {
    super(low, high);
  }

  childAt(at: number): Node<V> {
    return this.valueAt(at) as Node<V>;
  }

  /** Of a leaf, how many keys stand before this one. Of a branch, the child that it belongs to. */
  placeOf(key: string): number {
    const at = this.search(key);
    if (at >= 0) return at;
    return this.isLeaf ? ~at : ~at - 1;
  }

  /** How many keys its first entries hold. */
  sizeBefore(end: number): number {
    if (this.isLeaf) return end;
    let size = 0;
    for (let at = 0; at < end; at++) size += this.childAt(at).size;
    return size;
  }
}

export class OrderedMap<V> {
  private root = new Node<V>(true, "", undefined);

  get size(): number {
    return this.root.size;
  }

  get(key: string): V | undefined {
    let node = this.root;
    while (!node.isLeaf) node = node.childAt(node.placeOf(key));
    const at = node.search(key);
    return at < 0 ? undefined : (node.valueAt(at) as V);
  }

  /** Adds a key that is not there, in the search that finds one that is. @returns the value that the key has now */
  add(key: string, value: V): V {
    const { root } = this;
    const found = add(root, key, value);
    if (root.length > NODE_MAX) {
      this.root = new Node<V>(false, "", undefined);
      this.root.insert(0, "", root);
      this.root.size = root.size;
      splitChild(this.root, 0);
    }
    return found;
  }

  delete(key: string): boolean {
    const wasThere = remove(this.root, key);
    if (!this.root.isLeaf && this.root.length === 1) this.root = this.root.childAt(0);
    return wasThere;
  }

  /**
   * Visits low <= key < high in order.
   * @param high undefined: to the end
   * @param visit returns false to stop. The map must not change meanwhile.
   */
  scan(low: string, high: string | undefined, visit: (value: V, key: string) => boolean): void {
    if (high === undefined || low < high) scan(this.root, low, high, visit);
  }

  /** How many keys stand in low <= key < high. */
  countRange(low: string, high: string | undefined): number {
    return Math.max(0, (high === undefined ? this.size : this.rankOf(high)) - this.rankOf(low));
  }

  /** How many keys stand before this one. */
  private rankOf(key: string): number {
    for (let [node, rank] = [this.root, 0]; ;) {
      const at = node.placeOf(key);
      rank += node.sizeBefore(at);
      if (node.isLeaf) return rank;
      node = node.childAt(at);
    }
  }
}

function add<V>(node: Node<V>, key: string, value: V): V {
  if (node.isLeaf) {
    const at = node.search(key);
    if (at >= 0) return node.valueAt(at) as V;
    node.insert(~at, key, value);
    node.size++;
    return value;
  }
  const at = node.placeOf(key);
  const child = node.childAt(at);
  const before = child.size;
  const found = add(child, key, value);
  node.size += child.size - before;
  if (child.length > NODE_MAX) splitChild(node, at);
  return found;
}

function remove<V>(node: Node<V>, key: string): boolean {
  const at = node.isLeaf ? node.search(key) : node.placeOf(key);
  if (at < 0) return false;
  if (node.isLeaf) node.remove(at);
  else if (!remove(node.childAt(at), key)) return false;
  else if (node.childAt(at).length < NODE_MIN && node.length > 1) joinChildren(node, Math.max(0, at - 1));
  node.size--;
  return true;
}

/** @param low undefined, as `high`: that end of the range lies outside of the node @returns false where `visit` has had enough */
function scan<V>(node: Node<V>, low: string | undefined, high: string | undefined, visit: (value: V, key: string) => boolean): boolean {
  const first = low === undefined ? 0 : node.placeOf(low);
  if (node.isLeaf) {
    for (let at = first, end = high === undefined ? node.length : node.placeOf(high); at < end; at++)
      if (!visit(node.valueAt(at) as V, node.keyAt(at))) return false;
    return true;
  }
  for (let at = first, last = high === undefined ? node.length - 1 : node.placeOf(high); at <= last; at++)
    if (!scan(node.childAt(at), at === first ? low : undefined, at === last ? high : undefined, visit)) return false;
  return true;
}

function splitChild<V>(parent: Node<V>, at: number): void {
  const left = parent.childAt(at);
  // appended to: it is left nearly full, as more of the same will follow
  const right = left.split(left.isAppendedTo ? left.length - 8 : left.length >>> 1, (low, high) => new Node<V>(left.isLeaf, low, high));
  right.size = right.sizeBefore(right.length);
  left.size -= right.size;
  parent.insert(at + 1, right.low, right);
}

/** Makes one of a child and the next, where there is room or one is empty. */
function joinChildren<V>(parent: Node<V>, at: number): void {
  const [left, right] = [parent.childAt(at), parent.childAt(at + 1)];
  if (left.length > 0 && right.length > 0 && left.length + right.length > NODE_MAX - NODE_MIN) return;
  left.join(right);
  left.size += right.size;
  parent.remove(at + 1);
}
