/**
 * HPACK's Huffman code (RFC 7541 appendix B). The code is canonical: symbols ordered by length and then by value get
 * consecutive codes, so the lengths define it completely.
 */

/** Code lengths in bits of the symbols 0 to 255; the 257th, EOS, is thirty ones. */
const LENGTHS = [
  13, 23, 28, 28, 28, 28, 28, 28, 28, 24, 30, 28, 28, 30, 28, 28, 28, 28, 28, 28, 28, 28, 30, 28, 28, 28, 28, 28, 28,
  28, 28, 28, 6, 10, 10, 12, 13, 6, 8, 11, 10, 10, 8, 11, 8, 6, 6, 6, 5, 5, 5, 6, 6, 6, 6, 6, 6, 6, 7, 8, 15, 6, 12, 10,
  13, 6, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 8, 7, 8, 13, 19, 13, 14, 6, 15, 5, 6, 5, 6,
  5, 6, 6, 6, 5, 7, 7, 6, 6, 6, 5, 6, 7, 6, 5, 5, 6, 7, 7, 7, 7, 7, 15, 11, 14, 13, 28, 20, 22, 20, 20, 22, 22, 22, 23,
  22, 23, 23, 23, 23, 23, 24, 23, 24, 24, 22, 23, 24, 23, 23, 23, 23, 21, 22, 23, 22, 23, 23, 24, 22, 21, 20, 22, 22,
  23, 23, 21, 23, 22, 22, 24, 21, 22, 23, 23, 21, 21, 22, 21, 23, 22, 23, 23, 20, 22, 22, 22, 23, 22, 22, 23, 26, 26,
  20, 19, 22, 23, 22, 25, 26, 26, 26, 27, 27, 26, 24, 25, 19, 21, 26, 27, 27, 26, 27, 24, 21, 21, 26, 26, 28, 27, 27,
  27, 20, 24, 20, 21, 22, 21, 21, 23, 22, 22, 25, 25, 24, 24, 26, 23, 26, 27, 26, 26, 27, 27, 27, 27, 27, 28, 27, 27,
  27, 27, 27, 26,
] as const;
const EOS = 256;
const SHORTEST = 5;
const LONGEST = 30;

// There is no decoder state table: building one added 10 ms to the first request of a process.
/** by symbol */
const codes = new Uint32Array(EOS + 1);
/**
 * by length: its symbols from the highest code down, and the number of higher bit strings that are prefixes of longer
 * codes
 */
const symbols = Array.from({ length: LONGEST + 1 }, (): number[] => []);
const longer = new Int32Array(LONGEST + 1);

for (let symbol = 0; symbol <= EOS; symbol++) symbols[LENGTHS[symbol] ?? LONGEST]!.push(symbol);
for (let length = SHORTEST, next = 0; length <= LONGEST; length++, next *= 2) {
  for (const symbol of symbols[length]!) codes[symbol] = next++;
  symbols[length]!.reverse();
  longer[length] = 2 ** length - next;
}

/** The maximum decoded size of `length` coded bytes. */
export function decodedBytesMax(length: number): number {
  return Math.floor((length * 8) / 5);
}

/**
 * Decodes `from[start, end)` into `to`, which must hold `decodedBytesMax` bytes. Returns the number of bytes written,
 * or -1 if the input is invalid (it contains EOS, or its padding is not a prefix of EOS or is longer than seven bits).
 */
export function decodeHuffman(from: Uint8Array, start: number, end: number, to: Uint8Array): number {
  // bits are inverted: long codes begin with ones, so the accumulator stays small
  let held = 0;
  let bits = 0;
  let length = SHORTEST;
  let written = 0;
  for (let position = start; position < end; position++) {
    held = (held << 8) | (from[position]! ^ 0xff);
    bits += 8;
    while (length <= bits) {
      const rank = (held >> (bits - length)) - longer[length]!;
      if (rank < 0) {
        length++;
        continue;
      }
      const symbol = symbols[length]![rank]!;
      if (symbol === EOS) return -1;
      to[written++] = symbol;
      bits -= length;
      held &= (1 << bits) - 1;
      length = SHORTEST;
    }
  }
  return bits < 8 && held === 0 ? written : -1;
}

/** The coded size of a Latin-1 string, in bytes. */
export function huffmanBytes(text: string): number {
  let bits = 0;
  for (let index = 0; index < text.length; index++) bits += LENGTHS[text.charCodeAt(index) & 0xff]!;
  return (bits + 7) >> 3;
}

/** Writes the coded string at `position` and returns the position after it. */
export function encodeHuffman(text: string, to: Uint8Array, position: number): number {
  let held = 0;
  let bits = 0;
  for (let index = 0; index < text.length; index++) {
    const symbol = text.charCodeAt(index) & 0xff;
    let left = LENGTHS[symbol]!;
    const value = codes[symbol]!;
    // at most 7 bits are pending, and codes are added in pieces that keep the accumulator below 32 bits
    while (left > 0) {
      const take = Math.min(left, 24 - bits);
      held = (held << take) | ((value >>> (left - take)) & ((1 << take) - 1));
      bits += take;
      left -= take;
      while (bits >= 8) {
        bits -= 8;
        to[position++] = (held >>> bits) & 0xff;
      }
      held &= (1 << bits) - 1;
    }
  }
  if (bits > 0) to[position++] = ((held << (8 - bits)) | ((1 << (8 - bits)) - 1)) & 0xff;
  return position;
}
