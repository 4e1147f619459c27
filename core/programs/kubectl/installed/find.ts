/** Finds the kubectl that is installed on the user's computer. */
import { statSync } from "node:fs";
import { delimiter, isAbsolute, join, resolve } from "node:path";

export const VARIABLE = "QUORUM_LAB_KUBECTL";
/** The variable's value that selects the built-in kubectl. */
const OWN = "own";
/** These are not in the PATH of an app started from the Finder. */
const MAC_DIRECTORIES = ["/opt/homebrew/bin", "/usr/local/bin"];

/** The environment of the process that opened the lab, not of a host. */
export interface Search {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly platform: NodeJS.Platform;
}

/** @returns `isNamed` is true if the user chose the program */
export function findKubectl({ env, platform }: Search): {
  readonly program: string | undefined;
  readonly isNamed: boolean;
} {
  const named = env[VARIABLE] ?? "";
  if (named !== "") return { program: named === OWN ? undefined : resolve(named), isNamed: true };
  const directories = [
    ...(env["PATH"] ?? "").split(delimiter).filter(isAbsolute),
    ...(platform === "darwin" ? MAC_DIRECTORIES : []),
  ];
  return {
    program: directories
      .map((directory) => join(directory, platform === "win32" ? "kubectl.exe" : "kubectl"))
      .find(isFile),
    isNamed: false,
  };
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false; // missing, or in an inaccessible directory
  }
}
