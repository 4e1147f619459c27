/** umount. A host's only file system cannot be unmounted. */
import { DISK } from "../../kernel/machine.ts";
import type { Commands } from "../command.ts";
import { statOf } from "../shared/file-lookup.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { MOUNT_FAILED } from "./mount-table.ts";

function umount(call: Tool): void {
  const name = call.operand(0);
  const isDisk = name === DISK.target || name === DISK.source;
  call.fail(
    `${name}: ${isDisk ? "target is busy" : statOf(call.io, name) === undefined ? "no mount point specified" : "not mounted"}.`,
  );
}

export const commands: Commands = { umount: tool("umount", "f,force l,lazy v,verbose", umount, MOUNT_FAILED) };
