/** quorum-lab open FILE: serves a backup, a recording or a class in the UI, until interrupted. */
import { resolve } from "node:path";
import { goError } from "../base/platform/errno-text.ts";
import { plainLine } from "../base/text/plain-line.ts";
import { kindOfFile } from "../lab/index.ts";
import { serveUi } from "../lab/ui-server/serve-ui.ts";
import { openRecordingFile } from "../lab/recording/recording-backend.ts";
import type { OpenArguments } from "./arguments.ts";
import { pageAddress, untilUserQuits } from "./browser-session.ts";
import { uiDirectory, windowSettings } from "./directories.ts";
import { openBrowser } from "./open-browser.ts";

/** @returns the exit code */
export async function openFile(args: OpenArguments, version: string, signal: AbortSignal): Promise<number> {
  let kind: Awaited<ReturnType<typeof kindOfFile>>;
  try {
    kind = await kindOfFile(args.file);
  } catch (error) {
    if (!(error instanceof Error && "syscall" in error)) throw error;
    process.stderr.write(`quorum-lab: cannot read ${plainLine(args.file)}: ${goError(error)}\n`);
    return 1;
  }
  if (kind === "recording") return serveRecording(args, signal);
  if (kind === "backup")
    return (await import("./serve-app.ts")).serveApp(args, version, signal, { backup: resolve(args.file) });
  if (kind === "class") {
    const { addClass, reportingClassErrors } = await import("./run-class.ts");
    return reportingClassErrors(async () => {
      const name = await addClass(args.file, args);
      return (await import("./serve-app.ts")).serveApp(args, version, signal, { class: name });
    });
  }
  const hint = kind === "saved lab" ? ". For a saved lab, use quorum-lab lab open FILE" : "";
  process.stderr.write(`quorum-lab: ${plainLine(args.file)} is not an etcd backup, a recording or a class${hint}\n`);
  return 1;
}

/** It needs no cluster. @throws RecordingError, InputError */
async function serveRecording(args: OpenArguments, signal: AbortSignal): Promise<number> {
  const host = await openRecordingFile(args.file);
  const { facts, segments } = host.recording;
  const served = await serveUi({
    host,
    directory: uiDirectory(),
    port: args.port,
    origin: args.origin,
    onNotice: (notice) => process.stderr.write(`quorum-lab: ${notice}\n`),
    settings: windowSettings(),
  });
  try {
    const { href } = pageAddress(served);
    process.stdout.write(`Quorum Lab: ${href}\n`);
    process.stdout.write(
      `${plainLine(facts.lab)}\t${new Date(facts.from).toISOString()} to ${new Date(facts.to).toISOString()}, ${segments.length} parts\n`,
    );
    if (facts.note !== "") process.stdout.write(`${plainLine(facts.note)}\n`);
    if (args.open) openBrowser(href);
    await untilUserQuits(served, signal);
  } finally {
    await served.close();
  }
  return 0;
}
