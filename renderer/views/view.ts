/** The metadata of a view, available before its code is loaded. */
export interface ViewEntry {
  /** The position in the rail, from the top. For the first nine it is also the keyboard shortcut. */
  readonly at: number;
  readonly name: string;
  /** An SVG path for a 16 by 16 box with a stroke width of 1.5. */
  readonly icon: string;
}
