/** The text of a YAML file as Go's parser reads it. */
import { decodeText } from "./decode-text.ts";

/** UTF-8 or UTF-16. A lone CR is a line break in YAML, but not for the `yaml` package, where a first comment would swallow the whole file. */
export function decodeYaml(bytes: Uint8Array): string {
  return decodeText(bytes).replace(/\r(?!\n)/g, "\n");
}
