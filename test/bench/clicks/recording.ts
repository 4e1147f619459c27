/** Opening, rewinding and saving a recording of a busy Kubernetes lab, and opening its replay. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import {
  openRecording,
  readPackedSegment,
  segmentText,
  writeFileParts,
} from "../../../core/contract/recording/file.ts";
import { pack } from "../../../core/contract/recording/pack.ts";
import { withLabInBrowser } from "../../window/lab-in-browser.ts";
import type { Figures } from "../figures.ts";
import { id, palette, shows, Stopwatch } from "./stopwatch.ts";

const SOURCE = new URL("../../../renderer/testing/two-sites.qrec", import.meta.url);
const WALL_MS = /\b1\d{12}\b/g;

/** Repeats a real recording, with its times moved. */
async function recordingOf(minutes: number): Promise<Buffer> {
  const source = await openRecording(new Uint8Array(readFileSync(SOURCE)), "");
  const { keys: _, ...facts } = source.facts;
  const segments: Parameters<typeof writeFileParts>[1][number][] = [];
  for (let shift = 0; shift < minutes * 60_000; shift += facts.to - facts.from)
    for (const span of source.segments) {
      const text = segmentText(await readPackedSegment(source.packedSegment(span.id), ""));
      const packed = await pack(text.replace(WALL_MS, (time) => String(Number(time) + shift)));
      segments.push({ from: span.from + shift, to: span.to + shift, packed });
    }
  return Buffer.concat(await writeFileParts({ ...facts, to: segments.at(-1)!.to }, segments));
}

export function recording(figures: Figures, minutes: number): Promise<void> {
  return withLabInBrowser("recording", ["--members", "1"], async (page, directory) => {
    const [file, replay] = [join(directory, "lab.qrec"), join(directory, "replay.html")];
    writeFileSync(file, await recordingOf(minutes));
    const stopwatch = new Stopwatch(figures, page, `${minutes} minutes`);
    await stopwatch.choose("open a recording", () => palette(page, "open a recording"), [file], shows(id("then")));

    const banner = `document.querySelector('${id("then")} .mark').textContent`;
    for (const key of ["End", "PageDown", "Home", "PageUp", "PageUp"]) {
      const hasMoved = `${banner} !== ${JSON.stringify(await page.evaluate(banner))}`;
      await stopwatch.time("rewind to another time", () => page.getByTestId("scrub").press(key), hasMoved);
    }

    await palette(page, "save a replay");
    const download = page.waitForEvent("download", { timeout: 0 });
    await stopwatch.click("save a replay", id("recording-go"), `!${shows("dialog")}`);
    await (await download).saveAs(replay);
    await stopwatch.load("open a replay", pathToFileURL(replay).href, shows(id("rewind-play")));
  });
}
