/** Collects the validation errors of an object, and validates names and labels (apimachinery's util/validation). */
import { type ChangeName, hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import { KUBERNETES_VERSION } from "../../../base/platform/kubernetes-versions.ts";
import type { FieldError, FieldErrorType } from "../object.ts";
import { isPlainObject } from "../../../base/proto/plain-object.ts";
import { isNumeric } from "../json-text.ts";

export type Json = Record<string, unknown>;

const LABEL = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/;
const SUBDOMAIN = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const QUALIFIED_NAME = /^([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]$/;
const LABEL_TEXT =
  "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')";
const SUBDOMAIN_TEXT =
  "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')";
const DNS_1035 = /^[a-z]([-a-z0-9]*[a-z0-9])?$/;
const DNS_1035_TEXT =
  "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')";
const QUALIFIED_TEXT =
  "name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')";
const VALUE_TEXT =
  "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')";

/** Name formats: the maximum length, the pattern and the error message. */
const NAMES = {
  label: [63, LABEL, LABEL_TEXT],
  subdomain: [253, SUBDOMAIN, SUBDOMAIN_TEXT],
  dns1035: [63, DNS_1035, DNS_1035_TEXT],
  labelValue: [63, /^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$/, VALUE_TEXT],
} as const;

const INT32_MAX = 2 ** 31 - 1;

function supported(allowed: readonly string[]): string {
  return `supported values: ${allowed.map((one) => JSON.stringify(one)).join(", ")}`;
}

/** Collects validation errors. */
export class Findings {
  readonly errors: FieldError[] = [];

  constructor(private readonly release: string = KUBERNETES_VERSION) {}

  /** Whether the validating release has that change. */
  has(change: ChangeName): boolean {
    return hasChange(this.release, change);
  }
  add(type: FieldErrorType, field: string, detail: string, value?: unknown): void {
    this.errors.push({ field, type, detail, ...(value === undefined ? {} : { value }) });
  }
  required(field: string, detail = ""): void {
    this.add("FieldValueRequired", field, detail);
  }
  invalid(field: string, value: unknown, detail: string): void {
    this.add("FieldValueInvalid", field, detail, value ?? null);
  }
  oneOf(field: string, value: unknown, allowed: readonly string[]): void {
    if (value === undefined || value === "" || allowed.includes(String(value))) return;
    this.add("FieldValueNotSupported", field, supported(allowed), value);
  }
  /** Like oneOf, but the value is required. */
  mustBe(field: string, value: unknown, allowed: readonly string[]): void {
    if (value === undefined || value === "") this.add("FieldValueNotSupported", field, supported(allowed), "");
    else this.oneOf(field, value, allowed);
  }
  between(field: string, value: unknown, least: number): void {
    if (isNumeric(value) && (value < least || value > INT32_MAX))
      this.invalid(field, value, `must be between ${least} and ${INT32_MAX}, inclusive`);
  }
  notNegative(field: string, value: unknown): void {
    if (isNumeric(value) && value < 0) this.invalid(field, value, "must be greater than or equal to 0");
  }
  forbidden(field: string, detail: string): void {
    this.add("FieldValueForbidden", field, detail);
  }
  duplicate(field: string, value: unknown, detail = ""): void {
    this.add("FieldValueDuplicate", field, detail, value);
  }
  /** Requires each of these fields of `value`. */
  given(path: string, value: Json, ...names: readonly string[]): void {
    for (const name of names) if (missing(value, name)) this.required(path === "" ? name : `${path}.${name}`);
  }
  /** Rejects duplicate values. */
  distinct(values: readonly unknown[], fieldOf: (index: number) => string): void {
    const seen = new Set<unknown>();
    for (const [index, value] of values.entries()) {
      if (seen.has(value)) this.duplicate(fieldOf(index), value);
      seen.add(value);
    }
  }
  name(field: string, value: unknown, form: keyof typeof NAMES): void {
    const [most, rule, words] = NAMES[form];
    const text = String(value ?? "");
    if (text.length > most)
      this.invalid(field, text, `must be no more than ${most} ${form === "labelValue" ? "bytes" : "characters"}`);
    if (!rule.test(text)) this.invalid(field, text, words);
  }
  /** Validates the required name of a part of an object. */
  label(field: string, value: unknown): void {
    if (typeof value !== "string" || value === "") this.required(field);
    else this.name(field, value, "label");
  }
  serviceName(field: string, value: unknown): void {
    this.name(field, value, this.has("relaxedServiceNames") ? "label" : "dns1035");
  }
  /** The name of a port (IANA_SVC_NAME). */
  portName(field: string, value: string): void {
    if (value.length > 15) this.invalid(field, value, "must be no more than 15 characters");
    if (!/^[-a-z0-9]+$/.test(value))
      this.invalid(field, value, "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)");
    if (!/[a-z]/.test(value)) this.invalid(field, value, "must contain at least one letter (a-z)");
    if (value.includes("--")) this.invalid(field, value, "must not contain consecutive hyphens");
    if (/^-|-$/.test(value)) this.invalid(field, value, "must not begin or end with a hyphen");
  }
  port(field: string, value: unknown): void {
    if (typeof value !== "number" || value < 1 || value > 65535)
      this.invalid(field, value ?? 0, "must be between 1 and 65535, inclusive");
  }
}

export function items(value: unknown): Json[] {
  return Array.isArray(value) ? value.filter(isPlainObject) : [];
}

export function part(object: Json, name: string): Json {
  const value = object[name];
  return isPlainObject(value) ? value : {};
}

export function texts(value: unknown): string[] {
  return Array.isArray(value) ? value.map(String) : [];
}

export function missing(value: Json, field: string): boolean {
  return (value[field] ?? "") === "";
}

/** Validates a qualified name, such as a label key: a name with an optional domain prefix. */
export function qualified(findings: Findings, field: string, value: unknown): void {
  const key = String(value ?? "");
  const slash = key.indexOf("/");
  const name = key.slice(slash + 1);
  if (slash >= 0 && !SUBDOMAIN.test(key.slice(0, slash))) findings.invalid(field, key, `prefix part ${SUBDOMAIN_TEXT}`);
  if (name === "") findings.invalid(field, key, "name part must be non-empty");
  else if (name.length > 63) findings.invalid(field, key, "name part must be no more than 63 bytes");
  if (!QUALIFIED_NAME.test(name)) findings.invalid(field, key, QUALIFIED_TEXT);
}

export function validateLabels(findings: Findings, field: string, labels: unknown): void {
  if (!isPlainObject(labels)) return;
  for (const [key, value] of Object.entries(labels)) {
    qualified(findings, field, key);
    if (typeof value === "string") findings.name(field, value, "labelValue");
  }
}
