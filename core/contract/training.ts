/** The commands of drills, lessons, classes and rehearsals. One backend serves them, and is loaded on first use. */
import type { ClassCommands } from "./classroom/state.ts";
import type { DrillCommands } from "./drills/state.ts";
import type { LessonCommands } from "./lessons/state.ts";
import type { RehearsalCommands } from "./rehearsal/commands.ts";

export interface TrainingCommands extends DrillCommands, LessonCommands, ClassCommands, RehearsalCommands {}

export const isLessonCommand = (name: string): name is keyof LessonCommands => name.startsWith("lessons.");
export const isClassCommand = (name: string): name is keyof ClassCommands => name.startsWith("class.");
export const isRehearsalCommand = (name: string): name is keyof RehearsalCommands => name.startsWith("rehearsal.");

export function isTrainingCommand(name: string): name is keyof TrainingCommands {
  return name.startsWith("drill") || isLessonCommand(name) || isClassCommand(name) || isRehearsalCommand(name);
}
