/** Downloads debriefs and overviews, and reads students' records. */
import type { DrillFile, OverviewFormat, ReportFormat } from "../../../core/contract/drills.ts";
import { download } from "../../rewind/save.ts";
import { lab, screen } from "../../state/app.ts";
import { text } from "../../text/index.ts";
import { drillsText } from "../../text/drills.ts";

async function save(what: string, asked: Promise<DrillFile>): Promise<void> {
  try {
    const file = await asked;
    download(new Blob([file.text], { type: file.type }), file.name);
    screen.notice(drillsText.debrief.saved(file.name), "plain");
  } catch (error) {
    screen.notice(text.notices.failed(what, error instanceof Error ? error.message : String(error)));
  }
}

export function saveReport(format: ReportFormat): Promise<void> {
  return save(drillsText.debrief.exports, lab.call("drill.export", { format }));
}

export function saveOverview(format: OverviewFormat, records: readonly string[]): Promise<void> {
  return save(drillsText.overview.title, lab.call("drills.overview", { format, records }));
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
