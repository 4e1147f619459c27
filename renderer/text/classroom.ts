/** The text of the Class tab. */
import { plural } from "./wording.ts";

export const classText = {
  overview: {
    title: "Overview for teachers",
    hint: "Students export their results as JSON. A teacher adds those files and exports a combined overview.",
    of: (others: number) =>
      others === 0
        ? "For teachers, an overview of all drills:"
        : `For teachers, an overview with ${plural(others, "added file")}:`,
    add: "Add results...",
    formats: { markdown: "Markdown", csv: "CSV", json: "JSON" },
  },
} as const;
