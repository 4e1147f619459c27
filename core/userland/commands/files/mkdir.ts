/** mkdir: creates directories, as in `mkdir -p -m 700 /var/lib/etcd`. */
import { posix } from "node:path";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { makeDirectory, maskOf } from "../shared/umask.ts";
import { changedMode } from "../shared/modes.ts";
import { isDirectoryAt, lstatOf } from "../shared/file-lookup.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

function mkdir(call: Tool): void {
  const { io } = call;
  call.operand(0);
  const given = call.value("m");
  const mode = given === undefined ? undefined : changedMode(given, 0o777, true, maskOf(io));
  if (given !== undefined && mode === undefined) throw new ToolError(`invalid mode ‘${given}’`);
  const parents = call.has("p");
  for (const name of call.words) {
    // collect the missing directories, outermost first
    const missing = [name];
    while (parents && lstatOf(io, missing[0]!) === undefined) {
      const above = posix.dirname(missing[0]!);
      if (above === missing[0] || isDirectoryAt(io, above)) break;
      missing.unshift(above);
    }
    for (const one of missing) {
      if (parents && isDirectoryAt(io, one)) continue;
      try {
        makeDirectory(io, one, one === name ? mode : undefined);
        if (call.has("v")) io.stdout.write(`mkdir: created directory '${one}'\n`);
      } catch (error) {
        // a parent that exists as a file is reported as "Not a directory"
        const why =
          (error as NodeJS.ErrnoException).code !== "EEXIST"
            ? fileError(error)
            : one === name
              ? "File exists"
              : "Not a directory";
        call.fail(`cannot create directory ‘${one}’: ${why}`);
        break;
      }
    }
  }
}

export const commands: Commands = { mkdir: tool("mkdir", "m,mode: p,parents v,verbose Z,context", mkdir) };
