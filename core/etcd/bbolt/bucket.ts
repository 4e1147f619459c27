/**
 * Buckets: named sets of key-value pairs. Each is a B+tree whose header is a value in the parent's tree. A bucket with
 * a single small leaf is stored inside that value ("inline"; bbolt bucket.go).
 */
import { alignedBuffer, compareKeys, setUint64, getUint64, wordsOf } from "./bytes.ts";
import { Cursor, type CursorSource } from "./cursor.ts";
import { BboltError, corruptionError } from "./errors.ts";
import { Item, Node } from "./node.ts";
import {
  alignedCopy,
  type Block,
  BUCKET_FLAG,
  DEEPEST_TREE,
  LARGEST_KEY_BYTES,
  LARGEST_VALUE_BYTES,
  openPage,
  type Page,
  PAGE_HEADER_BYTES,
} from "./page.ts";
import {
  childFor,
  deleteFrom,
  freeTree,
  leafFor,
  putInto,
  rebalance,
  spillTree,
  type Steps,
  tooDeep,
  type TreePages,
} from "./tree.ts";

const BUCKET_HEADER_BYTES = 16;
const DEFAULT_FILL_PERCENT = 0.5;

/** The part of the transaction that a bucket uses. */
export interface BucketPages extends TreePages {
  readonly writable: boolean;
  /** @throws BboltError bbolt.closed, bbolt.read_only */
  mustBeWritable(): void;
}

interface BucketHeader {
  /** page of the tree's root; 0: inline */
  readonly rootPage: number;
  readonly sequence: number;
}

/** @throws BboltError bbolt.page_damaged @param offset of the page that holds the value, for the message */
export function decodeBucketHeader(
  value: Buffer,
  path: string,
  offset: number,
): BucketHeader & { readonly inline: Page | undefined } {
  const refused = (what: string, expected: string, found: string): BboltError =>
    corruptionError("bbolt.page_damaged", path, offset, what, expected, found);
  if (value.length < BUCKET_HEADER_BYTES)
    throw refused("a bucket's header is too short", `${BUCKET_HEADER_BYTES} bytes`, `${value.length} bytes`);
  const copy = alignedCopy(value);
  const words = wordsOf(copy);
  const rootPage = getUint64(words, 0);
  const sequence = getUint64(words, 2);
  if (sequence === Infinity) throw refused("a bucket's sequence", "less than 2^53", "more");
  if (rootPage !== 0) return { rootPage, sequence, inline: undefined };
  if (copy.length < BUCKET_HEADER_BYTES + PAGE_HEADER_BYTES)
    throw refused(
      "an inline bucket is too short",
      `${BUCKET_HEADER_BYTES + PAGE_HEADER_BYTES} bytes`,
      `${copy.length} bytes`,
    );
  const inline = openPage(copy.subarray(BUCKET_HEADER_BYTES), 0, { path, offset });
  if (!inline.leaf) throw refused("an inline bucket is of the wrong type", "leaf", "branch");
  return { rootPage, sequence, inline };
}

export class Bucket implements CursorSource {
  /** Target fill of pages that split at commit, 0.1 to 1; not stored. Raise it for keys that arrive in order. */
  fillPercent = DEFAULT_FILL_PERCENT;
  private readonly opened = new Map<string, Bucket>();
  private node: Node | undefined;

  /** Only transactions and buckets call this. */
  constructor(
    private readonly pages: BucketPages,
    private rootPage: number,
    private storedSequence: number,
    private readonly inline: Page | undefined,
  ) {}

  get path(): string {
    return this.pages.path;
  }

  get pageSize(): number {
    return this.pages.pageSize;
  }

  /** Page of the root as last written; 0 for an inline bucket. */
  get rootPgid(): number {
    return this.rootPage;
  }

  get sequence(): number {
    return this.storedSequence;
  }

  setSequence(sequence: number): void {
    this.pages.mustBeWritable();
    this.loadRoot();
    this.storedSequence = sequence;
  }

