/** Estimates the size of the `key` bucket after a defragmentation, which writes its records in order into new pages. */
import { ELEMENT_BYTES, PAGE_HEADER_BYTES } from "../../../etcd/bbolt/page.ts";
import { REVISION_BYTES } from "../../../etcd/mvcc/revision.ts";

/** etcd's FillPercent for a defragmentation, and bbolt's minimum for a page. */
const FILL = 0.9;
const KEYS_MIN = 2;

export class PackedSize {
  private leaves = 0;
  private pages = 0;
  private leafBytes = PAGE_HEADER_BYTES;
  private leafKeys = 0;

  constructor(private readonly pageSize: number) {}

  add(storedBytes: number): void {
    if (this.leafKeys >= KEYS_MIN && this.leafBytes + storedBytes > this.pageSize * FILL) {
      this.leaves++;
      this.pages += Math.ceil(this.leafBytes / this.pageSize);
      this.leafBytes = PAGE_HEADER_BYTES;
      this.leafKeys = 0;
    }
    this.leafBytes += storedBytes;
    this.leafKeys++;
  }

  get bytes(): number {
    const branches = Math.ceil((this.leaves * (ELEMENT_BYTES + REVISION_BYTES)) / (this.pageSize * FILL));
    return (this.pages + Math.ceil(this.leafBytes / this.pageSize) + branches) * this.pageSize;
  }
}
