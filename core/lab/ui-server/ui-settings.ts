/**
 * The UI settings, stored as one file in the user's data directory, and shared by all ports and the desktop app. They
 * are embedded in the page, so that it never flashes the wrong theme. Only the UI interprets them.
 */
import { mkdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import * as v from "valibot";
import { decodeText } from "../../base/platform/decode-text.ts";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import { LaterFormatError, parseVersionedJson } from "../../base/platform/versioned-json.ts";

const VERSION = 1;

export class UiSettingsFile {
  constructor(private readonly file: string) {}

  /** "" if nothing has been stored, or if the file is rejected */
  get text(): string {
    return this.refusal === "" ? this.read() : "";
  }

  /** Why the file is neither used nor overwritten; "" if it is usable. */
  get refusal(): string {
    try {
      parseVersionedJson(this.read(), this.file, { version: VERSION, schema: v.unknown() });
      return "";
    } catch (error) {
      // invalid JSON cannot be from a later release
      return error instanceof LaterFormatError ? error.message : "";
    }
  }

  private read(): string {
    try {
      return decodeText(readFileSync(this.file));
    } catch {
      // missing or unreadable: the UI opens with its defaults
      return "";
    }
  }

  /** @throws Error with the `refusal`; a system error */
  keep(text: string): void {
    const { refusal } = this;
    if (refusal !== "") throw new Error(refusal);
    mkdirSync(dirname(this.file), { recursive: true });
    replaceFile(this.file, text, 0o600);
  }
}
