/** Which optional parts of the screen are visible. Only a lesson's step hides any. */
import type { LessonPart } from "../../core/contract/lessons/parts.ts";

let visible = $state.raw<ReadonlySet<LessonPart> | null>(null);

export function shows(part: LessonPart): boolean {
  return visible?.has(part) ?? true;
}

/** Whether a lesson's step names the part, so that it belongs in front. */
export function isAskedFor(part: LessonPart): boolean {
  return visible?.has(part) ?? false;
}

/** @param parts null shows all */
export function showOnly(parts: ReadonlySet<LessonPart> | null): void {
  visible = parts;
}
