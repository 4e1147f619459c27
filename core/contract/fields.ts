/** The schemas that the commands of several features share. */
import * as v from "valibot";
import { base64, integer, matching, textUpTo } from "../base/schema/fields.ts";

export const KEY_CHARS_MAX = 90_000;

export function base64UpTo(chars: number): v.GenericSchema<string> {
  return v.pipe(base64, v.maxLength(chars, `at most ${chars} characters of base64`));
}

export function numberUpTo(max: number): v.GenericSchema<number> {
  const expected = `0 to ${max}`;
  return v.pipe(v.number(expected), v.minValue(0, expected), v.maxValue(max, expected));
}

export const wholeNumber = integer(0, Number.MAX_SAFE_INTEGER);
export const identifier = matching(/^[\x21-\x7e]{1,128}$/, "an ID");
export const hostName = matching(/^[a-zA-Z0-9]([a-zA-Z0-9.-]{0,61}[a-zA-Z0-9])?$/, "a host name");
export const hostNameOrNone = v.union([v.literal(""), hostName], "a host name");
export const pathText = v.pipe(textUpTo(4096), v.excludes("\0", "a path without null characters"));
/** A key of etcd, or a prefix or a cursor, which may be empty. Keys are bytes, so they are sent as base64. */
export const keyBound = base64UpTo(KEY_CHARS_MAX);
export const etcdKey = v.pipe(keyBound, v.nonEmpty("a key that is not empty"));
/** The version that a long poll has seen. -1 asks for a reply at once. */
export const seenVersion = integer(-1, Number.MAX_SAFE_INTEGER);

export const noArguments = v.object({});
export const onHost = v.object({ host: hostName });
export const onId = v.object({ id: identifier });
