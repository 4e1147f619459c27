/**
 * The kubelet's file source (kubernetes pkg/kubelet/config/file{,_linux}.go). It watches /etc/kubernetes/manifests and
 * rescans it every 20 seconds. If a changed file cannot be parsed, its pod keeps running until the next rescan, which
 * finds no pod in the file and stops it. Names that start with a dot are ignored; all other files are read, whatever
 * their extension.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { namesAt, statAt } from "../../base/platform/node/path-conflicts.ts";
import type { FileTree } from "../files/host-tree.ts";
import type { Klog } from "./klog.ts";
import { fullName, ManifestError, readManifest, type StaticPod } from "./static-pod.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";
import { readFileSync, type Stats } from "../../base/platform/confinement/fs.ts";

/** fileCheckFrequency */
const RESCAN_MS = 20_000;
/** Editors write a file in several steps; wait for the last one. */
const SETTLE_MS = 60;
/** maxConfigLength */
const FILE_BYTES_MAX = 10 * 1024 * 1024;

/**
 * Reports the names of files that are created, changed or deleted in a real directory.
 * @returns a function that stops watching
 * @throws if the directory does not exist
 */
export type WatchDirectory = (directory: string, onName: (name: string) => void, onEnd: () => void) => () => void;

export interface ManifestDirectoryOptions {
  /** as the host sees it */
  readonly directory: string;
  readonly tree: FileTree;
  readonly node: string;
  readonly clock: Clock;
  readonly log: Klog;
  readonly watch: WatchDirectory;
  readonly onPods: (pods: readonly StaticPod[]) => void;
}

export class ManifestDirectory {
  /** By full pod name. If two files define the same name, the one read last wins. */
  private pods = new Map<string, StaticPod>();
  private readonly nameOfFile = new Map<string, string>();
  private readonly waiting = new Map<string, Timer>();
  private rescanTimer: Timer | undefined;
  private stopWatch: (() => void) | undefined;
  private watched: number | undefined;
  private over = false;

  constructor(private readonly options: ManifestDirectoryOptions) {}

  start(): void {
    this.rescan();
  }

  stop(): void {
    this.over = true;
    this.rescanTimer?.cancel();
    for (const timer of this.waiting.values()) timer.cancel();
    this.waiting.clear();
    this.stopWatch?.();
  }

  private rescan(): void {
    if (this.over) return;
    this.watch();
    this.readAll();
    this.rescanTimer = this.options.clock.after(RESCAN_MS, () => this.rescan());
  }

  private watch(): void {
    const { directory, tree, watch } = this.options;
    const found = statAt(tree, directory);
    if (this.stopWatch !== undefined && found?.ino === this.watched) return;
    // A recreated directory needs a new watch.
    this.stopWatch?.();
    this.stopWatch = undefined;
    this.watched = found?.ino;
    try {
      this.stopWatch = watch(
        tree.real(directory),
        (name) => this.touched(name),
        () => {
          this.stopWatch = undefined;
        },
      );
    } catch (error) {
      // A missing directory is reported when it is read.
      if ((error as NodeJS.ErrnoException).code !== "ENOENT")
        this.options.log.error(
          "file_linux.go:61",
          "Unable to read config path",
          tree.shownText((error as Error).message),
          { path: directory },
        );
    }
  }

  private readAll(): void {
    const { directory, tree, log } = this.options;
    const found = statAt(tree, directory);
    this.pods = new Map();
    this.nameOfFile.clear();
    if (found === undefined) {
      log.error("file.go:104", "Unable to read config path", "path does not exist, ignoring", { path: directory });
      this.report();
      return;
    }
    const names = namesAt(tree, directory)
      .filter((name) => !name.startsWith("."))
      .sort();
    for (const name of names) this.readListed(`${directory}/${name}`);
    this.report();
  }

  private readListed(file: string): void {
    const { log } = this.options;
    const stat = this.stat(file);
    if (stat === undefined)
      log.error("file.go:166", "Could not get metadata", `stat ${file}: no such file or directory`, { path: file });
    else if (stat.isDirectory())
      log.error("file.go:173", "Provided manifest path is a directory, not recursing into manifest path", "", {
        path: file,
      });
    else if (!stat.isFile()) log.error("file.go:187", "Manifest path is not a directory or file", "", { path: file });
    else {
      try {
        this.keep(file, stat);
      } catch (error) {
        if (!(error instanceof ManifestError)) throw error;
        log.error("file.go:187", "Could not process manifest file", error.message, { path: file });
      }
    }
  }

  private touched(name: string): void {
    if (this.over || name === "" || name.startsWith(".")) return;
    this.waiting.get(name)?.cancel();
    this.waiting.set(
      name,
      this.options.clock.after(SETTLE_MS, () => {
        this.waiting.delete(name);
        this.readTouched(`${this.options.directory}/${name}`);
      }),
    );
  }

  private readTouched(file: string): void {
    const stat = this.stat(file);
    if (stat === undefined) {
      const name = this.nameOfFile.get(file);
      this.nameOfFile.delete(file);
      // If another file now defines the pod, keep it.
      if (name !== undefined && this.pods.get(name)?.file === file) this.pods.delete(name);
      this.report();
      return;
    }
    if (!stat.isFile()) return;
    try {
      this.keep(file, stat);
      this.report();
    } catch (error) {
      if (!(error instanceof ManifestError)) throw error;
      this.options.log.error(
        "file.go:108",
        "Unable to process watch event",
        `can't process config file ${JSON.stringify(file)}: ${error.message}`,
      );
    }
  }

  /** @throws ManifestError */
  private keep(file: string, stat: Stats): void {
    if (stat.size > FILE_BYTES_MAX) throw new ManifestError(`${file}: the file is too big`);
    let text: string;
    try {
      text = decodeYaml(readFileSync(this.options.tree.real(file)));
    } catch (error) {
      // Deleted since the stat; the next scan handles that.
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return;
      throw new ManifestError(`open ${file}: ${(error as Error).message}`);
    }
    const pod = readManifest(text, file, this.options.node);
    const before = this.nameOfFile.get(file);
    if (before !== undefined && before !== fullName(pod) && this.pods.get(before)?.file === file)
      this.pods.delete(before);
    this.nameOfFile.set(file, fullName(pod));
    this.pods.set(fullName(pod), pod);
  }

  /** Follows symlinks, like the kubelet. */
  private stat(file: string): Stats | undefined {
    return statAt(this.options.tree, file);
  }

  private report(): void {
    this.options.onPods([...this.pods.values()]);
  }
}
