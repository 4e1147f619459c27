/** Parses the JSON Lines files to which a lab's processes append. */
import * as v from "valibot";
import type { Infer } from "./validate.ts";

/** Returns the lines that match the schema. A process can be killed in the middle of a line, so other lines are skipped. */
export function parseJsonLines<S extends v.GenericSchema>(schema: S, text: string): Infer<S>[] {
  const records: Infer<S>[] = [];
  for (const line of text.split("\n")) {
    if (line === "") continue;
    try {
      const { success, output } = v.safeParse(schema, JSON.parse(line));
      if (success) records.push(output as Infer<S>);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
    }
  }
  return records;
}
