/** bbolt stats: page counts and page utilization of buckets. */
import { decodeBucketHeader } from "../../etcd/bbolt/bucket.ts";
import { BUCKET_FLAG, DEEPEST_TREE, type Page, PAGE_HEADER_BYTES } from "../../etcd/bbolt/page.ts";
import type { Transaction } from "../../etcd/bbolt/transaction.ts";
import type { Command } from "../cobra/command.ts";
import { runSteps, type Steps } from "../long-work.ts";
import { failure, withReadTransaction } from "./source.ts";

function usedBytes(page: Page): number {
  const last = page.count - 1;
  return last < 0
    ? PAGE_HEADER_BYTES
    : page.keyStartAt(last) + page.keySizeAt(last) + (page.leaf ? page.valueSizeAt(last) : 0);
}

/** In single precision, as in upstream bbolt. */
const withShare = (part: number, whole: number): string =>
  `${part} (${whole === 0 ? 0 : Math.trunc(Math.fround(Math.fround(Math.fround(part) * 100) / Math.fround(whole)))}%)`;

class Census {
  private readonly branch = { pages: 0, overflow: 0, used: 0 };
  private readonly leaf = { pages: 0, overflow: 0, used: 0 };
  private readonly inline = { buckets: 0, used: 0 };
  private outermost = 0;
  private buckets = 0;
  private keys = 0;
  private levels = 0;

  constructor(private readonly transaction: Transaction) {}

  /** Counts the top-level buckets whose names have the prefix. */
  *count(prefix: string): Steps<void> {
    for (const { key, value } of this.transaction.root.entries()) {
      if (!key.toString().startsWith(prefix)) continue;
      this.outermost++;
      yield* this.bucket(value, 1);
    }
  }

  text(): string {
    const { branch, leaf, inline } = this;
    const room = ({ pages, overflow }: typeof leaf): number => (pages + overflow) * this.transaction.pageSize;
    return `Aggregate statistics for ${this.outermost} buckets

Page count statistics
\tNumber of logical branch pages: ${branch.pages}
\tNumber of physical branch overflow pages: ${branch.overflow}
\tNumber of logical leaf pages: ${leaf.pages}
\tNumber of physical leaf overflow pages: ${leaf.overflow}
Tree statistics
\tNumber of keys/value pairs: ${this.keys}
\tNumber of levels in B+tree: ${this.levels}
Page size utilization
\tBytes allocated for physical branch pages: ${room(branch)}
\tBytes actually used for branch data: ${withShare(branch.used, room(branch))}
\tBytes allocated for physical leaf pages: ${room(leaf)}
\tBytes actually used for leaf data: ${withShare(leaf.used, room(leaf))}
Bucket statistics
\tTotal number of buckets: ${this.buckets}
\tTotal number on inlined buckets: ${withShare(inline.buckets, this.buckets)}
\tBytes used for inlined buckets: ${withShare(inline.used, leaf.used)}
`;
  }

  private *bucket(header: Buffer, level: number): Steps<void> {
    const { rootPage, inline } = decodeBucketHeader(header, this.transaction.path, 0);
    this.buckets++;
    if (inline === undefined) return yield* this.tree(rootPage, level);
    this.inline.buckets++;
    this.inline.used += usedBytes(inline);
    this.keys += inline.count;
    this.levels = Math.max(this.levels, level);
  }

  private *tree(id: number, level: number): Steps<void> {
    yield;
    if (level > DEEPEST_TREE) throw failure(`page ${id} is part of a cycle`);
    const page = this.transaction.page(id);
    const kind = page.leaf ? this.leaf : this.branch;
    kind.pages++;
    kind.overflow += page.overflow;
    kind.used += usedBytes(page);
    this.levels = Math.max(this.levels, level);
    if (page.leaf) this.keys += page.count;
    for (let index = 0; index < page.count; index++) {
      if (!page.leaf) yield* this.tree(page.pgidAt(index), level + 1);
      else if (page.flagsAt(index) === BUCKET_FLAG) yield* this.bucket(page.valueAt(index), level + 1);
    }
  }
}

export const statsCommand: Command = {
  use: "stats <bbolt-file>",
  short: "Prints page, key and byte counts for all buckets, or for those with the prefix given as the second argument",
  refuses: ({ length }) =>
    length === 1 || length === 2 ? undefined : `accepts between 1 and 2 arg(s), received ${length}`,
  run: withReadTransaction(async (transaction, flags, io) => {
    const census = new Census(transaction);
    await runSteps(io, census.count(flags.args[1] ?? ""));
    io.stdout.write(census.text());
  }),
};
