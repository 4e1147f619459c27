/**
 * bbolt's consistency check, with its messages (bbolt tx_check.go): every page is either referenced once or free, and
 * keys are in order. Where bbolt would panic on a page, the error message is reported instead.
 */
import { type Bucket, decodeBucketHeader } from "./bucket.ts";
import { compareKeys } from "./bytes.ts";
import type { Database } from "./database.ts";
import { BboltError } from "./errors.ts";
import { BUCKET_FLAG, DEEPEST_TREE, type Page } from "./page.ts";
import { PageSet } from "./page-set.ts";
import type { Transaction } from "./transaction.ts";

/** One message per problem, with undefined before each page that is read. */
type Findings<T = void> = Generator<string | undefined, T>;

/** @param transaction a read transaction on the last commit of `database` */
function* check(database: Database, transaction: Transaction): Findings {
  const walk = new CheckWalk(database, transaction);
  yield* walk.freelist();
  yield* walk.bucket(transaction.root.rootPgid);
  yield* walk.accounts();
}

/**
 * Reads the whole database, and yields between pages.
 * @param transaction a read transaction on the last commit of `database`
 * @returns one message per problem
 */
export function* problemsInSteps(database: Database, transaction: Transaction): Generator<undefined, string[]> {
  const problems: string[] = [];
  for (const finding of check(database, transaction)) {
    if (finding === undefined) yield;
    else problems.push(finding);
  }
  return problems;
}

/** All problems at once. */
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

  /** One bucket's tree, then the buckets nested in it. */
  *bucket(root: number): Findings {
    if (root === 0) return;
    const nested: number[] = [];
    yield* this.pages([root], nested);
    yield* this.keyOrder(root, undefined, undefined, []);
    for (const inner of nested) yield* this.bucket(inner);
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

  private *pages(stack: readonly number[], nested: number[]): Findings {
    yield;
    const id = stack.at(-1) as number;
    if (stack.length > DEEPEST_TREE) return;
    if (id >= this.hwm) {
      yield `page ${id}: out of bounds: ${this.hwm} (stack: [${stack.join(" ")}])`;
      return;
    }
    let page: Page;
    try {
      page = this.transaction.page(id);
    } catch (error) {
      this.reached.addRange(id, 1);
      yield messageOf(error);
      return;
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
    // Do not descend into a page twice: a cycle would loop forever.
    if (again) return;
    for (let index = 0; index < page.count; index++) {
      if (!page.leaf) yield* this.pages([...stack, page.pgidAt(index)], nested);
      else if ((page.flagsAt(index) & BUCKET_FLAG) !== 0) {
        try {
          nested.push(
            decodeBucketHeader(page.valueAt(index), this.database.path, id * this.database.pageSize).rootPage,
          );
        } catch (error) {
          yield messageOf(error);
        }
      }
    }
  }

  /** Keys of a subtree are ascending, not less than `least` and less than `limit`. @returns the last key */
  private *keyOrder(
    id: number,
    least: Buffer | undefined,
    limit: Buffer | undefined,
    above: readonly number[],
  ): Findings<Buffer | undefined> {
    yield;
    const stack = [...above, id];
    if (stack.length > DEEPEST_TREE || id >= this.hwm) return undefined;
    let page: Page;
    try {
      page = this.transaction.page(id);
    } catch (error) {
      // Already reported by the page walk.
      if (error instanceof BboltError) return undefined;
      throw error;
    }
    let previous = least;
    for (let index = 0; index < page.count; index++) {
      const key = page.keyAt(index);
      const where = page.leaf ? `leaf page(${id})` : `branch page(${page.pgidAt(index)})`;
      const element = `key[${index}]=(hex)${hex(key)} on ${where}`;
      const stackText = `[${stack.join(" ")}]`;
      if (previous !== undefined) {
        const order = compareKeys(previous, key);
        if (index === 0 && order > 0)
          yield `the first ${element} needs to be >= the key in the ancestor (${hex(previous)}). Stack: ${stackText}`;
        const relation = order > 0 ? "<" : "=";
        if (index > 0 && order >= 0)
          yield `${element} needs to be > (found ${relation}) than previous element (hex)${hex(previous)}. Stack: ${stackText}`;
      }
      if (limit !== undefined && compareKeys(key, limit) >= 0)
        yield `${element} needs to be < than key of the next element in ancestor (hex)${hex(previous)}. Pages stack: ${stackText}`;
      if (page.leaf) previous = key;
      else
        previous =
          (yield* this.keyOrder(
            page.pgidAt(index),
            key,
            index + 1 < page.count ? page.keyAt(index + 1) : limit,
            stack,
          )) ?? key;
    }
    return previous;
  }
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
