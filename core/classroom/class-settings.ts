/** Reads class.yaml, in which a teacher describes a class. */
import { isMap, isNode, isScalar, LineCounter, parseDocument } from "yaml";
import { yamlLimitProblem } from "../base/platform/yaml-limits.ts";
import { MATERIAL_NAME } from "../contract/classroom/state.ts";
import { DESCRIPTION_CHARS_MAX, type Manifest, TITLE_CHARS_MAX } from "./manifest.ts";

const FIELDS = ["name", "title", "description", "exam"];

export interface ClassSettings extends Pick<Manifest, "name" | "title" | "description"> {
  /** a code or a map of settings, as written; undefined if there is no exam */
  readonly exam: { readonly value: unknown; readonly line: number } | undefined;
}

const EMPTY: ClassSettings = { name: "", title: "", description: "", exam: undefined };

/** @param report receives each problem; the result is then incomplete */
export function readClassSettings(text: string, report: (line: number, message: string) => void): ClassSettings {
  const excess = yamlLimitProblem(text);
  if (excess !== "") {
    report(0, excess);
    return EMPTY;
  }
  const lineCounter = new LineCounter();
  // In this schema every value is text, so that the title 2027 is not a number.
  const document = parseDocument(text, { lineCounter, schema: "failsafe" });
  const { contents, errors } = document;
  for (const { pos, message } of errors) report(lineCounter.linePos(pos[0]).line, message.split(/ at line |\n/)[0]!);
  if (errors.length > 0 || !isMap(contents)) {
    if (errors.length === 0) report(1, "must have the fields name and title");
    return EMPTY;
  }
  const fields = new Map<string, { readonly value: unknown; readonly line: number }>();
  for (const { key, value } of contents.items) {
    const name = isScalar(key) ? String(key.value) : "";
    const { line } = lineCounter.linePos(key.range[0]);
    if (FIELDS.includes(name)) fields.set(name, { value: isNode(value) ? (value.toJSON() as unknown) : "", line });
    else report(line, `there is no field ${name}; the fields are ${FIELDS.join(", ")}`);
  }
  const textOf = (field: string, isValid: (value: string) => boolean, rule: string): string => {
    const { value = "", line = 1 } = fields.get(field) ?? {};
    if (typeof value === "string" && isValid(value.trim())) return value.trim();
    report(line, fields.has(field) ? `${field} must ${rule}` : `${field} is missing`);
    return "";
  };
  return {
    name: textOf("name", (name) => MATERIAL_NAME.test(name), "have up to 64 lowercase letters, digits and dashes"),
    title: textOf(
      "title",
      ({ length }) => length > 0 && length <= TITLE_CHARS_MAX,
      `have 1 to ${TITLE_CHARS_MAX} characters`,
    ),
    description: textOf(
      "description",
      ({ length }) => length <= DESCRIPTION_CHARS_MAX,
      `be text of up to ${DESCRIPTION_CHARS_MAX} characters`,
    ),
    exam: fields.get("exam"),
  };
}
