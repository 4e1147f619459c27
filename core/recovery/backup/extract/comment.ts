/** Text for the comments that the printed commands read. A line break of any kind would end such a comment. */
import { jsonText } from "../../../kubernetes/schema/json-text.ts";

export function fitsInComment(text: string): boolean {
  return !/[^ -~]/.test(text);
}

/** In printable ASCII. */
export function commentJson(value: unknown): string {
  return jsonText(value).replace(
    /[^ -~]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}
