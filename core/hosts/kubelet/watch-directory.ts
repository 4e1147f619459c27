/** Watches a directory through the OS (inotify on Linux). */
import type { WatchDirectory } from "./manifest-directory.ts";
import { watch as watchFiles } from "../../base/platform/confinement/fs.ts";

export const watchDirectory: WatchDirectory = (directory, onName, onEnd) => {
  const watcher = watchFiles(directory, { persistent: false }, (_event, name) => onName(name ?? ""));
  // Deleting the directory cancels its watch. The next scan reports that it is missing.
  watcher.on("error", () => {
    watcher.close();
    onEnd();
  });
  return () => watcher.close();
};
