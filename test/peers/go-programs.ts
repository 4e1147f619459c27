/**
 * Reference programs that are built from their published Go modules, pinned by a go.mod and go.sum. `npm run real-etcd`
 * and `npm run real-kubernetes` build them into the user's cache directory. Tests never build them: a test whose program
 * is missing is skipped and names it.
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const cache = join(process.env.XDG_CACHE_HOME ?? join(homedir(), ".cache"), "quorum-lab", "real-etcd");

export interface GoPrograms {
  /** the directory of go.mod and go.sum */
  readonly modules: string;
  /** the output directory, whether or not the programs are built */
  readonly directory: string;
  /** Go variables that the linker sets */
  readonly variables?: Readonly<Record<string, string>>;
}

export function pinnedIn(modules: string, name: string): GoPrograms {
  // different pins get a different cache directory
  const pins = createHash("sha256")
    .update(readFileSync(join(modules, "go.mod")))
    .update(readFileSync(join(modules, "go.sum")))
    .digest("hex")
    .slice(0, 8);
  return { modules, directory: join(cache, `${name}-${pins}`) };
}

/** The directory is created atomically, so it is complete if it exists. */
export const isBuilt = ({ directory }: GoPrograms): boolean => existsSync(directory);

export const realCfssl = pinnedIn(fileURLToPath(new URL("real-cfssl", import.meta.url)), "cfssl");

/** etcd 3.5.1 to 3.5.19 store a member that has joined as a learner without a name, even after its promotion. */
export const oldEtcd = pinnedIn(fileURLToPath(new URL("old-etcd", import.meta.url)), "3.5.16");

export const realCrictl = pinnedIn(fileURLToPath(new URL("real-crictl", import.meta.url)), "crictl");
