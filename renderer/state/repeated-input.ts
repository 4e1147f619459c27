/**
 * Makes a double click and a held key act once, in the whole window. The repetition would otherwise reach whatever the
 * first press has put under the pointer or given the focus, such as the button that confirms its question.
 */
import { on } from "svelte/events";

/** Where repetition is intended. Give `data-repeatable` to a control, or a group of controls, that is pressed quickly. */
const REPEATABLE = "[data-repeatable], .xterm, textarea";

const repeatableOf = ({ target }: Event): Element | null =>
  target instanceof Element ? target.closest(REPEATABLE) : null;
const receiverOf = (event: Event): EventTarget | null => repeatableOf(event) ?? event.target;

function drop(event: Event): void {
  event.preventDefault();
  event.stopImmediatePropagation();
}

/** @returns a function that ends it */
export function ignoreRepeatedInput(): () => void {
  let firstClicked: EventTarget | null = null;
  let firstPressed: EventTarget | null = null;

  /** On the same element, a further press selects a word. Elsewhere it would move the focus, or close a dialog. */
  function onMouseDown(event: MouseEvent): void {
    if (event.detail <= 1) firstClicked = receiverOf(event);
    else if (receiverOf(event) !== firstClicked) drop(event);
  }

  function onClick(event: MouseEvent): void {
    if (event.detail > 1 && (firstClicked === null || repeatableOf(event) !== firstClicked)) drop(event);
  }

  /** A held Space types or scrolls, and presses a button only when it is released. */
  function onKeyDown(event: KeyboardEvent): void {
    if (event.key !== "Enter" && event.key !== " ") return;
    if (!event.repeat) firstPressed = receiverOf(event);
    else if (receiverOf(event) !== firstPressed || (event.key === "Enter" && repeatableOf(event) === null)) drop(event);
  }

  const stops = [
    on(window, "mousedown", onMouseDown, { capture: true }),
    on(window, "click", onClick, { capture: true }),
    on(window, "keydown", onKeyDown, { capture: true }),
  ];
  return () => stops.forEach((stop) => stop());
}
