/** The text of a YAML file as Go's parser reads it. */
import { decodeText } from "./decode-text.ts";

/**
 * Decodes UTF-8 or UTF-16. A lone CR is a line break in YAML but not in the `yaml` package, which would read the whole
 * file as part of a leading comment.
 */
export function decodeYaml(bytes: Uint8Array): string {
  return decodeText(bytes).replace(/\r(?!\n)/g, "\n");
}
