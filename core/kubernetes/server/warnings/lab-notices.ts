/** Warnings for the kinds and fields that the lab stores but does not act on. */
import { namesOf, settingOf } from "../../settings/index.ts";
import { needsNotice, noticeText } from "../../settings/notices.ts";
import { at } from "../objects/kube-object.ts";

/** The warnings for a built-in object. An update gets none for what the object already had. */
export function objectNotices(kind: string, object: unknown, old: unknown): string[] {
  return namesOf("kinds").flatMap((name) => {
    if (name !== kind && !name.startsWith(`${kind}.`)) return [];
    const path = name.slice(kind.length + 1);
    const part = (whole: unknown): unknown => (path === "" ? whole : at(whole, path));
    const setting = settingOf("kinds", name);
    return part(old) === undefined && needsNotice(setting, part(object))
      ? noticeText("cluster", path === "" ? `this ${kind}` : path, setting.reason)
      : [];
  });
}
