/** JSON for a terminal. */

/** `JSON.stringify` leaves these as they are, but a terminal or a viewer acts on them. */
const CONTROLS = /[\u007f-\u009f\u2028\u2029\p{Bidi_Control}]/gu;

/** Indented JSON in which every control character is escaped. It parses to the same value. */
export function plainJson(value: unknown): string {
  return JSON.stringify(value, null, 2).replace(
    CONTROLS,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}
