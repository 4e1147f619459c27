/**
 * Keeps secrets out of a trace. Error messages quote the request and the stored object in many ways, so a message is
 * kept whole only where the values that it can quote are known and can be replaced.
 */
import type { KubeObject } from "../../schema/index.ts";
import { isPlainObject, textAt } from "../objects/kube-object.ts";

const HIDDEN = "[hidden]";
/** Fields whose strings may be secret, at any depth below them. */
const SECRET_FIELD = /^(data|stringData|binaryData|value|args|command)$|last-applied|passw|token|secret$|credential/i;
/** Replacing a shorter value would destroy the message's own words. */
const VALUE_CHARS_MIN = 4;
/** A quoted object, from its first field to its end or to the end of the message. */
const QUOTED_OBJECT = /\{\\*"(?:.*\}|.*)/s;
/** The query of a quoted URL, other than the timeout of a webhook. */
const QUERY = /(?<="https?:[^\s"?]{1,300})\?(?!timeout=\d+s")[^\s"]*/g;
/** The start of a message that names the failure, and quotes no value. */
const HEAD = /^(?:Internal error occurred: )?.*?(?=: |$)/s;
/** Ends of messages that quote only field names, types and addresses. */
const DECODING_END =
  /(?:strict decoding error: (?:(?:unknown|duplicate) field "[^"]*"(?:, )?)+|json: cannot unmarshal \w+ into Go struct field \S+ of type \S+|\S+: field not declared in schema)$/;
const WEBHOOK_END = /(?:connect: connection refused|service "[a-z0-9-]+" not found|context deadline exceeded)$/;
/** Other parameters, such as the command of an exec or a misplaced token, may hold a secret. */
const PUBLIC_PARAMETER =
  /^(watch|resourceVersion(Match)?|sendInitialEvents|allowWatchBookmarks|limit|timeout(Seconds)?|dryRun|force|field(Manager|Validation|Selector)|labelSelector|propagationPolicy)$/;

export function isSecret({ kind, apiVersion }: KubeObject): boolean {
  return kind === "Secret" && apiVersion === "v1";
}

/** The path with those query parameters that cannot hold a secret. */
export function publicUri({ pathname, searchParams }: URL): string {
  const kept = new URLSearchParams([...searchParams].filter(([name]) => PUBLIC_PARAMETER.test(name))).toString();
  return kept === "" ? pathname : `${pathname}?${kept}`;
}

/** Replaces quoted objects and queries, and the values of these objects that may be secret. */
export function withoutSecrets(text: string, objects: readonly KubeObject[]): string {
  const values = new Set(objects.flatMap((object) => secretsIn(object, false)).flatMap(spellingsOf));
  // The trace names the object anyway.
  for (const object of objects)
    for (const field of ["name", "namespace"]) values.delete(textAt(object, `metadata.${field}`));
  return [...values]
    .filter((value) => value.length >= VALUE_CHARS_MIN)
    .sort((a, b) => b.length - a.length)
    .reduce((rest, value) => rest.replaceAll(value, HIDDEN), text.replace(QUOTED_OBJECT, HIDDEN).replace(QUERY, ""));
}

/** For a message about a body that was not decoded, so that its values are unknown. */
export function withoutBody(message: string): string {
  return outline(message, DECODING_END);
}

/** For a webhook's message about a Secret, because a webhook can quote a value in any form. */
export function withoutWebhookText(message: string): string {
  return outline(message, WEBHOOK_END);
}

function outline(message: string, publicEnd: RegExp): string {
  const head = HEAD.exec(message)?.[0] ?? "";
  const rest = message.slice(head.length + ": ".length);
  const end = publicEnd.exec(rest)?.[0] ?? "";
  return [head, end === rest ? "" : HIDDEN, end].filter((part) => part !== "").join(": ");
}

function secretsIn(value: unknown, isBelowSecretField: boolean): string[] {
  if (typeof value === "string") return isBelowSecretField ? [value] : [];
  if (Array.isArray(value)) return value.flatMap((item) => secretsIn(item, isBelowSecretField));
  if (!isPlainObject(value)) return [];
  return Object.entries(value).flatMap(([name, field]) =>
    secretsIn(field, isBelowSecretField || SECRET_FIELD.test(name)),
  );
}

function spellingsOf(value: string): string[] {
  const forms = [value, Buffer.from(value, "base64").toString(), Buffer.from(value).toString("base64")];
  return [...forms, ...forms.map((form) => JSON.stringify(form).slice(1, -1))];
}
