/**
 * Converts a YAML document to a value. The library parses undefined and recursive aliases without error, and fails only
 * here.
 */
import { type Document, visit } from "yaml";

/** @param refusal creates the caller's error from the message of Go's parser */
export function yamlValue(document: Document, refusal: (words: string) => Error): unknown {
  visit(document, {
    Alias(_key, alias, path) {
      const anchored = alias.resolve(document);
      if (anchored === undefined) throw refusal(`yaml: unknown anchor '${alias.source}' referenced`);
      if (path.includes(anchored)) throw refusal(`yaml: anchor '${alias.source}' value contains itself`);
    },
  });
  try {
    return document.toJS();
  } catch (error) {
    if (error instanceof ReferenceError) throw refusal("yaml: document contains excessive aliasing");
    const { message } = error as Error;
    throw refusal(
      `yaml: ${message.startsWith("Merge sources") ? "map merge requires map or sequence of maps as the value" : message}`,
    );
  }
}
