/** Text as the programs on a lab's hosts read it. Like the real programs, they detect no encoding. */
import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";

/** Decodes UTF-8, or UTF-16 with a byte order mark, as PowerShell 5's `>` writes it. The result has no such mark. */
export function decodeText(bytes: Uint8Array): string {
  return legacyHookDecode(bytes);
}
