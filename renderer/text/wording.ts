/** Formats counts, lists and sentences for UI strings. */
import { count } from "../derive/format.ts";

export const plural = (n: number, one: string, many = `${one}s`): string => `${count(n)} ${n === 1 ? one : many}`;
export const capitalized = (words: string): string => words.charAt(0).toUpperCase() + words.slice(1);
export const list = (names: readonly string[]): string =>
  names.length < 2 ? (names[0] ?? "") : `${names.slice(0, -1).join(", ")} and ${names.at(-1) ?? ""}`;
