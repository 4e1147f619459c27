// @vitest-environment happy-dom
/** Which repeated clicks and keys reach the page. test/window/slips.test.ts has real double clicks. */
import { beforeEach, expect, test } from "vitest";
import { ignoreRepeatedInput } from "./repeated-input.ts";

beforeEach(() => {
  document.body.innerHTML = `
    <button id="ask"></button><button id="confirm"></button><dialog id="backdrop"></dialog><p id="word"></p>
    <input id="field" /><div class="xterm"><textarea id="terminal"></textarea></div>
    <div data-repeatable><button id="step"></button><button id="next-step"></button></div>`;
  const stop = ignoreRepeatedInput();
  return () => {
    stop();
    document.body.replaceChildren();
  };
});

/** @returns whether the event was neither stopped nor canceled */
function arrives(id: string, event: Event): boolean {
  const target = document.getElementById(id)!;
  let isHeard = false;
  target.addEventListener(event.type, () => (isHeard = true), { once: true });
  return target.dispatchEvent(event) && isHeard;
}

const USUAL = { bubbles: true, cancelable: true };
const click = (id: string, detail: number): string[] =>
  ["mousedown", "click"].filter((type) => arrives(id, new MouseEvent(type, { ...USUAL, detail })));
const press = (id: string, key: string, repeat: boolean): boolean =>
  arrives(id, new KeyboardEvent("keydown", { ...USUAL, key, repeat }));

test.each([
  ["ask", "ask", ["mousedown"]],
  ["ask", "confirm", []],
  ["ask", "backdrop", []],
  ["ask", "step", []],
  ["step", "confirm", []],
  ["word", "word", ["mousedown"]],
  ["step", "next-step", ["mousedown", "click"]],
  ["terminal", "terminal", ["mousedown", "click"]],
])("of a double click that begins on %s and ends on %s, the second part gives %j", (first, second, events) => {
  expect(click(first, 1)).toEqual(["mousedown", "click"]);
  expect(click(second, 2)).toEqual(events);
  expect(click(second, 1)).toEqual(["mousedown", "click"]);
});

test("a double click that began before the page was reloaded does nothing", () => {
  expect(click("confirm", 2)).toEqual([]);
});

test.each([
  ["Enter", "ask", "ask", false],
  ["Enter", "field", "field", false],
  ["Enter", "ask", "terminal", false],
  [" ", "ask", "confirm", false],
  [" ", "field", "field", true],
  ["Enter", "step", "step", true],
  ["Enter", "terminal", "terminal", true],
  ["ArrowDown", "ask", "confirm", true],
])("%j, pressed on %s and held on %s, repeats: %s", (key, first, second, repeats) => {
  expect(press(first, key, false)).toBe(true);
  expect(press(second, key, true)).toBe(repeats);
  expect(press(second, key, false)).toBe(true);
});
