// @vitest-environment happy-dom
/** The time strip of a recording, and the dialog that saves a range of it. */
import { expect, test } from "vitest";
import { etcdLab, TWO_SITES } from "../testing/lab-states.ts";
import { Ui } from "../testing/ui.ts";

async function opened(ms: number): Promise<Ui> {
  const ui = await Ui.open("cluster", etcdLab());
  await ui.showRecording(TWO_SITES, ms);
  return ui;
}

test("a recording names its commands and faults, but not `clear`", async () => {
  const ui = await opened(0);
  const marks = [...ui.element("scrub").querySelectorAll<HTMLElement>(".mark")];
  expect(marks.map(({ title }) => title.replace(/^[\d:]{8} UTC\S* /, "").slice(0, 29))).toMatchInlineSnapshot(`
    [
      "until kubectl get sa default;",
      "kubectl create deployment web",
      "the controllers' watch events",
      "step controllers on; kubectl ",
      "fault removed: the controller",
      "zone dc2 is isolated from all",
      "fault zone dc2 isolate; sleep",
    ]
  `);
});

test("the term keeps its leader while only an isolated member has lost it", async () => {
  const ui = await opened(0);
  const terms = [...ui.element("scrub").querySelectorAll<HTMLElement>(".terms [title]")];
  expect(terms.at(-1)!.title).toBe("term 2");
});

test("the range starts before the first command, and its ends cannot cross", async () => {
  const ui = await opened(0);
  const move = async (end: number, second: number): Promise<string> => {
    const slider = document.querySelectorAll<HTMLInputElement>("dialog input[type=range]")[end]!;
    slider.value = String(second);
    slider.dispatchEvent(new Event("input", { bubbles: true }));
    await ui.advance();
    return ui.text("save-span").slice(0, 5);
  };
  await ui.click("Save a replay or a recording");
  expect(ui.text("save-span").slice(0, 5)).toBe("00:23");
  expect(await move(0, 7)).toBe("00:21");
  expect(await move(1, 19)).toBe("00:12");
  expect(await move(0, 25)).toBe("00:01");
  expect(await move(1, 0)).toBe("00:01");
});

test("the dialog says what each format contains", async () => {
  const ui = await opened(0);
  await ui.click("Save a replay or a recording");
  expect(ui.text("save-contents")).toMatch(/Included: the picture, the story.* Hidden: the Secrets, tokens/);
  await ui.click("Recording (.qrec)");
  expect(ui.text("save-contents")).toMatch(/Included: the terminals, .* the lab cannot recognize every secret/);
});
