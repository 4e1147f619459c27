/** The environment that a service is started with. */
import { statAt } from "../../base/platform/node/path-conflicts.ts";
import { parseEnvironmentFile, type UnitFile } from "../../base/systemd/unit-file.ts";
import type { HostTree } from "../files/host-tree.ts";
import { readFileSync } from "../../base/platform/confinement/fs.ts";

/** Environment= and the contents of each EnvironmentFile=. @returns the error message if a required file is missing */
export function environmentOf(unit: UnitFile, tree: HostTree): Readonly<Record<string, string>> | string {
  const all: Record<string, string> = { ...unit.environment };
  for (const { path, optional } of unit.environmentFiles) {
    const found = statAt(tree, path);
    if (found?.isFile() === true) Object.assign(all, parseEnvironmentFile(readFileSync(tree.real(path), "utf8")));
    else if (!optional) return found?.isDirectory() === true ? "Is a directory" : "No such file or directory";
  }
  return all;
}
