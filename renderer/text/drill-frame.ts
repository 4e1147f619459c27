/** Strings about an open drill in the palette and the inspector. Unlike `drills.ts`, they are in the initial load. */

export const drillFrameText = {
  cluster: "Drill: show the cluster",
  terminal: "Drill: show the full-height terminal",
  reveal: (points: number) => `Drill: reveal the cause (costs ${points} points)`,
  otherOpen: (title: string) => `The drill "${title}" is still open. Leave it before you start another.`,
  examOpen: "An exam is in progress. Submit it before you start a drill.",
  resultLater: "A drill or an exam is in progress. Finish it before you open an earlier result.",
  concealed: "The drill hides its faults, and the events that would give the cause away.",
} as const;
