/** How a lab gives a server's process the root of its host. */
import { posix, sep } from "node:path";
import { followLinks, type Mount, pathMappingUnder, pathMappingWith } from "../node/follow-links.ts";
import { addHostRoot, confine, grantFile } from "./roots.ts";

const VARIABLE = "QUORUM_LAB_ROOT";

type Environment = Readonly<Record<string, string | undefined>>;

export interface ProcessRoot {
  /** the real root directory of the host */
  readonly host: string;
  /** the real root directory of the host, or of the container in which the process runs */
  readonly root: string;
  readonly mounts: readonly Mount[];
  /** as the process sees it */
  readonly cwd: string;
  /** the real paths of files outside the host that the lab wrote for the process */
  readonly files: readonly string[];
}

export function rootEnvironment(root: ProcessRoot): Record<string, string> {
  return { [VARIABLE]: JSON.stringify(root) };
}

/** Call this before the program opens anything. It does nothing outside a lab. */
export function enterRoot(env: Environment): void {
  const given = rootIn(env);
  if (given === undefined) return;
  addHostRoot(given.host);
  given.files.forEach(grantFile);
  confine();
}

/** Translates a path as the process sees it to a real path; undefined outside a lab. */
export function translatorOf(env: Environment): ((name: string) => string) | undefined {
  const given = rootIn(env);
  if (given === undefined) return undefined;
  const places = pathMappingWith(given.root, given.mounts, pathMappingUnder(given.host).shown);
  return (name) => followLinks(name, given.cwd, places);
}

/** The path as the process sees it, for a real path under its root. Any other text is returned unchanged. */
export function shownPath(env: Environment, text: string): string {
  const given = rootIn(env);
  const mounts = given === undefined ? [] : [...given.mounts, { path: "/", real: given.root }];
  const mount = mounts
    .sort((a, b) => b.real.length - a.real.length)
    .find(({ real }) => `${text}${sep}`.startsWith(`${real}${sep}`));
  return mount === undefined ? text : posix.resolve(mount.path, `./${pathMappingUnder(mount.real).shown(text)}`);
}

/** Undefined outside a lab. */
export function rootIn(env: Environment): ProcessRoot | undefined {
  return env[VARIABLE] === undefined ? undefined : (JSON.parse(env[VARIABLE]) as ProcessRoot);
}
