/**
 * bbolt's consistency check, with its messages (bbolt tx_check.go): every page is either referenced once or free, and
 * keys are in order. Where bbolt would panic on a page, the error message is reported instead.
 */
import { type Bucket, decodeBucketHeader } from "./bucket.ts";
import { compareKeys, compareRanges, ScratchBuffer } from "./bytes.ts";
import type { Database } from "./database.ts";
import { BboltError } from "./errors.ts";
import { BUCKET_FLAG, DEEPEST_TREE, type Page } from "./page.ts";
import { PageSet } from "./page-set.ts";
import type { Transaction } from "./transaction.ts";
import { tooDeep } from "./tree.ts";

/** One message per problem, with undefined before each page that is read. */
type Findings<T = void> = Generator<string | undefined, T>;

/** Receives the contents of the top-level buckets in key order, so that a caller need not read the file again. */
export interface ContentVisitor {
  bucket(name: Buffer): void;
  /** A leaf of the last bucket; valid only during the call. */
  leaf(page: Page): void;
}

interface NestedBucket {
  readonly name: Buffer;
  readonly rootPage: number;
  readonly inline: Page | undefined;
}

/** The state of the walk through one bucket's tree. */
interface TreeWalk {
  readonly visitor: ContentVisitor | undefined;
  readonly nested: NestedBucket[];
  /** bbolt reports these after the tree's other problems */
  readonly orderProblems: string[];
}

/** @param transaction a read transaction on the last commit of `database` */
function* check(database: Database, transaction: Transaction, visitor?: ContentVisitor): Findings {
  const walk = new CheckWalk(database, transaction);
  yield* walk.freelist();
  for (const { name, rootPage, inline } of yield* walk.tree(transaction.root.rootPgid)) {
    visitor?.bucket(name);
    if (inline !== undefined) visitor?.leaf(inline);
    else yield* walk.bucket(rootPage, visitor);
  }
  yield* walk.accounts();
}

/**
 * Reads each page once, and yields between pages.
 * @param transaction a read transaction on the last commit of `database`
 * @returns one message per problem
 */
export function* problemsInSteps(
  database: Database,
  transaction: Transaction,
  visitor?: ContentVisitor,
): Generator<undefined, string[]> {
  const problems: string[] = [];
  for (const finding of check(database, transaction, visitor)) {
    if (finding === undefined) yield;
    else problems.push(finding);
  }
  return problems;
}

/** Collects all problems in a list. */
export function problemsOf(database: Database): string[] {
  const transaction = database.beginRead();
  try {
    return [...check(database, transaction)].filter((finding) => finding !== undefined);
  } finally {
    transaction.rollback();
  }
}

class CheckWalk {
  private readonly reached = new PageSet();
  private readonly hwm: number;
  /** one for each level of a tree */
  private readonly scratch: ScratchBuffer[] = [];
  private stored: ReadonlySet<number> | undefined;

  constructor(
    private readonly database: Database,
    private readonly transaction: Transaction,
  ) {
    this.hwm = transaction.meta.hwm;
    this.reached.addRange(0, 2);
  }

  /** Checks the stored freelist, if there is one. */
  *freelist(): IterableIterator<string> {
    const { freelist } = this.transaction.meta;
    if (freelist === undefined) return;
    try {
      this.reached.addRange(freelist, this.database.pagesOf(freelist));
      this.stored = new Set(this.database.storedFreePages());
    } catch (error) {
      yield messageOf(error);
    }
  }

  /** Checks one bucket's tree, then its nested buckets. */
  *bucket(root: number, visitor?: ContentVisitor): Findings {
    for (const { rootPage } of yield* this.tree(root, visitor)) yield* this.bucket(rootPage);
  }

  /** @returns the buckets in the tree's leaves */
  *tree(root: number, visitor?: ContentVisitor): Findings<NestedBucket[]> {
    const walk: TreeWalk = { visitor, nested: [], orderProblems: [] };
    if (root !== 0) yield* this.subtree(walk, [root], undefined, undefined);
    yield* walk.orderProblems;
    return walk.nested;
  }

  /** Reports pages below hwm that are neither reachable nor free. */
  *accounts(): IterableIterator<string> {
    for (let id = 2; id < this.hwm; id++)
      if (!this.reached.has(id) && this.isFree(id) === false) yield `page ${id}: unreachable unfreed`;
  }

  /** undefined for a read-only database without a stored freelist, where any unreachable page counts as free */
  private isFree(id: number): boolean | undefined {
    return this.database.isFree(id) ?? this.stored?.has(id);
  }

