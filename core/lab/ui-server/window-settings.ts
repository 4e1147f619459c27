/**
 * What a user chose in the window, as one file of the user's data folder: the same on every port, and in the desktop app. A page has it
 * with its first bytes, so that it never stands there in the wrong colours. Only the window knows what it means.
 */
import { mkdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { decodeText } from "../../base/platform/decode-text.ts";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import { laterFormat } from "../../contract/later-format.ts";

const VERSION = 1;

export class WindowSettings {
  constructor(private readonly file: string) {}

  /** "" where nothing was kept yet, or what was is refused */
  get text(): string {
    return this.refusal === "" ? this.read() : "";
  }

  /** Why the file is neither used nor written over; "" when it is. */
  get refusal(): string {
    try {
      const later = laterFormat((JSON.parse(this.read()) as { readonly version?: unknown } | null)?.version, VERSION);
      return later === "" ? "" : `${this.file} ${later}`;
    } catch {
      // what is no JSON is of no release
      return "";
    }
  }

  private read(): string {
    try {
      return decodeText(readFileSync(this.file));
    } catch {
      // nor can it be read: a window opens all the same, as on its first day
      return "";
    }
  }

  /** @throws Error with the refusal; the system's error */
  keep(text: string): void {
    const { refusal } = this;
    if (refusal !== "") throw new Error(refusal);
    mkdirSync(dirname(this.file), { recursive: true });
    replaceFile(this.file, text, 0o600);
  }
}
