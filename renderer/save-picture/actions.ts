/** Actions that save the displayed picture: the control plane, or etcd's ring. */
import { showOverview } from "../actions/control-plane.ts";
import type { PaletteAction } from "../actions/palette-action.ts";
import { inView } from "../frame/pane-focus.ts";
import { download, fileName } from "../parts/download.ts";
import type { App } from "../state/app.svelte.ts";
import { text } from "../text/index.ts";
import { savingText as t } from "../text/saving.ts";

/** `SavedPicture.svelte` has this attribute. */
const PICTURE = "[data-picture]";
const nextFrame = (): Promise<unknown> => new Promise(requestAnimationFrame);

/** A diagram that scrolls in a small window must be whole in the file. */
async function enlarge(picture: HTMLElement): Promise<void> {
  const room = picture.querySelector(".scroll:has(> .diagram)");
  if (room === null) return;
  const [wider, higher] = [room.scrollWidth - room.clientWidth, room.scrollHeight - room.clientHeight];
  if (wider <= 0 && higher <= 0) return;
  picture.style.minWidth = `${picture.offsetWidth + wider}px`;
  picture.style.minHeight = `${picture.offsetHeight + higher}px`;
  // The picture measures its room, and then the diagram does. Each is drawn in the next frame.
  for (let frame = 0; frame < 4; frame++) await nextFrame();
}

async function save({ lab, screen }: App, picture: HTMLElement, format: "svg" | "png"): Promise<void> {
  // The menu has just closed, and may have left the pointer on something that it would highlight.
  picture.style.pointerEvents = "none";
  try {
    const { pictureFile } = await import("./picture-file.ts");
    // A picture that has just appeared is laid out in the next frame.
    await nextFrame();
    await enlarge(picture);
    const file = await pictureFile(picture, format, `${lab.sentence.first} ${lab.sentence.rest}`);
    const name = fileName(lab.state?.lab.name ?? "", screen.now, format);
    screen.notice(download(file, name), "plain");
  } catch (error) {
    screen.notice(text.notices.failed(t.pictureFailed, error instanceof Error ? error.message : String(error)));
  } finally {
    Object.assign(picture.style, { pointerEvents: "", minWidth: "", minHeight: "" });
  }
}

/** From a table or another view, an action shows the picture first. */
export function savePictureActions(app: App): PaletteAction[] {
  const { lab, preferences, screen } = app;
  return (["svg", "png"] as const).map((format) => ({
    id: `save-picture-${format}`,
    label: t.picture(format.toUpperCase()),
    keywords: t.pictureKeywords,
    icon: "save",
    blocked: lab.members.length === 0 ? t.noPicture : "",
    run: () => {
      if (document.querySelector(PICTURE) === null) {
        preferences.set("layout", "ring");
        showOverview(app, screen.overviewTab === "survival" ? "control-plane" : screen.overviewTab);
      }
      inView(`${PICTURE}:has(svg)`, (picture) => void save(app, picture, format));
    },
  }));
}