  /** Its keys must be ascending, not less than `least` and less than `limit`. @returns the last key */
  private *subtree(
    walk: TreeWalk,
    stack: readonly number[],
    least: Buffer | undefined,
    limit: Buffer | undefined,
  ): Findings<Buffer | undefined> {
    yield;
    const id = stack.at(-1) as number;
    if (stack.length > DEEPEST_TREE) {
      yield tooDeep(this.database, id).message;
      return undefined;
    }
    if (id >= this.hwm) {
      yield `page ${id}: out of bounds: ${this.hwm} (stack: [${stack.join(" ")}])`;
      return undefined;
    }
    let page: Page;
    try {
      page = this.transaction.scanPage(id, (this.scratch[stack.length - 1] ??= new ScratchBuffer()));
    } catch (error) {
      this.reached.addRange(id, 1);
      yield messageOf(error);
      return undefined;
    }
    let again = false;
    for (let part = id; part <= id + page.overflow; part++) {
      if (this.reached.has(part)) {
        yield `page ${part}: multiple references (stack: [${stack.join(" ")}])`;
        again = true;
      }
    }
    this.reached.addRange(id, page.overflow + 1);
    if (this.isFree(id) === true) yield `page ${id}: reachable freed`;
    if (page.leaf) {
      if (!again) yield* this.visitLeaf(walk, page);
      return checkLeafOrder(walk.orderProblems, page, least, limit, stack);
    }
    // This may be a view of a child's scratch buffer, so it is compared before the next child is read.
    let previous = least;
    for (let index = 0; index < page.count; index++) {
      checkOrder(walk.orderProblems, page, index, previous, limit, stack);
      const key = page.keyAt(index);
      const next = index + 1 < page.count ? page.keyAt(index + 1) : limit;
      // Do not descend into a page twice: a cycle would loop forever.
      previous = again ? key : ((yield* this.subtree(walk, [...stack, page.pgidAt(index)], key, next)) ?? key);
    }
    return previous;
  }

  /** @returns the problems of its bucket headers */
  private visitLeaf({ visitor, nested }: TreeWalk, page: Page): string[] {
    const { path, pageSize } = this.database;
    const problems: string[] = [];
    for (let index = 0; index < page.count; index++) {
      if ((page.flagsAt(index) & BUCKET_FLAG) === 0) continue;
      try {
        const header = decodeBucketHeader(page.valueAt(index), path, page.id * pageSize);
        nested.push({ name: Buffer.from(page.keyAt(index)), ...header });
      } catch (error) {
        problems.push(messageOf(error));
      }
    }
    visitor?.leaf(page);
    return problems;
  }
}

/** `openPage` has checked the order within the page, so usually only its ends are compared. @returns the last key */
function checkLeafOrder(
  problems: string[],
  page: Page,
  least: Buffer | undefined,
  limit: Buffer | undefined,
  stack: readonly number[],
): Buffer | undefined {
  if (page.count === 0) return least;
  checkOrder(problems, page, 0, least, limit, stack);
  const last = page.keyAt(page.count - 1);
  if (limit !== undefined && compareKeys(last, limit) >= 0)
    for (let index = 1; index < page.count; index++)
      checkOrder(problems, page, index, page.keyAt(index - 1), limit, stack);
  return last;
}

/** Adds to `problems` if a key is not between `previous` and `limit`. */
function checkOrder(
  problems: string[],
  page: Page,
  index: number,
  previous: Buffer | undefined,
  limit: Buffer | undefined,
  stack: readonly number[],
): void {
  const start = page.keyStartAt(index);
  const end = start + page.keySizeAt(index);
  const order = previous === undefined ? -1 : compareRanges(previous, 0, previous.length, page.data, start, end);
  const tooLow = index === 0 ? order > 0 : order >= 0;
  const tooHigh = limit !== undefined && compareRanges(page.data, start, end, limit, 0, limit.length) >= 0;
  if (!tooLow && !tooHigh) return;
  const where = page.leaf ? `leaf page(${page.id})` : `branch page(${page.pgidAt(index)})`;
  const element = `key[${index}]=(hex)${hex(page.keyAt(index))} on ${where}`;
  const stackText = `[${stack.join(" ")}]`;
  if (tooLow)
    problems.push(
      index === 0
        ? `the first ${element} needs to be >= the key in the ancestor (${hex(previous)}). Stack: ${stackText}`
        : `${element} needs to be > (found ${order > 0 ? "<" : "="}) than previous element (hex)${hex(previous)}. Stack: ${stackText}`,
    );
  if (tooHigh)
    problems.push(
      `${element} needs to be < than key of the next element in ancestor (hex)${hex(previous)}. Pages stack: ${stackText}`,
    );
}

function hex(key: Buffer | undefined): string {
  return key === undefined ? "" : key.toString("hex");
}

function messageOf(error: unknown): string {
  if (error instanceof BboltError) return error.message;
  throw error;
}

export interface NamedPair {
  /** the path of buckets that leads to the pair */
  readonly names: readonly Buffer[];
  readonly key: Buffer;
  readonly value: Buffer;
}

/** Every pair of a bucket and of those nested in it, for tests and tools. */
export function* allPairs(bucket: Bucket, names: readonly Buffer[] = []): IterableIterator<NamedPair> {
  for (const { key, value, isBucket } of bucket.entries()) {
    if (!isBucket) {
      yield { names, key, value };
      continue;
    }
    const nested = bucket.bucket(key);
    // Iteration found the bucket but a lookup did not: its neighbors are out of order.
    if (nested === undefined) throw new BboltError("bbolt.tree_damaged", `bucket ${hex(key)} is out of key order`);
    yield* allPairs(nested, [...names, key]);
  }
}
