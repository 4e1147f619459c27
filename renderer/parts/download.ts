/** Saves a file that the UI has made. */
import { size } from "../derive/format.ts";
import { text } from "../text/index.ts";

/**
 * Passes a file to the browser's download or, in the app, to the system's save dialog.
 * @returns a notice. It does not say that the file is saved, because the user can still cancel.
 */
export function download(blob: Blob, name: string): string {
  const url = URL.createObjectURL(blob);
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  link.click();
  // The browser has started the download by then.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
  const { downloading, choosePlace } = text.notices;
  return ("quorumLabFiles" in window ? choosePlace : downloading)(name, size(blob.size));
}

const two = (n: number): string => String(n).padStart(2, "0");

/** practice-20261124-140322.qrec */
export function fileName(lab: string, at: number, extension: string): string {
  const date = new Date(at);
  const name = lab
    .replace(/[^\p{L}\p{N}._-]+/gu, "-")
    .replace(/^[-.]+|-+$/g, "")
    .slice(0, 60);
  const day = `${date.getFullYear()}${two(date.getMonth() + 1)}${two(date.getDate())}`;
  return `${name === "" ? "lab" : name}-${day}-${two(date.getHours())}${two(date.getMinutes())}${two(date.getSeconds())}.${extension}`;
}
