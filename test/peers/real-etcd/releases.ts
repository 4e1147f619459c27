/**
 * Real etcd of today. Each folder here pins one release by its published Go modules; `npm run real-etcd` builds its programs and keeps
 * them in a cache folder of the user. Tests only look there: what is missing makes them skipped, by name.
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const here = fileURLToPath(new URL("./", import.meta.url));
export const cache = join(process.env.XDG_CACHE_HOME ?? join(homedir(), ".cache"), "quorum-lab", "real-etcd");

export interface Release {
  /** "3.7.4" */
  readonly version: string;
  /** of go.mod and go.sum */
  readonly modules: string;
  /** of its programs, whether they are built or not */
  readonly folder: string;
  readonly etcd: string;
  readonly etcdctl: string;
  readonly etcdutl: string;
}

function pinned(version: string): Release {
  const modules = join(here, version);
  // other pins make other programs
  const pins = createHash("sha256")
    .update(readFileSync(join(modules, "go.mod")))
    .update(readFileSync(join(modules, "go.sum")))
    .digest("hex")
    .slice(0, 8);
  const folder = join(cache, `${version}-${pins}`);
  return { version, modules, folder, etcd: join(folder, "etcd"), etcdctl: join(folder, "etcdctl"), etcdutl: join(folder, "etcdutl") };
}

/** The newest comes first. */
export const pinnedReleases: readonly Release[] = readdirSync(here, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => pinned(name))
  .sort((a, b) => b.version.localeCompare(a.version, "en", { numeric: true }));

/** @param minor "3.6" */
export const newestOf = (minor: string): Release => pinnedReleases.find(({ version }) => version.startsWith(`${minor}.`))!;

/** A folder is complete as soon as it is there. */
export const isBuilt = (release: Release): boolean => existsSync(release.folder);

/** For the name of a test that is skipped. */
export const needsRelease = (release: Release): string => `needs etcd ${release.version}: npm run real-etcd`;
