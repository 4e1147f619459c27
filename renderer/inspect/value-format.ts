/** The display formats of a value. */
export type ValueFormat = "text" | "json" | "hex";
