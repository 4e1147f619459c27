/**
 * Maps the v2 tree to v3 keys: `<prefix>/<depth>/<path>`, as in etcd 3.4's v2v3 store, so that the children of a
 * directory are one range. `<prefix>/act` holds the last event; its earlier revisions are the event history.
 */

/** No v3 user is likely to have keys here. */
const V2_PREFIX = "/_etcd_v2";

export const ACTION_KEY = Buffer.from(`${V2_PREFIX}/act`);
/** The range of the whole tree, so that one watcher can cover it. */
export const TREE_START = Buffer.from(`${V2_PREFIX}/`);
export const TREE_END = Buffer.from(`${V2_PREFIX}0`);

/** Maximum path depth. Each ancestor adds a comparison to every write below it. */
export const DEPTH_MAX = 63;

/** path.Clean("/" + path): one slash between names, no dots, no slash at the end; "/" for the root. */
export function cleanPath(path: string): string {
  const names: string[] = [];
  for (const name of path.split("/")) {
    if (name === "" || name === ".") continue;
    if (name === "..") names.pop();
    else names.push(name);
  }
  return `/${names.join("/")}`;
}

export function depthOf(path: string): number {
  return path === "/" ? 0 : path.split("/").length - 1;
}

function depthText(depth: number): string {
  return String(depth).padStart(3, "0");
}

export function nodeKey(path: string): Buffer {
  return Buffer.from(`${V2_PREFIX}/${depthText(depthOf(path))}${path}`);
}

/** The path for a key; undefined if the key is not a node. */
export function pathOfKey(key: Buffer): string | undefined {
  const match = /^\/\d{3}(\/.*)$/s.exec(key.toString("utf8").slice(V2_PREFIX.length));
  return match?.[1];
}

/** The range of the nodes `levels` (1 or more) below a directory. */
export function levelBelow(path: string, levels: number): { readonly key: Buffer; readonly rangeEnd: Buffer } {
  const base = `${V2_PREFIX}/${depthText(depthOf(path) + levels)}${path === "/" ? "" : path}`;
  return { key: Buffer.from(`${base}/`), rangeEnd: Buffer.from(`${base}0`) };
}

/** For "/a/b/c": "/a", "/a/b", "/a/b/c". Empty for the root. */
export function chainOf(path: string): string[] {
  if (path === "/") return [];
  const names = path.slice(1).split("/");
  return names.map((_, index) => `/${names.slice(0, index + 1).join("/")}`);
}
