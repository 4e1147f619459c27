/** Actions that rewind, and that save or open a recording. */
import { chooseFile } from "../parts/choose-file.ts";
import { lab, rewind, screen } from "../state/app.ts";
import type { Action } from "../state/screen.svelte.ts";
import { text } from "../text/index.ts";

const t = text.rewind;

/** Rewinds a few seconds, or returns to live if the past is already displayed. */
export function rewindAction(): Action {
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

export function saveRecordingAction(): Action {
  return {
    id: "save-recording",
    label: t.saveLong,
    icon: "save",
    blocked: rewind.possible ? "" : t.nothing,
    run: () => void save(),
  };
}

async function save(): Promise<void> {
  rewind.pause();
  await rewind.upToDate();
  screen.dialog = { kind: "save-recording" };
}

async function open(): Promise<void> {
  const file = await chooseFile(".qrec,.gz");
  if (file !== undefined) await rewind.open(file);
}

export function rewindActions(): Action[] {
  return [
    rewindAction(),
    saveRecordingAction(),
    { id: "open-recording", label: t.open, icon: "timeline", run: () => void open() },
  ];
}
