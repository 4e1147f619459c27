/** The protocol between the UI and the lesson service (core/lessons). */

export interface LessonSummary {
  /** identifies the lesson in commands */
  readonly name: string;
  readonly title: string;
  /** the heading under which it is listed, such as "Raft" */
  readonly part: string;
  /** the question that it answers */
  readonly question: string;
  readonly minutes: number;
  /** the name of the drill that follows it; "" if there is none */
  readonly drill: string;
  readonly completed: boolean;
  /** why the lesson's directory cannot be read; otherwise "" */
  readonly problem: string;
}

export interface LessonCommands {
  /** In the order of the course. */
  "lessons.list": { args: Record<string, never>; reply: { lessons: readonly LessonSummary[] } };
}
