/** The pinned etcd releases. Each subdirectory pins one. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { type GoPrograms, pinnedIn } from "../go-programs.ts";

export { isBuilt } from "../go-programs.ts";

const here = fileURLToPath(new URL("./", import.meta.url));

export interface Release extends GoPrograms {
  /** "3.7.4" */
  readonly version: string;
  readonly etcd: string;
  readonly etcdctl: string;
  readonly etcdutl: string;
}

function pinned(version: string): Release {
  const { modules, directory } = pinnedIn(join(here, version), version);
  return {
    version,
    modules,
    directory,
    etcd: join(directory, "etcd"),
    etcdctl: join(directory, "etcdctl"),
    etcdutl: join(directory, "etcdutl"),
  };
}

/** The newest comes first. */
export const allReleases: readonly Release[] = readdirSync(here, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => pinned(name))
  .sort((a, b) => b.version.localeCompare(a.version, "en", { numeric: true }));

/** The releases that our programs implement, and are compared with. 3.5 only runs as a lab's real etcd. */
export const pinnedReleases: readonly Release[] = allReleases.filter(({ version }) => !version.startsWith("3.5."));

/** @param minor "3.6" */
export const newestOf = (minor: string): Release => allReleases.find(({ version }) => version.startsWith(`${minor}.`))!;

/** The title suffix that explains why a test is skipped. */
export const needsRelease = (release: Release): string => `needs etcd ${release.version}: npm run real-etcd`;
