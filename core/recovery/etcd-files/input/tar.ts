/**
 * The regular files of a tar archive, as far as it is readable. tar-stream handles the format.
 *
 * Its documented API cannot recover a truncated entry: it drops buffered data when the input ends early, and does not
 * say where an entry begins. So this relies on its buffer size and on `byteOffset`, and package.json pins its version.
 */
import { pipeline } from "node:stream/promises";
import { extract, type Header } from "tar-stream";
import type { ArchiveEntry, Chunks, ReportProblem } from "./chunks.ts";

const BLOCK_BYTES = 512;
/** More than tar-stream buffers. */
const PADDING = { chunks: 4, bytes: 64 * 1024 } as const;

/** `byteOffset` is where the entry's data begins. A type that tar-stream does not know is null. */
type PlacedHeader = Omit<Header, "type"> & { readonly byteOffset: number; readonly type: Header["type"] | null };

/** @param onLink receives the name of each symbolic link, which is not an entry */
export async function* tarEntries(
  source: Chunks,
  report: ReportProblem,
  onLink?: (name: string) => void,
): AsyncIterable<ArchiveEntry> {
  /** The archive's size, once the source has ended. */
  let size = Infinity;
  let failure: { readonly error: unknown } | undefined;

  /** tar-stream discards the data that it has buffered when its input ends early. Zeros push that data out first. */
  async function* padded(): Chunks {
    let bytes = 0;
    try {
      for await (const chunk of source) {
        bytes += chunk.length;
        yield chunk;
      }
    } catch (error) {
      failure = { error };
    }
    size = bytes;
    for (let count = 0; count < PADDING.chunks; count++) yield Buffer.alloc(PADDING.bytes);
  }

  /** Ends where the archive does. Leaving it early does not destroy the entry, which would end the archive. */
  async function* dataOf(entry: AsyncIterator<Buffer>, cursor: { position: number }): Chunks {
    while (cursor.position < size) {
      const next = await entry.next();
      if (next.done === true) break;
      const chunk = next.value.subarray(0, size - cursor.position);
      cursor.position += chunk.length;
      yield chunk;
    }
    if (failure !== undefined) throw failure.error;
  }

  const archive = extract();
  // An error reaches the loop below.
  pipeline(padded(), archive).catch(() => undefined);
  /** Of the last entry's data. */
  let end = 0;
  let invalid = false;
  try {
    for await (const entry of archive) {
      const header = entry.header as PlacedHeader;
      const { name, type, size: bytes, byteOffset } = header;
      const data = (entry as AsyncIterable<Buffer>)[Symbol.asyncIterator]();
      const cursor = { position: byteOffset };
      const content = (): Chunks => dataOf(data, cursor);
      end = byteOffset + (type === "directory" ? 0 : bytes);
      if (isSparse(header)) yield { name: name.replace(/GNUSparseFile\.\d+\//, ""), bytes, content: "sparse" };
      else if (type === "file" || type === "contiguous-file") yield { name, bytes, content };
      else if (type === "symlink") onLink?.(name);
      for await (const unread of content()) void unread;
      if (end > size) break;
    }
  } catch {
    invalid = true;
  }
  if (failure !== undefined) throw failure.error;
  if (end > size || (invalid && size - end < 2 * BLOCK_BYTES)) report("the tar archive is truncated");
  else if (invalid) report("the tar archive has a corrupt header");
}

/** The data of such an entry lacks its holes. GNU tar gives it a type of its own, and pax marks it with attributes. */
function isSparse({ type, size, pax }: PlacedHeader): boolean {
  return (type === null && size > 0) || Object.keys(pax ?? {}).some((key) => key.startsWith("GNU.sparse."));
}
