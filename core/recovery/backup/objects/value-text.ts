/** Values that are not Kubernetes objects. */
import { isUtf8 } from "node:buffer";

/** @returns undefined if the value is binary */
export function textOf(value: Buffer): string | undefined {
  const text = isUtf8(value) ? value.toString() : undefined;
  return text === undefined || /[^\P{Cc}\t\r\n]/u.test(text) ? undefined : text;
}