  /** The value; undefined if the key is absent or names a bucket. Returns a stable view that must not be modified. */
  get(key: Uint8Array): Buffer | undefined {
    let block = this.root();
    for (let depth = 0; !block.leaf; depth++) {
      if (depth > DEEPEST_TREE) throw tooDeep(this.pages, this.rootPage);
      block = this.child(block, childFor(block.search(key)));
    }
    const found = block.search(key);
    return found < 0 || (block.flagsAt(found) & BUCKET_FLAG) !== 0 ? undefined : block.valueAt(found);
  }

  /**
   * The caller must not modify the key or the value until the transaction is closed.
   * @throws BboltError bbolt.key_required, key_too_large, value_too_large, incompatible_value (the key names a bucket)
   */
  put(key: Buffer, value: Buffer): void {
    this.pages.mustBeWritable();
    if (key.length === 0) throw new BboltError("bbolt.key_required", "key required");
    if (key.length > LARGEST_KEY_BYTES) throw new BboltError("bbolt.key_too_large", "key too large");
    if (value.length > LARGEST_VALUE_BYTES) throw new BboltError("bbolt.value_too_large", "value too large");
    const leaf = leafFor(this.loadRoot(), key, this.pages);
    const found = leaf.search(key);
    if (found >= 0 && (leaf.flagsAt(found) & BUCKET_FLAG) !== 0)
      throw new BboltError("bbolt.incompatible_value", "incompatible value");
    leaf.putAt(found, Item.pair(key, value, 0));
  }

  /** @returns whether the key existed */
  delete(key: Uint8Array): boolean {
    this.pages.mustBeWritable();
    const found = this.find(key);
    if (found === undefined) return false;
    if (found.isBucket) throw new BboltError("bbolt.incompatible_value", "incompatible value");
    return deleteFrom(this.loadRoot(), key, this.pages);
  }

  cursor(): Cursor {
    return new Cursor(this);
  }

  /** The nested bucket; undefined if there is none with that name. */
  bucket(name: Buffer): Bucket | undefined {
    const nameText = name.toString("latin1");
    const known = this.opened.get(nameText);
    if (known !== undefined) return known;
    const found = this.find(name);
    if (found === undefined || !found.isBucket) return undefined;
    const header = decodeBucketHeader(found.value, this.path, this.rootPage * this.pageSize);
    const child = new Bucket(this.pages, header.rootPage, header.sequence, header.inline);
    this.opened.set(nameText, child);
    return child;
  }

  /** @throws BboltError bbolt.name_required, bucket_exists, incompatible_value (the name is a key with a value) */
  createBucket(name: Buffer): Bucket {
    this.pages.mustBeWritable();
    if (name.length === 0) throw new BboltError("bbolt.name_required", "bucket name required");
    const found = this.find(name);
    if (found !== undefined)
      throw found.isBucket
        ? new BboltError("bbolt.bucket_exists", "bucket already exists")
        : new BboltError("bbolt.incompatible_value", "incompatible value");
    const empty = new Node(true, []);
    putInto(this.loadRoot(), name, inlineValue(0, empty), BUCKET_FLAG, this.pages);
    return this.bucket(name) as Bucket;
  }

  createBucketIfAbsent(name: Buffer): Bucket {
    this.pages.mustBeWritable();
    return this.bucket(name) ?? this.createBucket(name);
  }

  /** Deletes a bucket and all its contents. @throws BboltError bbolt.bucket_not_found, incompatible_value */
  deleteBucket(name: Buffer): void {
    this.pages.mustBeWritable();
    const found = this.find(name);
    if (found === undefined) throw new BboltError("bbolt.bucket_not_found", "bucket not found");
    if (!found.isBucket) throw new BboltError("bbolt.incompatible_value", "incompatible value");
    const child = this.bucket(name) as Bucket;
    const nested = [...child.entries()].filter((entry) => entry.isBucket).map((entry) => entry.key);
    for (const inner of nested) child.deleteBucket(inner);
    if (child.rootPage !== 0) freeTree(child.node ?? this.pages.page(child.rootPage), this.pages);
    this.opened.delete(name.toString("latin1"));
    deleteFrom(this.loadRoot(), name, this.pages);
  }

