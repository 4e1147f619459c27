/** Finds the file of a worker thread. The build puts these files into dist/lib, beside the programs' bundles. */
import { basename, join } from "node:path";

let directory: string | undefined;

/** For a bundle in another directory, such as the desktop app's main process. */
export function setThreadDirectory(path: string): void {
  directory = path;
}

/** @param beside the file's location next to the calling module */
export function threadFile(beside: URL): URL | string {
  return directory === undefined ? beside : join(directory, basename(beside.pathname));
}
