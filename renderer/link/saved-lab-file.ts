/** Passes a saved lab that the user picked or dropped to the backend: in place in the desktop app, else as an upload. */
import { SAVED_LAB_UPLOAD_PATH } from "../../core/contract/labs/state.ts";
import { text } from "../text/index.ts";
import { isReadable, post, type UploadOptions } from "./upload.ts";

/** @returns the path for `labs.import` @throws Error with a message for the user, or the signal's reason */
export async function pathOfSavedLab(file: File, options: UploadOptions): Promise<string> {
  const path = window.quorumLabFiles?.pathOf(file);
  if (path === "" || !(await isReadable(file))) throw new Error(text.errors.unreadableFile);
  return path ?? ((await post(SAVED_LAB_UPLOAD_PATH, file, options)) as { readonly path: string }).path;
}
