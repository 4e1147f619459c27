/** Downloads debriefs and exam results. */
import type { DrillFile, ReportFormat } from "../../../core/contract/drills/state.ts";
import { download } from "../../parts/download.ts";
import type { App } from "../../state/app.svelte.ts";
import { text } from "../../text/index.ts";
import { drillsText } from "../../text/drills.ts";

export async function save({ screen }: App, what: string, asked: Promise<DrillFile>): Promise<void> {
  try {
    const file = await asked;
    screen.notice(download(new Blob([file.text], { type: file.type }), file.name), "plain");
  } catch (error) {
    screen.notice(text.notices.failed(what, error instanceof Error ? error.message : String(error)));
  }
}

export function saveReport(app: App, format: ReportFormat, id: string | undefined): Promise<void> {
  return save(app, drillsText.debrief.exports, app.lab.call("drill.export", { format, id }));
}
