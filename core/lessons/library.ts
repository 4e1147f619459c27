/** Reads and validates lessons. */
import { Material } from "../drills/format/material.ts";

export class LessonLibrary extends Material {
  constructor(folder: string, more?: () => readonly string[]) {
    super("lesson", folder, more);
  }
}
