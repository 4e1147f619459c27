/** Finds the kubectl that is installed on the user's computer. */
import { statSync } from "node:fs";
import { delimiter, isAbsolute, join, resolve } from "node:path";

export const VARIABLE = "QUORUM_LAB_KUBECTL";
/** The variable's word for ours. */
const OWN = "own";
/** An app that the Finder starts has these not in its PATH. */
const MAC_FOLDERS = ["/opt/homebrew/bin", "/usr/local/bin"];

/** Of the program that has the lab open, not of a host. */
export interface Search {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly platform: NodeJS.Platform;
}

/** @returns `isNamed`: the user has chosen */
export function findKubectl({ env, platform }: Search): {
  readonly program: string | undefined;
  readonly isNamed: boolean;
} {
  const named = env[VARIABLE] ?? "";
  if (named !== "") return { program: named === OWN ? undefined : resolve(named), isNamed: true };
  const folders = [
    ...(env["PATH"] ?? "").split(delimiter).filter(isAbsolute),
    ...(platform === "darwin" ? MAC_FOLDERS : []),
  ];
  return {
    program: folders.map((folder) => join(folder, platform === "win32" ? "kubectl.exe" : "kubectl")).find(isFile),
    isNamed: false,
  };
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false; // not there, or in a folder of somebody else's
  }
}
