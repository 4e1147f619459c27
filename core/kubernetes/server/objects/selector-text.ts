/** Parses a label selector, with the syntax and errors of apimachinery's pkg/labels. */
import { badRequest } from "../api-error.ts";
import type { LabelSelector, Requirement } from "./selectors.ts";

const NAME = "[A-Za-z0-9](?:[-A-Za-z0-9_.]*[A-Za-z0-9])?";
const WHOLE_NAME = new RegExp(`^${NAME}$`);
const KEY = new RegExp(`^(?:[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?/)?${NAME}$`);
const VALUE = new RegExp(`^(?:${NAME})?$`);
const LETTERS =
  "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')";
const KEY_LETTERS =
  "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')";
const MARKS = ["(", ")", ",", "!=", "!", "==", "=", ">", "<"];
const OPERATORS = "in, notin, =, ==, !=, gt, lt";
const LABEL_MAX = 63;

function refuse(why: string): never {
  throw badRequest(why);
}

class Reader {
  private readonly tokens: readonly string[];
  private next = 0;

  constructor(text: string) {
    this.tokens = text.match(/!=|==|[()!,=<>]|[^\s()!,=<>]+/g) ?? [];
  }

  /** "" at the end */
  get token(): string {
    return this.tokens[this.next] ?? "";
  }

  take(): string {
    const { token } = this;
    this.next++;
    return token;
  }

  get isWord(): boolean {
    return this.token !== "" && !MARKS.includes(this.token);
  }
}

/** @throws ApiError 400 */
export function parseLabelSelector(text: string): LabelSelector {
  const reader = new Reader(text);
  const all: Requirement[] = [];
  while (reader.token !== "") {
    if (!reader.isWord && reader.token !== "!")
      refuse(`found '${reader.token}', expected: !, identifier, or 'end of string'`);
    all.push(requirement(reader));
    if (reader.token === "") break;
    const comma = reader.take();
    if (comma !== ",") refuse(`found '${comma}', expected: ',' or 'end of string'`);
    if (!reader.isWord && reader.token !== "!") refuse(`found '${reader.token}', expected: identifier after ','`);
  }
  return all;
}

function faultOf(key: string): string | undefined {
  const parts = key.split("/");
  if (parts.length > 2)
    return `a valid label key ${KEY_LETTERS} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`;
  const name = parts.at(-1)!;
  if (name.length > LABEL_MAX) return `name part must be no more than ${LABEL_MAX} bytes`;
  if (!WHOLE_NAME.test(name)) return `name part ${KEY_LETTERS}`;
  return KEY.test(key)
    ? undefined
    : "prefix part a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')";
}

function requirement(reader: Reader): Requirement {
  const bad = (why: string): never => refuse(`unable to parse requirement: ${why}`);
  const absent = reader.token === "!";
  if (absent) reader.take();
  if (!reader.isWord) bad(`found '${reader.token}', expected: identifier`);
  const key = reader.take();
  const fault = faultOf(key);
  if (fault !== undefined) bad(`<nil>: Invalid value: ${JSON.stringify(key)}: ${fault}`);
  if (absent) return { key, operator: "!", values: [] };
  if (reader.token === "" || reader.token === ",") return { key, operator: "exists", values: [] };
  const word = reader.take();
  const operator = word === "==" ? "=" : word;
  if (operator === "in" || operator === "notin") return checked(key, operator, list(reader, bad), bad);
  if (operator !== "=" && operator !== "!=" && operator !== ">" && operator !== "<")
    return bad(`found '${word}', expected: ${OPERATORS}`);
  // the value may be empty
  const value =
    reader.token === "" || reader.token === ","
      ? ""
      : reader.isWord
        ? reader.take()
        : bad(`found '${reader.token}', expected: identifier`);
  return checked(key, operator, [value], bad);
}

function list(reader: Reader, bad: (why: string) => never): string[] {
  if (reader.token !== "(") bad(`found '${reader.token}' expected: '('`);
  reader.take();
  const values: string[] = [];
  for (;;) {
    values.push(reader.isWord ? reader.take() : "");
    const mark = reader.take();
    if (mark === ")") return [...new Set(values)].sort();
    if (mark !== ",") bad(`found '${mark}', expected: ',' or ')'`);
  }
}

function checked(
  key: string,
  operator: Requirement["operator"],
  values: readonly string[],
  bad: (why: string) => never,
): Requirement {
  for (const [index, value] of values.entries()) {
    const field = `values[${index}][${key}]: Invalid value: ${JSON.stringify(value)}: `;
    if ((operator === ">" || operator === "<") && !/^[-+]?\d+$/.test(value))
      bad(`values[0]: Invalid value: ${JSON.stringify(value)}: for 'Gt', 'Lt' operators, the value must be an integer`);
    if (value.length > LABEL_MAX) bad(`${field}must be no more than ${LABEL_MAX} bytes`);
    if (!VALUE.test(value)) bad(`${field}${LETTERS}`);
  }
  return { key, operator, values };
}
