// @vitest-environment happy-dom
/** Opening and saving a recording file: progress and cancellation. */
import { readFileSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import { openRecording, writeFileParts } from "../../core/contract/recording/file.ts";
import { etcdLab, TWO_SITES } from "../testing/lab-states.ts";
import { Ui } from "../testing/ui.ts";
import { makeRecordingFile } from "./save.ts";

test("opening a recording shows its progress, and Cancel keeps the live lab", async () => {
  const ui = await Ui.open("cluster", etcdLab());
  const { rewind, lab, screen } = ui.app;
  let resume!: () => void;
  const paused = new Promise<void>((resolve) => (resume = resolve));
  // Holds back the decompression of the first segment.
  const { DecompressionStream: Real } = globalThis;
  vi.stubGlobal("DecompressionStream", function (format: "deflate-raw") {
    const { writable, readable } = new Real(format);
    const start = (): unknown => rewind.opening !== null && paused;
    return { writable, readable: readable.pipeThrough(new TransformStream({ start })) };
  });
  const opened = rewind.open(new File([readFileSync(TWO_SITES)], "sites.qrec"));
  await vi.waitFor(() => expect(ui.text("opening-recording")).toBe("Opening sites.qrec Cancel"));
  await ui.click("Cancel");
  resume();
  await opened;
  expect([rewind.opening, rewind.facts, lab.past, screen.notices]).toEqual([null, null, null, []]);
});

test("saving a recording shows its progress, and after Cancel nothing is downloaded", async () => {
  const ui = await Ui.open("cluster", etcdLab());
  await ui.showRecording(TWO_SITES, 0);
  const [making, download] = [vi.spyOn(ui.app.rewind, "makeFile"), vi.spyOn(URL, "createObjectURL")];
  onTestFinished(() => download.mockRestore());
  ui.app.screen.dialog = { kind: "save-recording", format: "recording" };
  await ui.advance();
  ui.element("recording-go").click();
  await Promise.resolve();
  expect(ui.text()).toContain("Saving: 0%");
  const stopped = expect(making.mock.results[0]!.value).rejects.toThrow("aborted");
  await Promise.all([ui.click("Cancel"), stopped]);
  expect(download).not.toHaveBeenCalled();
});

test("a recording that has no keys can be saved, and its progress never goes back", async () => {
  const whole = await openRecording(new Uint8Array(readFileSync(TWO_SITES)), "");
  const { keys: _, ...facts } = whole.facts;
  const segments = whole.segments.map((span) => ({ ...span, packed: whole.packedSegment(span.id) }));
  const { rewind } = (await Ui.open("cluster", etcdLab())).app;
  await rewind.open(new File(await writeFileParts(facts, segments), "keyless.qrec"));
  const shares: number[] = [];
  const saved = await rewind.makeFile(makeRecordingFile, facts, (done, all) => shares.push(done / all));
  expect((await openRecording(new Uint8Array(await saved.arrayBuffer()), "")).segments).toHaveLength(2);
  expect(shares.length).toBeGreaterThan(4);
  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
});
