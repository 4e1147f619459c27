/** A word during expansion: fields made of segments that record whether they were quoted. */
import { patternQuoted } from "../tools/text/patterns.ts";

/** text: may be a pattern, is not split; split: of an expansion, may be both; quoted: neither */
export type Kind = "text" | "split" | "quoted";

interface Piece {
  readonly text: string;
  readonly quoted: boolean;
}

export class Fields {
  private readonly done: Piece[][] = [];
  private current: Piece[] | undefined;

  /** @param separators IFS; undefined: it is to be one text */
  constructor(private readonly separators: string | undefined) {}

  get single(): boolean {
    return this.separators === undefined;
  }

  add(text: string, kind: Kind): void {
    if (kind === "split") this.split(text);
    else if (text !== "" || kind === "quoted") (this.current ??= []).push({ text, quoted: kind === "quoted" });
  }

  /** The next piece begins another field. */
  end(): void {
    if (this.current !== undefined) this.done.push(this.current);
    this.current = undefined;
  }

  private split(text: string): void {
    const { separators = "" } = this;
    if (separators === "") {
      if (text !== "") (this.current ??= []).push({ text, quoted: false });
      return;
    }
    for (let at = 0; at < text.length;) {
      let next = at;
      while (next < text.length && !separators.includes(text[next]!)) next++;
      if (next > at) (this.current ??= []).push({ text: text.slice(at, next), quoted: false });
      if (next === text.length) return;
      // blanks around a separator belong to it, and a separator that is no blank ends a field also where there is
      // nothing
      let visible = false;
      for (; next < text.length && separators.includes(text[next]!); next++) {
        if (/[ \t\n]/.test(text[next]!)) continue;
        if (visible) break;
        visible = true;
      }
      if (visible) this.current ??= [];
      this.end();
      at = next;
    }
  }

  /** Each as a pattern: what was quoted stands behind backslashes. */
  patterns(): string[] {
    this.end();
    return this.done.map((field) => field.map(({ text, quoted }) => (quoted ? patternQuoted(text) : text)).join(""));
  }

  /** Each as it is, and its pattern where it has one. */
  finished(): { readonly text: string; readonly pattern: string | undefined }[] {
    this.end();
    return this.done.map((field) => {
      const text = field.length === 1 ? field[0]!.text : field.map((piece) => piece.text).join("");
      // a bracket that does not close is text: `nullglob` is not to take the name of `[` away
      const special = text.includes("]") ? /[*?[]|[@!+]\(/ : /[*?]|[@!+]\(/;
      const isPattern = field.some((piece) => !piece.quoted && special.test(piece.text));
      return {
        text,
        pattern: isPattern
          ? field.map((piece) => (piece.quoted ? patternQuoted(piece.text) : piece.text)).join("")
          : undefined,
      };
    });
  }
}
