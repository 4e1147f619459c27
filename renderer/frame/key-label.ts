/** Labels a key press for presenter mode, with its modifiers. Keys that must not be shown get "". */

/** Matches the elements that accept text, which excludes sliders, checkboxes and radio buttons. */
export const TEXT_FIELDS =
  "input:not([type=range], [type=checkbox], [type=radio]), textarea, select, [contenteditable]";

const names: Readonly<Record<string, string>> = {
  " ": "Space",
  ArrowUp: "↑",
  ArrowDown: "↓",
  ArrowLeft: "←",
  ArrowRight: "→",
  Escape: "Esc",
  Delete: "Del",
};
const HELD = new Set(["Control", "Shift", "Alt", "Meta", "AltGraph", "CapsLock", "Dead", "Process", "Unidentified"]);

/** The fields of a KeyboardEvent that are used here. */
interface Pressed {
  readonly key: string;
  readonly ctrlKey: boolean;
  readonly altKey: boolean;
  readonly metaKey: boolean;
  readonly shiftKey: boolean;
}

/** @param typing the key goes to a field or a terminal, which displays the character itself */
export function keyPressLabel(event: Pressed, typing: boolean): string {
  if (HELD.has(event.key)) return "";
  const letter = event.key.length === 1;
  const modified = event.ctrlKey || event.altKey || event.metaKey;
  if (typing && letter && !modified) return "";
  const held = [
    event.ctrlKey && "Ctrl",
    event.altKey && "Alt",
    event.metaKey && "Meta",
    event.shiftKey && (!letter || modified) && "Shift",
  ].filter((one): one is string => one !== false);
  const name = names[event.key] ?? (letter ? event.key.toUpperCase() : event.key);
  return [...held, name].join(" ");
}
