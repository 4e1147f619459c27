/** The replacement of `s`: literal text, back-references and case conversion. */
import { readEscape } from "../text/escapes.ts";

type Case = "U" | "L" | "u" | "l" | "E";

type Piece = { readonly text: string } | { readonly group: number } | { readonly turn: Case };

export class Replacement {
  private readonly pieces: Piece[] = [];
  /** the highest group number that it references */
  readonly groups: number;
  private readonly turnsCase: boolean;

  constructor(text: string) {
    let plain = "";
    const add = (piece: Piece): void => {
      if (plain !== "") this.pieces.push({ text: plain });
      plain = "";
      this.pieces.push(piece);
    };
    for (let at = 0; at < text.length; at++) {
      const char = text[at]!;
      if (char === "&") add({ group: 0 });
      else if (char !== "\\") plain += char;
      else {
        const letter = text[++at] ?? "";
        const escaped = readEscape(text.slice(at));
        if (/\d/.test(letter)) add({ group: Number(letter) });
        else if (/[ULulE]/.test(letter)) add({ turn: letter as Case });
        else {
          plain += escaped?.text ?? letter;
          at += (escaped?.length ?? 1) - 1;
        }
      }
    }
    if (plain !== "") this.pieces.push({ text: plain });
    this.groups = Math.max(0, ...this.pieces.map((piece) => ("group" in piece ? piece.group : 0)));
    this.turnsCase = this.pieces.some((piece) => "turn" in piece);
  }

  for(found: RegExpExecArray): string {
    let made = "";
    if (!this.turnsCase) {
      for (const piece of this.pieces)
        made += "text" in piece ? piece.text : "group" in piece ? (found[piece.group] ?? "") : "";
      return made;
    }
    let all: Case = "E";
    let first: Case = "E";
    for (const piece of this.pieces) {
      if ("turn" in piece) {
        if (piece.turn === "u" || piece.turn === "l") first = piece.turn;
        else all = piece.turn;
        continue;
      }
      const text = turned("text" in piece ? piece.text : (found[piece.group] ?? ""), all);
      if (text === "") continue;
      const [start = ""] = text;
      made += turned(start, first) + text.slice(start.length);
      first = "E";
    }
    return made;
  }
}

function turned(text: string, to: Case): string {
  return to === "U" || to === "u" ? text.toUpperCase() : to === "L" || to === "l" ? text.toLowerCase() : text;
}
