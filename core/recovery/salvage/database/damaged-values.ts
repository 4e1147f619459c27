/** Signs that a part of a value did not reach the disk. bbolt has no checksums, so its page still looks valid. */
import { encodingOf, isKubernetesEncoding } from "../../etcd-files/index.ts";
import { endOf, type LeafRecord } from "./slices.ts";

const SECTOR_BYTES = 512;
/** The empty content encoding and content type that end a Kubernetes object. */
const ENVELOPE_END = Buffer.from([0x1a, 0, 0x22, 0]);
const ZEROS = Buffer.alloc(64 * 1024);

export function looksDamaged(record: LeafRecord): boolean {
  // An inline page is not aligned with the disk's sectors.
  return record.page.id !== 0 && (hasZeroedSector(record) || hasStalePadding(record)) && !isBitmap(record.pair.value);
}

/** Kubernetes' bitmap of allocated service addresses is mostly zeros. */
function isBitmap(value: Buffer): boolean {
  const isAllocation = encodingOf(value) === "protobuf" && value.subarray(0, 64).includes("RangeAllocation");
  return isAllocation && value.subarray(-ENVELOPE_END.length).equals(ENVELOPE_END);
}

function hasZeroedSector({ page, at, pair }: LeafRecord): boolean {
  const { data } = page;
  const [start, end] = [page.keyStartAt(at), endOf(page, at)];
  for (let sector = start - (start % SECTOR_BYTES) + SECTOR_BYTES; sector < end; sector += SECTOR_BYTES) {
    if (data[sector] !== 0 || !isZero(data.subarray(sector, sector + SECTOR_BYTES))) continue;
    // Kubernetes' protobuf always ends with a zero, and one of 256 encrypted values does.
    if (end - sector === 1 && isKubernetesEncoding(encodingOf(pair.value))) return false;
    // A value of only zeros, which begins in an intact sector.
    return !(isZero(pair.value) && pair.value.length > 0 && pair.value.byteOffset - data.byteOffset < sector - 8);
  }
  return false;
}

/** bbolt fills the rest of a leaf's last page with zeros. In a stale page, they begin too late or too early. */
function hasStalePadding({ page, at, pair }: LeafRecord): boolean {
  if (page.overflow === 0 || at < page.count - 1) return false;
  const end = endOf(page, at);
  return !isZero(page.data.subarray(end)) || (isZero(page.data.subarray(end - 8, end)) && !isZero(pair.value));
}

/** Whether its value fills a whole page, whose content nothing in the file can verify. */
export function fillsPage({ page, at }: LeafRecord, pageSize: number): boolean {
  return Math.floor(endOf(page, at) / pageSize) - Math.floor(page.keyStartAt(at) / pageSize) > 1;
}

/** Whether it ends in an overflow page, in which no later record shows that the page is current. */
export function endsLeafInOverflow({ page, at }: LeafRecord, pageSize: number): boolean {
  return at === page.count - 1 && Math.floor(endOf(page, at) / pageSize) > Math.floor(page.keyStartAt(at) / pageSize);
}

function isZero(bytes: Buffer): boolean {
  for (let at = 0; at < bytes.length; at += ZEROS.length) {
    const length = Math.min(ZEROS.length, bytes.length - at);
    if (bytes.compare(ZEROS, 0, length, at, at + length) !== 0) return false;
  }
  return true;
}
