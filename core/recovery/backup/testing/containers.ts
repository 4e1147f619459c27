/** Writes the containers in which backups arrive, including forms that only other programs produce. */
import { buffer } from "node:stream/consumers";
import { crc32, deflateRawSync } from "node:zlib";
import { type Header, pack } from "tar-stream";

export type Files = Readonly<Record<string, Buffer | string>>;

/** Little-endian fields, each given as [width, value]. */
function fields(...values: readonly (readonly [bytes: number, value: number])[]): Buffer {
  return Buffer.concat(
    values.map(([bytes, value]) => {
      const field = Buffer.alloc(8);
      field.writeBigUInt64LE(BigInt(value));
      return field.subarray(0, bytes);
    }),
  );
}

/** @param headers of some of the files, over the defaults */
export function tar(files: Files, headers: Readonly<Record<string, Partial<Header>>> = {}): Promise<Buffer> {
  const archive = pack();
  for (const [name, content] of Object.entries(files)) archive.entry({ name, ...headers[name] }, content);
  archive.finalize();
  return buffer(archive as AsyncIterable<Buffer>);
}

export interface ZipOptions {
  readonly method?: number;
  readonly flags?: number;
  readonly zip64?: boolean;
  /** the size to declare for every file, with zip64 */
  readonly declaredBytes?: number;
  /** a Unix mode, by name */
  readonly modes?: Readonly<Record<string, number>>;
}

/** By default as Go's archive/zip writes it: deflated, with the sizes after the data. */
export function zip(files: Files, { method = 8, flags = 8, zip64, declaredBytes, modes }: ZipOptions = {}): Buffer {
  const parts: Buffer[] = [];
  const directory: Buffer[] = [];
  const length = (buffers: readonly Buffer[]): number => buffers.reduce((sum, part) => sum + part.length, 0);
  for (const [path, content] of Object.entries(files)) {
    const [name, plain] = [Buffer.from(path), Buffer.from(content)];
    const data = method === 8 ? deflateRawSync(plain, { level: 1 }) : plain;
    const common = fields([2, 45], [2, flags], [2, method], [4, 0]);
    const sizes = fields([4, crc32(plain)], [4, data.length], [4, plain.length]);
    const extra = zip64 ? fields([2, 1], [2, 16], [8, declaredBytes ?? plain.length], [8, data.length]) : Buffer.of();
    directory.push(
      fields([4, 0x02014b50], [2, 0x032d]),
      common,
      zip64 ? fields([4, crc32(plain)], [4, 0xffffffff], [4, 0xffffffff]) : sizes,
      fields([2, name.length], [2, extra.length], [6, 0], [2, 0], [2, modes?.[path] ?? 0o100600], [4, length(parts)]),
      name,
      extra,
    );
    parts.push(fields([4, 0x04034b50]), common, flags & 8 ? Buffer.alloc(12) : sizes, fields([4, name.length]));
    parts.push(name, data, ...(flags & 8 ? [fields([4, 0x08074b50]), sizes] : []));
  }
  const [count, start, bytes] = [Object.keys(files).length, length(parts), length(directory)];
  const end64 = [
    fields([4, 0x06064b50], [8, 44], [2, 45], [2, 45], [8, 0], [8, count], [8, count], [8, bytes], [8, start]),
    fields([4, 0x07064b50], [4, 0], [8, start + bytes], [4, 1]),
  ];
  const end = fields(
    [4, 0x06054b50],
    [4, 0],
    [2, count],
    [2, count],
    [4, bytes],
    [4, zip64 ? 0xffffffff : start],
    [2, 0],
  );
  return Buffer.concat([...parts, ...directory, ...(zip64 ? end64 : []), end]);
}

/** One frame of uncompressed blocks, so that a test decides the window and knows where each byte is. */
export function zstd(content: Buffer, windowLog = 17): Buffer {
  const parts = [fields([4, 0xfd2fb528], [1, 0], [1, (windowLog - 10) << 3])];
  for (let at = 0; at < content.length; at += 1 << 17) {
    const block = content.subarray(at, at + (1 << 17));
    parts.push(fields([3, (block.length << 3) | Number(at + block.length === content.length)]), block);
  }
  return Buffer.concat(parts);
}
