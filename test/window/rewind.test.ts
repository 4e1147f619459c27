/** Rewind: scrubbing and playback, what each view shows of the past, and saving and opening recordings. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { serveUi } from "../../core/lab/ui-server/serve-ui.ts";
import { openRecording } from "../../core/contract/recording/file.ts";
import { openRecordingFile } from "../../core/lab/recording/recording-backend.ts";
import { chromiumPath } from "./browser.ts";
import { browserForWindow, RecordedWindow } from "./recorded-window.ts";

const PAST_MS = 30_000;
const STEP_MS = 100;

describe.skipIf(chromiumPath === undefined)(
  "rewinding in Chromium (apt-get install chromium)",
  { timeout: 300_000 },
  () => {
    let browser: Browser;
    let window: RecordedWindow;
    let page: Page;
    let began: number;

    beforeAll(async () => {
      browser = await browserForWindow();
    });
    afterAll(() => browser.close());
    afterEach(() => window.close());

    const then = (): ReturnType<Page["getByTestId"]> => page.getByTestId("then");
    const live = (): Promise<void> => page.getByTestId("live").getByText("Live", { exact: true }).waitFor();
    const scrub = (): ReturnType<Page["getByTestId"]> => page.getByTestId("scrub");
    const play = (): ReturnType<Page["getByTestId"]> => page.getByTestId("rewind-play");
    const sentence = (): ReturnType<Page["getByTestId"]> => page.getByTestId("sentence");
    const clock = (at: number): string => new Date(at).toTimeString().slice(0, 8);

    /**
     * A lab with 30 s of history: a command is typed at 5 s, the leader m1 is killed at 12 s and restarts at 20 s. Then
     * time stops.
     */
    async function open(): Promise<void> {
      let at = Date.now() - PAST_MS;
      began = at;
      window = await RecordedWindow.open(browser, { live: false, now: () => at });
      ({ page } = window);
      const { lab } = window;
      // rewind shows a host's newest terminal, which must not be the one that the UI opened
      await expect.poll(() => lab.executed).toContain("terminal.open");
      const { id } = (await lab.execute("terminal.open", { host: "m1", columns: 80, rows: 10 })) as { id: string };
      for (let step = 1; step <= PAST_MS / STEP_MS; step++) {
        at = began + step * STEP_MS;
        if (step === 50) await lab.execute("terminal.input", { id, data: "etcdctl put secret 42\r" });
        if (step === 120) await lab.execute("member.kill", { host: "m1" });
        if (step === 200) await lab.execute("member.start", { host: "m1" });
        lab.step();
      }
      await sentence().getByText("is leader in term 3").waitFor();
      lab.executed.length = 0;
    }

    async function axe(place: string, schemes: readonly ("light" | "dark")[]): Promise<void> {
      for (const colorScheme of schemes) {
        await page.emulateMedia({ colorScheme });
        const rules = colorScheme === "light" ? [] : ["color-contrast"];
        expect([place, colorScheme, await window.violations(...rules)]).toEqual([place, colorScheme, []]);
      }
    }

    async function drop(name: string, bytes: Buffer): Promise<void> {
      const transfer = await page.evaluateHandle(
        `(() => { const all = new DataTransfer(); all.items.add(new File([Uint8Array.from(atob(${JSON.stringify(bytes.toString("base64"))}), (c) => c.charCodeAt(0))], ${JSON.stringify(name)})); return all; })()`,
      );
      await page.dispatchEvent("body", "dragenter", { dataTransfer: transfer });
      await page.getByTestId("drop").waitFor();
      await page.dispatchEvent("body", "drop", { dataTransfer: transfer });
    }

    test("by keyboard: rewinds to before the leader was killed, with actions disabled, and returns to live", async () => {
      await open();
      await page.keyboard.press("r");
      await then().getByText("Not live:").waitFor();
      await page.getByTestId("live").getByText("Not live").waitFor();
      await scrub().focus();
      await page.keyboard.press("Home");
      await then()
        .getByText(`Not live: ${clock(began)}`)
        .waitFor();
      await page.keyboard.press("Shift+ArrowRight");
      await page.keyboard.press("ArrowRight");
      await then()
        .getByText(`Not live: ${clock(began + 11_000)}`)
        .waitFor();
      await sentence().getByText("m1 is leader in term 2").waitFor();
      await expect.poll(() => page.getByTestId("role-m1").textContent()).toBe("leader");
      await expect.poll(() => page.getByTestId("kill-m1").first().isDisabled()).toBe(true);
      await expect
        .poll(() => page.getByTestId("kill-m1").first().getAttribute("title"))
        .toContain("Not available while rewound");
      await expect.poll(() => scrub().getAttribute("aria-valuetext")).toMatch(/ ago$/);
      // jump to the next event, then past it
      await page.keyboard.press(".");
      await then()
        .getByText(`Not live: ${clock(began + 12_000)}`)
        .waitFor();
      await page.keyboard.press("ArrowRight");
      await expect.poll(() => page.getByTestId("member-m1").getAttribute("data-process")).toBe("killed");
      await page.keyboard.press(",");
      await page.keyboard.press("ArrowLeft");
      await expect.poll(() => page.getByTestId("member-m1").getAttribute("data-process")).toBe("running");
      await axe("past", ["light", "dark"]);
      // watchers and leases are shown as recorded, and leases cannot be revoked
      await page.keyboard.press("6");
      await page.getByTestId("watcher-list").getByRole("option").first().waitFor();
      const lease = page.getByTestId("lease-list").getByRole("option").first();
      const left = await lease.textContent();
      await lease.click();
      await expect.poll(() => page.getByTestId("lease-revoke").isDisabled()).toBe(true);
      await page.keyboard.press("Escape");
      await scrub().focus();
      await page.keyboard.press("ArrowLeft");
      // the lease had more time left then
      await expect.poll(() => lease.textContent()).not.toBe(left);
      await axe("watchers then", ["light"]);
      await page.keyboard.press("7");
      await page.getByText("No snapshot search had run by this time").waitFor();
      await scrub().focus();
      await page.keyboard.press("Shift+ArrowRight");
      await page.getByTestId("snapshot-list").getByRole("option").first().click();
      await page.getByTestId("snapshot-check").waitFor();
      await expect.poll(() => page.getByTestId("snapshot-restore").count()).toBe(0);
      await axe("snapshots then", ["light"]);
      // a view that needs a live cluster reports that it was not recorded
      await page.keyboard.press("8");
      await page.getByTestId("not-then").getByText("Kubernetes: not recorded").waitFor();
      await page.keyboard.press("2");
      await page.getByTestId("entry-list").getByRole("option").nth(3).click();
      await page.getByTestId("way").getByText("appended it to its log").first().waitFor();
      // the keys come from the recording
      await page.keyboard.press("3");
      await page.getByTestId("keys-at").getByText("at revision").waitFor();
      await page.getByTestId("key-list").getByRole("option").first().waitFor();
      await page.getByTestId("keys-recorded").waitFor();
      await page.keyboard.press("5");
      await page.getByTestId("chart-fsync").getByRole("img").waitFor();
      await page.keyboard.press("1");
      expect(window.lab.executed.filter((name) => !/^(recording|view|window|terminal)\./.test(name))).toEqual([]);
      await page.keyboard.press("r");
      await live();
      await sentence().getByText("is leader in term 3").waitFor();
      await expect.poll(() => page.getByTestId("kill-m1").first().isDisabled()).toBe(false);
    });

    test("scrubbing follows the pointer, terminals show their past output, and playback continues to live", async () => {
      await open();
      const box = (await scrub().boundingBox())!;
      const y = box.y + box.height / 2;
      await page.mouse.move(box.x + box.width * 0.999, y);
      await page.mouse.down();
      for (const share of [0.98, 0.9, 0.8, 0.85]) await page.mouse.move(box.x + box.width * share, y);
      await then().waitFor();
      await page.getByTestId("past-terminal").getByText("etcdctl put secret 42").first().waitFor();
      await page.mouse.move(box.x + 2, y);
      await then()
        .getByText(`Not live: ${clock(began)}`)
        .waitFor();
      await page.getByTestId("past-terminal-none").or(page.getByTestId("past-terminal")).waitFor();
      await expect.poll(() => page.getByText("etcdctl put secret 42").count()).toBe(0);
      await page.mouse.up();
      // go to one second before the command: at normal speed that leaves 25 s to pause, enough under load
      for (let second = 1; second <= 4; second++) await page.keyboard.press("ArrowRight");
      await play().click();
      await page.getByTestId("past-terminal").getByText("etcdctl put secret 42").first().waitFor();
      await play().click();
      await expect.poll(() => play().getAttribute("aria-label")).toBe("Play");
      await page.getByTestId("go-live").click();
      await live();
      await page.getByTestId("rewind").click();
      await page.getByTestId("rewind-speed").selectOption({ label: "10x" });
      await play().click();
      await live();
      await page.getByTestId("rewind").click();
      await then().waitFor();
      await page.keyboard.press("Shift+ArrowRight");
      await live();
    });

    test.each([
      { name: "a pause", keys: [" "], typed: true },
      { name: "a jump to the beginning", keys: [" ", "Home"], typed: false },
    ])("$name takes effect while playback waits for the recording's time span", async ({ keys, typed }) => {
      await open();
      await scrub().focus();
      await page.keyboard.press("ArrowLeft");
      await then().waitFor();
      const { lab } = window;
      const execute = lab.execute.bind(lab);
      let answer = (): void => undefined;
      const held = new Promise<void>((resolve) => (answer = resolve));
      lab.execute = (name, args) =>
        name === "recording.span" ? held.then(() => execute(name, args)) : execute(name, args);
      await page.keyboard.press(" ");
      // the cursor stops while playback waits for the response
      let before: string | null = null;
      const head = (): Promise<string | null> => scrub().locator(".head").getAttribute("style");
      await expect.poll(async () => before === (before = await head()), { interval: 500 }).toBe(true);
      for (const key of keys) await page.keyboard.press(key);
      answer();
      await page.waitForTimeout(500);
      await expect.poll(() => then().count()).toBe(1);
      await expect.poll(() => play().getAttribute("aria-label")).toBe("Play");
      await expect.poll(async () => (await page.getByText("etcdctl put secret 42").count()) > 0).toBe(typed);
    });

    test("a recording is saved without terminal contents and opened by dropping it; a corrupt one is rejected with an offset", async () => {
      await open();
      await page.keyboard.press("r");
      await then().waitFor();
      await page.getByTestId("rewind-save").click();
      await page.getByRole("radio", { name: "Recording (.qrec)" }).click();
      // The range starts shortly before the first fault, and can start at any second.
      await page
        .getByTestId("save-span")
        .getByText(`from ${clock(began + 10_000)}`)
        .waitFor();
      await page.getByRole("slider", { name: "From" }).press("Home");
      await page.getByTestId("recording-note").fill("m1 is killed at 12 s");
      await axe("save", ["light"]);
      await page.getByTestId("leave-terminals").check();
      const downloading = page.waitForEvent("download");
      await page.getByTestId("recording-go").click();
      const download = await downloading;
      expect(download.suggestedFilename()).toMatch(/^ha-practice-\d{8}-\d{6}\.qrec$/);
      const bytes = readFileSync(await download.path());
      const opened = await openRecording(new Uint8Array(bytes), "a.qrec");
      expect(opened.facts).toMatchObject({ lab: "ha-practice", note: "m1 is killed at 12 s", leftOut: ["terminals"] });
      expect(opened.book?.get(Buffer.from("secret").toString("base64"), opened.facts.to)?.value).toBe(
        Buffer.from("42").toString("base64"),
      );
      expect(opened.facts.to - opened.facts.from).toBeGreaterThan(PAST_MS - 5000);
      expect(JSON.stringify(opened.keys).includes("put secret 42")).toBe(false);
      await page.keyboard.press("r");
      await live();

      await drop("broken.qrec", bytes.subarray(0, bytes.length - 9));
      await page
        .getByText(
          /Could not open the recording: broken\.qrec: at offset \d+: expected \d+ bytes, found \d+: the file is truncated/,
        )
        .waitFor();
      await live();
      await drop("lesson.qrec", bytes);
      await then().getByText("from lesson.qrec").waitFor();
      await then().getByText("m1 is killed at 12 s").waitFor();
      await page.getByText("was excluded from this recording").waitFor();
      await scrub().focus();
      await page.keyboard.press("PageUp");
      await page.keyboard.press("2");
      await page.getByTestId("entry-list").getByRole("option").nth(3).click();
      await page.getByTestId("way").getByText("appended it to its log").first().waitFor();
      // the file contains the keys, and their values up to the size limit
      await page.keyboard.press("3");
      await page.getByTestId("keys-filter").fill("secret");
      await scrub().focus();
      await page.keyboard.press("Home");
      await page.getByText('No keys contain "secret".').waitFor();
      await page.keyboard.press("PageUp");
      await page.getByTestId("key-list").getByRole("option").first().click();
      await page.getByTestId("details").getByText("42", { exact: true }).first().waitFor();
      await page.getByTestId("key-history").getByRole("button").waitFor();
      await axe("keys of a file", ["light"]);
      await page.keyboard.press("1");
      await expect
        .poll(() => page.getByTestId("kill-m1").first().getAttribute("title"))
        .toContain("Not available in a recording");
      await page.getByTestId("close-recording").click();
      await live();

      // serve the same file instead of a lab
      const directory = mkdtempSync(join(tmpdir(), "rewind-"));
      try {
        const path = join(directory, "lesson.qrec");
        writeFileSync(path, bytes);
        const served = await serveUi({
          host: await openRecordingFile(path),
          directory: resolve("dist/window"),
          port: 0,
        });
        try {
          await page.goto(served.url);
          await then()
            .getByText(`Recording: ${clock(began)}`)
            .waitFor();
          await sentence().getByText("m1 is leader in term 2").waitFor();
          await scrub().focus();
          await page.keyboard.press("End");
          await sentence().getByText("is leader in term 3").waitFor();
          await expect.poll(() => page.getByTestId("close-recording").count()).toBe(0);
          await expect.poll(() => page.getByTestId("welcome").count()).toBe(0);
          await page.getByTestId("welcome-open").click();
          await page.getByTestId("welcome").getByText("This window shows a recording").waitFor();
          await expect.poll(() => page.getByTestId("offer-cluster").isDisabled()).toBe(true);
          await page.getByTestId("offer-backups").click();
          await page.getByTestId("backups").getByText("This window shows only a recording").waitFor();
        } finally {
          await page.goto("about:blank");
          await served.close();
        }
      } finally {
        rmSync(directory, { recursive: true, force: true });
      }
    });
  },
);
