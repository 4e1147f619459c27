/// <reference lib="dom" />
import { onTestFinished } from "vitest";

/** Hides or shows the window in happy-dom, as a browser does. It is visible again after the test. */
export function setHidden(hidden: boolean): void {
  Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
  onTestFinished(() => void Reflect.deleteProperty(document, "hidden"));
  document.dispatchEvent(new Event("visibilitychange"));
}
