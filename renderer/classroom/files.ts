/** Downloads overviews, and reads learners' records. */
import type { OverviewFormat } from "../../core/contract/classroom.ts";
import { lab } from "../state/app.ts";
import { classText } from "../text/classroom.ts";
import { save } from "../views/drills/files.ts";

export function saveOverview(format: OverviewFormat, records: readonly string[]): Promise<void> {
  return save(classText.overview.title, lab.call("class.overview", { format, records }));
}

/** Each file holds one record, or a JSON overview with many. The backend validates them when it builds the overview. */
export async function readRecords(files: FileList | null): Promise<string[]> {
  const texts = await Promise.all([...(files ?? [])].map((file) => file.text()));
  return texts.flatMap((text) => {
    try {
      const value = JSON.parse(text) as unknown;
      return Array.isArray(value) ? value.map((one) => JSON.stringify(one)) : [text];
    } catch {
      return [text];
    }
  });
}
