import { expect, it } from "vitest";
import { characters, charactersBefore } from "./characters.ts";

it("places are counted in characters, wherever one of two halves stands", () => {
  for (const text of ["", "abc", "😀ab", "a😀bc😀d", "ab😀"]) {
    const each = [...text];
    for (let start = 0; start <= each.length + 1; start++) {
      for (const end of [start + 1, start + 2, start + 9, Infinity])
        expect(characters(text, start, end)).toBe(each.slice(start, end).join(""));
      if (start <= each.length) expect(charactersBefore(text, each.slice(0, start).join("").length)).toBe(start);
    }
    // what `index` gets of a part that is not there
    expect(charactersBefore(text, -1)).toBe(-1);
  }
});
