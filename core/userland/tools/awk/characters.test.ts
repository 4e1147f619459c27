import { expect, it } from "vitest";
import { characters, charactersBefore } from "./characters.ts";

it("counts positions in characters, wherever a surrogate pair occurs", () => {
  for (const text of ["", "abc", "😀ab", "a😀bc😀d", "ab😀"]) {
    const each = [...text];
    for (let start = 0; start <= each.length + 1; start++) {
      for (const end of [start + 1, start + 2, start + 9, Infinity])
        expect(characters(text, start, end)).toBe(each.slice(start, end).join(""));
      if (start <= each.length) expect(charactersBefore(text, each.slice(0, start).join("").length)).toBe(start);
    }
    // the position that `index` gets for a missing substring
    expect(charactersBefore(text, -1)).toBe(-1);
  }
});
