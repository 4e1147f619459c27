/** Pasted, inserted and IME text, tested from the UI through to a file on the host. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { PASTE_CHARS_MAX } from "../../core/contract/terminals/input.ts";
import { chromiumPath } from "./browser.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const PATIENCE_MS = 60_000;

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "terminal input in Chromium (apt-get install chromium; npm run build)",
  { timeout: 120_000 },
  () => {
    let window: ProgramWindow;
    beforeAll(async () => {
      window = await ProgramWindow.open(PATIENCE_MS);
    }, 120_000);
    afterAll(() => window?.close(), PATIENCE_MS);

    const shown = (words: string | RegExp): Promise<void> =>
      window.page.locator(".xterm-rows").getByText(words).first().waitFor();

    const paste = (text: string): Promise<unknown> =>
      window.page.evaluate(`{
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", ${JSON.stringify(text)});
      document.activeElement.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
    }`);

    /** @returns what `cat` received from `enter` */
    async function received(name: string, enter: () => Promise<unknown>): Promise<string> {
      await window.page.getByTestId("terminal-input-m1").focus();
      await window.page.keyboard.type(`echo ${name} | rev; cat > part; mv part ${name}\n`);
      await shown([...name].reverse().join(""));
      await enter();
      await window.page.keyboard.press("Control+d");
      const file = join(window.base, "first/hosts/m1/root", name);
      await expect.poll(() => existsSync(file), { timeout: PATIENCE_MS }).toBe(true);
      return readFileSync(file, "utf8");
    }

    test("inserted text arrives once, in order with typed keys and text from an input method", async () => {
      const { keyboard } = window.page;
      const text = await received("inserted", async () => {
        await keyboard.type("aB ");
        await keyboard.insertText("🙂 dictated\nsecond ");
        await keyboard.type("c");
        const devtools = await window.page.context().newCDPSession(window.page);
        await devtools.send("Input.imeSetComposition", { text: "せ", selectionStart: 1, selectionEnd: 1 });
        await keyboard.insertText("世");
        await shown("世");
        await keyboard.type("\n");
      });
      expect(text).toBe("aB 🙂 dictated\nsecond c世\n");
    });

    test("a paste of 300 KiB arrives whole", async () => {
      const text = Array.from({ length: 300 }, (_, line) => `${String(line).padEnd(1023, "x")}\n`).join("");
      expect((await received("pasted", () => paste(text))) === text).toBe(true);
    });

    test("a paste above the limit is refused as a whole, with a message", async () => {
      const text = await received("refused", async () => {
        await paste("x".repeat(PASTE_CHARS_MAX + 1));
        await shown("Nothing was pasted");
      });
      expect(text).toBe("");
    });
  },
);
