/** Strings of the exam: its dialog, its task list, its result and the bar above a task. */
import { plural } from "../../core/base/text/numbers.ts";

export const examText = {
  title: "Exam",
  about: "A timed set of drills, with only the task and a terminal. Tasks are graded at the end, with partial credit.",
  tasks: "Tasks",
  level: "Up to level",
  topic: "Topic",
  allTopics: "All topics",
  fitting: (n: number) => (n === 0 ? "No matching drills." : `${plural(n, "drill")} to choose from.`),
  kubernetes: "Kubernetes only",
  code: "Code or seed",
  codeHint: "Leave it empty for a new exam. Everyone who enters the same code gets the same tasks.",
  codeWrong: "This is not a valid exam code or seed. Check it for typing errors.",
  fromCode: "The code determines the settings.",
  draw: "Create exam",

  left: (time: string) => `${time} left`,
  rules: (pass: number) =>
    `Do the tasks in any order. The clock runs while you are in a task. Passing score: ${pass}%.`,
  labs: (most: number) =>
    `You can leave a task and return to it: its cluster keeps running, with your files and terminals. To limit memory use, at most ${most} tasks can be started and not yet submitted.`,
  full: (most: number) => `${most} tasks are running. Another can be started once one is submitted and graded.`,
  codeIs: "Exam code",
  codeUse: "(everyone who enters it gets the same tasks)",
  weight: (weight: number, minutes: number) => `${weight}%, about ${minutes} min`,
  begin: "Start",
  resume: "Resume",
  states: { new: "", started: "started", grading: "grading...", done: "submitted" },
  flag: "Flag",
  flagOf: (title: string) => `Flag: ${title}`,
  handIn: "Submit exam",
  handInAnyway: (unopened: number) =>
    `Started tasks are graded as they are.${unopened === 0 ? "" : ` ${plural(unopened, "task")} would get no points.`} Click again to submit.`,
  grading: "Grading the exam...",

  position: (n: number, all: number, weight: number) => `Task ${n} of ${all}, weight ${weight}%`,
  allTasks: "All tasks",
  marked: "What is graded",
  finish: "Submit task",
  noWayBack: "You cannot return to a submitted task. Click again to submit it.",

  result: (passed: boolean, points: number) => `${passed ? "Passed" : "Not passed"}: ${points}%`,
  summary: (pass: number, used: string, minutes: number, code: string) =>
    `Passing score: ${pass}%. ${used} of ${minutes} minutes used. Exam code: ${code}.`,
  began: (date: string) => `Began ${date}.`,
  interrupted: "This exam was interrupted: Quorum Lab stopped before the exam was over. The submitted tasks count.",
  gradingInterrupted: "The grading of this task was interrupted, so the checks have their last results.",
  points: (points: number) => `${points} of 100`,
  failed: "Failed:",
  debrief: "Debrief",
  task: "Task",
  back: "Back to the result",
  exports: "Save result and debriefs as",
  notKept: (why: string) => `Could not save the exam to your results: ${why}`,
  close: "Back to drills",
} as const;
