/** Reads /etc/environment, which applies to every login. It is not a script: nothing in it is expanded. */
import { configLines } from "./config-lines.ts";
import type { HostFiles } from "./world.ts";

/** Excludes PATH, which Debian's profile overrides. */
export function loginVariables(files: HostFiles): Record<string, string> {
  return Object.fromEntries(
    configLines(files, "/etc/environment").flatMap((line) => {
      const [, name, , value = ""] = /^(?:export\s+)?([A-Za-z_]\w*)=(["']?)(.*?)\2$/.exec(line) ?? [];
      return name === undefined || name === "PATH" ? [] : [[name, value]];
    }),
  );
}
