/**
 * YAML read as kubectl and the API server read it (sigs.k8s.io/yaml): version 1.1, with exact integers and without
 * dates.
 */
import { type Document, parseDocument, visit } from "yaml";
import { yamlValue } from "../../../base/platform/yaml-value.ts";
import { jsonText, jsonValue } from "../../schema/json-text.ts";

export const KUBERNETES_YAML = { version: "1.1", intAsBigInt: true } as const;

/** @param document parsed with KUBERNETES_YAML @param refusal as for `yamlValue` */
export function objectValue(document: Document, refusal: (words: string) => Error): unknown {
  visit(document, {
    Scalar(_key, node) {
      // the library parses "." and "e5" as numbers, and "12:30" as base 60; Go keeps these, and dates, as strings
      const isText =
        node.value instanceof Date ||
        node.format === "TIME" ||
        (Number.isNaN(node.value) && !/^\.nan$/i.test(node.source ?? ""));
      if (isText) node.value = node.source;
    },
  });
  return jsonValue(jsonText(yamlValue(document, refusal) ?? null));
}

/** One document. @throws Error */
export function parseObjectYaml(text: string): unknown {
  const document = parseDocument(text, KUBERNETES_YAML);
  if (document.errors[0] !== undefined) throw document.errors[0];
  return objectValue(document, (words) => new Error(words.replace(/^yaml: /, "")));
}
