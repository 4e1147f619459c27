/**
 * Finds all wordings in a text in one pass, by a rolling hash of five characters. Spaces and digits are ignored, because
 * wrapping loses or adds spaces, and numbers vary.
 */

interface Wording {
  /** of its entry */
  readonly position: number;
  /** the text between the asterisks */
  readonly parts: readonly string[];
  /** the longest part, whose last five characters are hashed */
  readonly anchor: Buffer;
}

function nextHash(hash: number, byte: number): number {
  return ((hash << 3) ^ byte) & 0x7fff;
}

export class WordingIndex<Entry extends { readonly wordings: readonly string[] }> {
  private readonly wordings = new Map<number, Wording[]>();
  /** Much faster than the map, for the test at every character. */
  private readonly hasHash = new Uint8Array(0x8000);
  private bytes = Buffer.alloc(0);

  constructor(private readonly entries: readonly Entry[]) {
    for (const [position, { wordings }] of entries.entries()) {
      for (const wording of wordings) {
        const parts = wording.replace(/[ \d]/g, "").split("*");
        const anchor = Buffer.from(parts.toSorted((a, b) => b.length - a.length)[0]!);
        const hash = anchor.reduce(nextHash, 0);
        this.wordings.set(hash, [...(this.wordings.get(hash) ?? []), { position, parts, anchor }]);
        this.hasHash[hash] = 1;
      }
    }
  }

  /** In the order of the entries. */
  entriesIn(text: string): Entry[] {
    if (this.bytes.length < text.length) this.bytes = Buffer.alloc(2 * text.length);
    const { bytes, hasHash } = this;
    const found: Wording[] = [];
    let kept = 0;
    for (let at = 0, hash = 0, end = bytes.write(text, "latin1"); at < end; at++) {
      const byte = bytes[at]!;
      if (byte <= 0x20 || (byte >= 0x30 && byte <= 0x39)) continue;
      bytes[kept++] = byte;
      hash = nextHash(hash, byte);
      if (hasHash[hash] === 1) this.collect(hash, kept, found);
    }
    return found.length === 0 ? [] : this.confirm(found, kept);
  }

  private collect(hash: number, end: number, found: Wording[]): void {
    for (const wording of this.wordings.get(hash)!) {
      const { anchor } = wording;
      let same = 0;
      while (same < anchor.length && end >= anchor.length && anchor[same] === this.bytes[end - anchor.length + same])
        same++;
      if (same === anchor.length && !found.includes(wording)) found.push(wording);
    }
  }

  private confirm(found: readonly Wording[], length: number): Entry[] {
    return found
      .filter(({ parts }) => parts.length === 1 || containsInOrder(this.bytes.toString("latin1", 0, length), parts))
      .sort((a, b) => a.position - b.position)
      .map(({ position }) => this.entries[position]!);
  }
}

function containsInOrder(text: string, parts: readonly string[]): boolean {
  let at = 0;
  for (const part of parts) {
    const found = text.indexOf(part, at);
    if (found < 0) return false;
    at = found + part.length;
  }
  return true;
}
