/** /etc/environment, which every login gets. It is no script: nothing in it is expanded. */
import { settingLines } from "./config-lines.ts";
import type { HostFiles } from "./world.ts";

/** But for PATH, which the profile of a Debian sets anew. */
export function loginVariables(files: HostFiles): Record<string, string> {
  return Object.fromEntries(
    settingLines(files, "/etc/environment").flatMap((line) => {
      const [, name, , value = ""] = /^(?:export\s+)?([A-Za-z_]\w*)=(["']?)(.*?)\2$/.exec(line) ?? [];
      return name === undefined || name === "PATH" ? [] : [[name, value]];
    }),
  );
}
