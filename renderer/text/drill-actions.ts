/** Labels of the palette's actions on an open drill. Unlike `drills.ts`, they are part of the initial load. */

export const drillActionsText = {
  cluster: "Drill: show the cluster",
  terminal: "Drill: show the full-height terminal",
  reveal: (points: number) => `Drill: reveal the cause (costs ${points} points)`,
} as const;