  /** All pairs in byte order, nested buckets (with their header as value) among them. */
  *entries(): IterableIterator<{ readonly key: Buffer; readonly value: Buffer; readonly isBucket: boolean }> {
    const cursor = this.cursor();
    for (let more = cursor.first(); more; more = cursor.next())
      yield { key: cursor.key, value: cursor.value, isBucket: cursor.isBucket };
  }

  /** Its leaves as they were last written, in byte order. */
  *leaves(page = this.inline ?? this.pages.page(this.rootPage), depth = 0): IterableIterator<Page> {
    if (depth > DEEPEST_TREE) throw tooDeep(this.pages, this.rootPage);
    if (page.leaf) yield page;
    else
      for (let index = 0; index < page.count; index++)
        yield* this.leaves(this.pages.page(page.pgidAt(index)), depth + 1);
  }

  root(): Block {
    return this.node ?? this.inline ?? this.pages.page(this.rootPage);
  }

  child(parent: Block, index: number): Block {
    if (parent instanceof Node) {
      const child = parent.items[index]?.child;
      if (child !== undefined) return child;
    }
    return this.pages.page(parent.pgidAt(index));
  }

  /** At commit: merges underfull nodes in this bucket and its nested buckets. */
  *rebalanceAll(): Steps<void> {
    if (this.node !== undefined) this.node = yield* rebalance(this.node, this.fillPercent, this.pages);
    for (const child of this.opened.values()) yield* child.rebalanceAll();
  }

  /** At commit: writes the changed nested buckets and stores their new headers in this bucket's tree. */
  *spillNested(): Steps<void> {
    for (const [name, child] of this.opened) {
      yield* child.spillNested();
      if (child.node === undefined) continue;
      const header = yield* child.spill(child.node);
      putInto(this.loadRoot(), Buffer.from(name, "latin1"), header, BUCKET_FLAG, this.pages);
    }
  }

  /** At commit, for the root bucket, which is never inline. @returns its root page */
  *spillRoot(): Steps<number> {
    yield* this.spillNested();
    if (this.node !== undefined) this.rootPage = yield* spillTree(this.node, this.fillPercent, this.pages);
    return this.rootPage;
  }

  /** @returns the value that represents this bucket in its parent */
  private *spill(root: Node): Steps<Buffer> {
    if (isInlineable(root, this.pageSize)) {
      if (root.pgid !== 0) this.pages.free(root.pgid, root.pages);
      this.rootPage = 0;
      return inlineValue(this.storedSequence, root);
    }
    this.rootPage = yield* spillTree(root, this.fillPercent, this.pages);
    const value = alignedBuffer(BUCKET_HEADER_BYTES);
    writeHeader(value, this.rootPage, this.storedSequence);
    return value;
  }

  private loadRoot(): Node {
    this.node ??= Node.fromPage(this.inline ?? this.pages.page(this.rootPage));
    return this.node;
  }

  private find(key: Uint8Array): { readonly value: Buffer; readonly isBucket: boolean } | undefined {
    const cursor = this.cursor();
    if (!cursor.seek(key) || compareKeys(cursor.key, key) !== 0) return undefined;
    return { value: cursor.value, isBucket: cursor.isBucket };
  }
}

function writeHeader(value: Buffer, rootPage: number, sequence: number): void {
  const words = wordsOf(value);
  setUint64(words, 0, rootPage);
  setUint64(words, 2, sequence);
}

function inlineValue(sequence: number, root: Node): Buffer {
  const image = root.encode(0, 0, root.size());
  const value = alignedBuffer(BUCKET_HEADER_BYTES + image.data.length);
  writeHeader(value, 0, sequence);
  image.data.copy(value, BUCKET_HEADER_BYTES);
  return value;
}

/** One leaf, no nested bucket, and an image of at most a quarter page. */
function isInlineable(root: Node, pageSize: number): boolean {
  if (!root.leaf) return false;
  let size = PAGE_HEADER_BYTES;
  for (const item of root.items) {
    size += item.bytes;
    if ((item.flags & BUCKET_FLAG) !== 0 || size > pageSize / 4) return false;
  }
  return true;
}
