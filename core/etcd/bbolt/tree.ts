/**
 * Modifies the B+tree of one bucket in a write transaction: loads pages as nodes, puts and deletes. At commit it merges
 * underfull nodes and writes the loaded ones ("rebalance" and "spill", bbolt node.go).
 */
import { corruptionError } from "./errors.ts";
import { Item, Node } from "./node.ts";
import { DEEPEST_TREE, type Page } from "./page.ts";

/** The part of the transaction that the tree uses. */
export interface TreePages {
  readonly path: string;
  readonly pageSize: number;
  page(id: number): Page;
  /** Frees a page. @throws BboltError if it was already free */
  free(id: number, pages: number): void;
  /** @returns the ID of the first of `pages` new contiguous pages */
  allocate(pages: number): number;
  /** Queues a finished page for writing. */
  write(page: Page): void;
}

/** Incremental work that yields after each node, so that the caller can do other work in between. */
export type Steps<Result> = Generator<undefined, Result>;

/** The child to descend into for a search result: the last whose first key is <= the key, or else the first. */
export function childFor(found: number): number {
  return found >= 0 ? found : Math.max(~found - 1, 0);
}

/** Loads a branch's child as a node. */
function loadChild(parent: Node, index: number, pages: TreePages): Node {
  const item = parent.items[index] as Item;
  item.child ??= Node.fromPage(pages.page(item.pgid));
  return item.child;
}

/** Loads the leaf for `key` and all its ancestors. */
export function leafFor(root: Node, key: Uint8Array, pages: TreePages): Node {
  let node = root;
  for (let depth = 0; !node.leaf; depth++) {
    if (depth > DEEPEST_TREE) throw tooDeep(pages, node.pgid);
    node = loadChild(node, childFor(node.search(key)), pages);
  }
  return node;
}

export function tooDeep(pages: { readonly path: string; readonly pageSize: number }, id: number): Error {
  const what = `the tree at page ${id} contains a cycle`;
  return corruptionError(
    "bbolt.tree_damaged",
    pages.path,
    id * pages.pageSize,
    what,
    `at most ${DEEPEST_TREE} levels`,
    `more`,
  );
}

/**
 * Merges each node that lost items and is underfull (at most half the split threshold, or too few items) with a
 * sibling.
 * @returns the root, which may have changed
 */
export function* rebalance(root: Node, fillPercent: number, pages: TreePages): Steps<Node> {
  const threshold = Math.floor((pages.pageSize * fillPercent) / 2);
  yield* mergeChildren(root, threshold, pages, 0);
  let top = root;
  while (!top.leaf && top.shrunk && top.items.length <= 1) {
    const only = top.items.length === 1 ? loadChild(top, 0, pages) : new Node(true, []);
    release(top, pages);
    only.shrunk = true;
    top = only;
  }
  return top;
}

function* mergeChildren(node: Node, threshold: number, pages: TreePages, depth: number): Steps<void> {
  if (depth > DEEPEST_TREE) throw tooDeep(pages, node.pgid);
  for (const { child } of node.items)
    if (child !== undefined && !child.leaf) yield* mergeChildren(child, threshold, pages, depth + 1);
  for (let index = 0; index < node.items.length;) {
    const child = (node.items[index] as Item).child;
    if (child === undefined || !child.shrunk || !tooSmall(child, threshold)) {
      index++;
    } else if (child.items.length === 0) {
      release(child, pages);
      node.removeAt(index);
      yield;
    } else if (node.items.length === 1) {
      // There is no sibling to merge with. The parent has too few items itself and is merged one level up.
      index++;
    } else {
      const left = index === 0 ? 0 : index - 1;
      mergeInto(node, left, pages);
      index = left + 1;
      yield;
    }
  }
}

function tooSmall(node: Node, threshold: number): boolean {
  const fewest = node.leaf ? 1 : 2;
  return node.items.length <= fewest || node.size() <= threshold;
}

/** Moves all items of the right sibling into `left`. */
function mergeInto(parent: Node, left: number, pages: TreePages): void {
  const target = loadChild(parent, left, pages);
  const source = loadChild(parent, left + 1, pages);
  if (target.leaf !== source.leaf) {
    const kind = (node: Node): string => (node.leaf ? "leaf" : "branch");
    const what = `siblings ${target.pgid} and ${source.pgid} are of different types`;
    throw corruptionError(
      "bbolt.tree_damaged",
      pages.path,
      source.pgid * pages.pageSize,
      what,
      kind(target),
      kind(source),
    );
  }
  for (const item of source.items) target.items.push(item);
  // A merged node is not checked again; the next underfull node is merged into it.
  release(source, pages);
  target.shrunk = false;
  parent.removeAt(left + 1);
}

function release(node: Node, pages: TreePages): void {
  if (node.pgid !== 0) pages.free(node.pgid, node.pages);
  node.pgid = 0;
}

/**
 * Writes all loaded nodes to new pages, children first, and frees their old pages.
 * @returns the page ID of the root
 */
export function* spillTree(root: Node, fillPercent: number, pages: TreePages): Steps<number> {
  let written = yield* spill(root, fillPercent, pages);
  while (written.length > 1) written = yield* spill(new Node(false, written), fillPercent, pages);
  return (written[0] as Item).pgid;
}

/** @returns the items that replace the node in its parent, one per page written */
function* spill(node: Node, fillPercent: number, pages: TreePages): Steps<Item[]> {
  if (!node.leaf) {
    const items: Item[] = [];
    for (const item of node.items) {
      if (item.child === undefined) items.push(item);
      else for (const replacement of yield* spill(item.child, fillPercent, pages)) items.push(replacement);
    }
    node.items = items;
  }
  release(node, pages);
  const written: Item[] = [];
  for (const part of node.split(pages.pageSize, fillPercent)) {
    const count = Math.ceil(part.size() / pages.pageSize);
    const id = pages.allocate(count);
    pages.write(part.encode(id, count - 1, count * pages.pageSize));
    written.push(Item.toPage(part.items[0], id));
    yield;
  }
  return written;
}

/** Frees all pages of a tree, loaded or not. */
export function freeTree(root: Node | Page, pages: TreePages, depth = 0): void {
  if (depth > DEEPEST_TREE) throw tooDeep(pages, root instanceof Node ? root.pgid : root.id);
  if (!root.leaf) {
    for (let index = 0; index < root.count; index++) {
      const child = root instanceof Node ? (root.items[index] as Item).child : undefined;
      freeTree(child ?? pages.page(root.pgidAt(index)), pages, depth + 1);
    }
  }
  if (root instanceof Node) release(root, pages);
  else pages.free(root.id, root.overflow + 1);
}

/** @returns whether the key existed */
export function deleteFrom(root: Node, key: Uint8Array, pages: TreePages): boolean {
  const leaf = leafFor(root, key, pages);
  const found = leaf.search(key);
  if (found < 0) return false;
  leaf.removeAt(found);
  return true;
}

export function putInto(root: Node, key: Buffer, value: Buffer, flags: number, pages: TreePages): void {
  const leaf = leafFor(root, key, pages);
  leaf.putAt(leaf.search(key), Item.pair(key, value, flags));
}
