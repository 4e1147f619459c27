/** Read-only, paginated views of a member's data directory: its files, WAL records and database pages. */

export type DataFileKind = "wal" | "snap" | "database" | "other";

export interface DataFile {
  /** relative to the data directory */
  readonly name: string;
  readonly kind: DataFileKind;
  readonly bytes: number;
  readonly at: number;
}

/** One record of a WAL segment. */
export interface WalRow {
  /** offset of its frame in the file */
  readonly offset: number;
  readonly bytes: number;
  readonly type: "metadata" | "entry" | "state" | "crc" | "snapshot";
  /** the running CRC after this record, in hex */
  readonly crc: string;
  /** 0 if the record has none */
  readonly term: number;
  readonly index: number;
  /** for an entry: put, delete, txn, conf-change, ...; otherwise "" */
  readonly operation: string;
  /** one-line summary */
  readonly words: string;
}

export interface DatabaseMeta {
  readonly page: number;
  /** why the meta page is invalid; "" if it is valid */
  readonly problem: string;
  readonly txid: number;
  readonly root: number;
  /** page of the stored freelist; 0: not stored */
  readonly freelist: number;
  readonly highWater: number;
}

export interface BucketView {
  readonly name: string;
  readonly keys: number;
  readonly branchPages: number;
  /** a leaf and its overflow pages count as one */
  readonly leafPages: number;
  readonly depth: number;
  /** the bucket is stored inside its parent's leaf page */
  readonly inline: boolean;
}

export interface DatabaseView {
  readonly pageSize: number;
  readonly bytes: number;
  readonly metas: readonly DatabaseMeta[];
  readonly txid: number;
  readonly pages: number;
  readonly freePages: number;
  readonly buckets: readonly BucketView[];
}

export type PageKind = "meta" | "freelist" | "branch" | "leaf" | "overflow" | "free";

export interface PageRow {
  readonly id: number;
  readonly kind: PageKind;
  /** "" if the page belongs to no bucket */
  readonly bucket: string;
  /** number of elements */
  readonly count: number;
  /** number of overflow pages */
  readonly overflow: number;
  /** fraction of the page that is in use, 0 to 1 */
  readonly fill: number;
}

/** One key-value pair of a page or bucket, or one child of a branch page. */
export interface PairRow {
  /** printable */
  readonly key: string;
  /** base64; the cursor for the next request */
  readonly rawKey: string;
  readonly bytes: number;
  /** one-line summary */
  readonly words: string;
  /** for a branch: the child's page; otherwise 0 */
  readonly child: number;
}

export interface PageView extends PageRow {
  /** file offset of the page */
  readonly offset: number;
  readonly facts: readonly (readonly [name: string, value: string])[];
  readonly pairs: readonly PairRow[];
  /** number of pairs omitted from `pairs` because of the limit */
  readonly more: number;
  /** the page's first bytes, base64 */
  readonly head: string;
}

export interface SnapFileView {
  readonly term: number;
  readonly index: number;
  readonly bytes: number;
  readonly crc: string;
  /** member IDs in hex */
  readonly voters: readonly string[];
  readonly learners: readonly string[];
  /** the membership as JSON, truncated if long */
  readonly data: string;
  readonly dataBytes: number;
}
