/** `quorum-lab replay` on a stored recording, and its file in Chromium. */
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { RECORDING_START } from "../../core/contract/replay-file/template.ts";
import { TWO_SITES } from "../../renderer/testing/lab-states.ts";
import { quorumLabSync } from "../shell/quorum-lab.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath, launchChromium } from "./browser.ts";
import { programIsBuilt } from "./program-window.ts";
import { openReplay, recordedText } from "./saved-replay.ts";

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "a saved replay (apt-get install chromium; npm run build)",
  { timeout: 240_000 },
  () => {
    let browser: Browser;
    let directory: string;

    beforeAll(async () => {
      directory = mkdtempSync(join(tmpdir(), "quorum-lab-replay-"));
      browser = await launchChromium();
    });
    afterAll(async () => {
      await browser.close();
      rmSync(directory, { recursive: true, force: true });
    });

    function replay(name: string, ...options: string[]): string {
      const path = join(directory, `${name}.html`);
      expect(quorumLabSync(["replay", TWO_SITES, "-o", path, ...options])).toMatchObject({ status: 0, stderr: "" });
      return path;
    }

    test("plays the picture and the terminal from disk, with no network", async () => {
      const path = replay("whole", "--to", "24");
      expect(statSync(path).size).toBeLessThan(2_000_000);
      const page = await openReplay(browser, path);
      const [play, scrub] = [page.getByTestId("rewind-play"), page.getByTestId("scrub")];
      const terminal = page.getByTestId("past-terminal").locator(".xterm-rows");
      const isolated = page.getByTestId("zone-dc2").getByText("isolated");
      await page.getByTestId("replay-time").getByText("00:00 / 00:24").waitFor();
      expect(await isolated.count()).toBe(0);

      await page.getByTestId("rewind-speed").selectOption({ label: "10x" });
      await play.press("Enter");
      await page.getByTestId("replay-time").getByText("00:24 / 00:24").waitFor();
      await page.getByRole("button", { name: "Play", exact: true }).waitFor();
      await isolated.waitFor();
      await page.getByTestId("component-m3-kube-apiserver").waitFor();
      await terminal.getByText("zone dc2 is isolated").waitFor();
      expect(await violationsInThemes(page)).toEqual([]);

      await page.getByTestId("time-mark").getByText("kubectl create deployment web").click();
      await terminal.getByText("kubectl create deployment web").waitFor();
      await isolated.waitFor({ state: "detached" });
      expect(await scrub.getAttribute("aria-valuetext")).toMatch(/^kubectl create deployment web/);
      await scrub.press("End");
      await page.getByRole("radio", { name: "etcd ring" }).click();
      await page.getByRole("button", { name: /^m3\b.*pre-candidate/ }).waitFor();
    });

    test("starts by itself unless motion is reduced, and has only its range", async () => {
      const path = replay("range", "--from", "21", "--to", "0:23", "--no-terminals");
      expect(recordedText(path)).not.toContain("root@m1");
      const page = await openReplay(browser, path, { reducedMotion: "no-preference" });
      await page.getByTestId("replay-time").getByText("00:02 / 00:02").waitFor();
      expect(await page.getByTestId("terminal").count()).toBe(0);
    });

    test("shows markup in a note as text", async () => {
      const note = "</script><!--<img src=x onerror=alert(1)>";
      const page = await openReplay(browser, replay("markup", "--to", "1", "--note", `${note}\u2028a\u202eb`));
      await page.getByTestId("replay-note").getByText(`${note}\ufffda\ufffdb`).waitFor();
      expect(await page.locator("img").count()).toBe(0);
    });

    test("its policy refuses a request, an image and a script that was added to the file", async () => {
      const requests: string[] = [];
      const server = createServer((request, response) => response.end(String(requests.push(request.url!))));
      onTestFinished(() => void server.close());
      await once(server.listen(0, "127.0.0.1"), "listening");
      const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
      const path = replay("policy", "--to", "1");
      const added = `<img src="${origin}/image"><script>window.ran = true</script>`;
      writeFileSync(path, readFileSync(path, "utf8").replace("<body>", `<body>${added}`));
      const page = await browser.newPage();
      onTestFinished(() => page.close());
      await page.goto(pathToFileURL(path).href);
      await page.getByTestId("replay-time").waitFor();
      await expect(page.evaluate(`fetch("${origin}/fetch", { mode: "no-cors" })`)).rejects.toThrow("Failed to fetch");
      expect(await page.evaluate("window.ran")).toBeUndefined();
      expect(requests).toEqual([]);
    });

    test("a damaged file says so", async () => {
      const path = replay("damaged", "--to", "1");
      writeFileSync(path, readFileSync(path, "utf8").replace(RECORDING_START, `${RECORDING_START}AAAA`));
      await (await openReplay(browser, path)).getByText("This replay cannot be played").waitFor();
    });

    test.each([
      [["--from", "1m"], 2, "--from takes seconds or MM:SS"],
      [["--from", "5", "--to", "5"], 2, "--to must be later than --from"],
      [["--from", "1:00"], 1, "--from is after the end: the recording has 27 seconds"],
      [["--note", "a".repeat(2001)], 2, "--note takes at most 2000 characters"],
      [["-o", ""], 2, "replay needs -o FILE"],
    ])("refuses wrong options (%#)", (options, status, message) => {
      const path = join(directory, "refused.html");
      const stderr: unknown = expect.stringContaining(message);
      expect(quorumLabSync(["replay", TWO_SITES, "-o", path, ...options])).toMatchObject({ status, stderr });
      expect(existsSync(path)).toBe(false);
    });

    test("keeps an earlier replay, and refuses any other file, and what is not a recording", () => {
      const earlier = readFileSync(replay("twice", "--to", "1"), "utf8");
      expect(quorumLabSync(["replay", TWO_SITES, "-o", join(directory, "twice.html"), "--to", "2"]).status).toBe(0);
      expect(readFileSync(join(directory, "twice.1.html"), "utf8")).toBe(earlier);
      const other = join(directory, "other.html");
      writeFileSync(other, "slides");
      expect(quorumLabSync(["replay", TWO_SITES, "-o", other]).stderr).toContain("it exists, and is not a replay");
      expect(readFileSync(other, "utf8")).toBe("slides");
      const refused = quorumLabSync(["replay", other, "-o", join(directory, "new.html")]);
      expect(refused).toMatchObject({ status: 1, stderr: expect.stringContaining("expected a part of a recording") });
    });
  },
);
