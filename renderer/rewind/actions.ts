/** Actions that rewind, and that save or open a recording. */
import type { PaletteAction } from "../actions/palette-action.ts";
import { chooseFile } from "../parts/choose-file.ts";
import type { App } from "../state/app.svelte.ts";
import type { Action } from "../state/screen.svelte.ts";
import { text } from "../text/index.ts";
import { savingText } from "../text/saving.ts";

const t = text.rewind;

/** Rewinds a few seconds, or returns to live if the past is already displayed. */
export function rewindAction({ lab, rewind }: App): Action {
  if (lab.past === null)
    return {
      id: "rewind",
      label: t.beginLong,
      keys: "R",
      icon: "rewind",
      blocked: lab.present === null ? text.actions.offline : "",
      run: () => void rewind.begin(),
    };
  if (rewind.facts === null)
    return { id: "rewind", label: t.goLive, keys: "R", icon: "follow", run: () => rewind.goLive() };
  return {
    id: "rewind",
    label: t.close,
    icon: "close",
    blocked: rewind.closable ? "" : t.blockedFile,
    run: () => rewind.goLive(),
  };
}

export function saveRecordingAction({ rewind, screen }: App, format: "replay" | "recording"): PaletteAction {
  return {
    id: `save-${format}`,
    label: savingText[format],
    keywords: savingText[`${format}Keywords`],
    icon: "save",
    blocked: rewind.possible ? "" : t.nothing,
    run: async () => {
      rewind.pause();
      await rewind.upToDate();
      screen.dialog = { kind: "save-recording", format };
    },
  };
}

async function open({ rewind }: App): Promise<void> {
  const file = await chooseFile(".qrec,.gz");
  if (file !== undefined) await rewind.open(file);
}

export function rewindActions(app: App): Action[] {
  return [
    rewindAction(app),
    saveRecordingAction(app, "replay"),
    saveRecordingAction(app, "recording"),
    { id: "open-recording", label: t.open, icon: "timeline", run: () => void open(app) },
  ];
}
