/** /etc/environment, which every login gets. It is no script: nothing in it is expanded. */
import { unlessInTheWay } from "../../ground/platform/node/in-the-way.ts";
import { asUser, ROOT } from "../../ground/platform/rights/user.ts";
import { linesIn } from "./kernel/settings.ts";
import type { HostFiles } from "./world.ts";

export function loginVariables(files: HostFiles): Record<string, string> {
  const lines = asUser(ROOT, () => unlessInTheWay(() => linesIn(files, "/etc/environment"))) ?? [];
  return Object.fromEntries(
    lines.flatMap((line) => {
      const [, name, , value = ""] = /^\s*(?:export\s+)?([A-Za-z_]\w*)=(["']?)(.*?)\2\s*$/.exec(line) ?? [];
      return name === undefined ? [] : [[name, value]];
    }),
  );
}
