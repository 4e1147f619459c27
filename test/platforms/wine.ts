/**
 * Runs Node for Windows under Wine. User files are on C:. The programs are on Z:, which maps the Linux root directory.
 */
import { join } from "node:path";

const { WINDOWS_NODE, WINEPREFIX } = process.env;

function wineIn(prefix: string, node: string) {
  const driveC = join(prefix, "drive_c");
  const inside = (path: string): string =>
    (path.startsWith(driveC) ? `C:${path.slice(driveC.length)}` : `Z:${path}`).replaceAll("/", "\\");
  return {
    driveC,
    node: ["wine", node, "--require", inside(join(import.meta.dirname, "emulation/wine.cjs"))] as const,
    inside,
    outside: (path: string): string => join(path.startsWith("C:") ? driveC : "/", path.slice(2).replaceAll("\\", "/")),
  };
}

export const wine =
  WINDOWS_NODE === undefined || WINEPREFIX === undefined ? undefined : wineIn(WINEPREFIX, WINDOWS_NODE);
