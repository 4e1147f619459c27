/** mount. A host has one disk with one file system, and no other can be mounted. */
import { DISK } from "../../kernel/machine.ts";
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { MOUNT_FAILED } from "./mount-table.ts";

function mount(call: Tool): void {
  if (call.words.length > 0) {
    call.fail(`${call.words.at(-1)!}: permission denied.`);
    call.shell.remark("a lab host has one file system, which cannot be changed; to inject disk faults, use `fault`");
  } else if (!call.has("a") && call.value("t")?.split(",").includes(DISK.type) !== false)
    call.write(`${DISK.source} on ${DISK.target} type ${DISK.type} (${DISK.options})\n`);
}

export const commands: Commands = {
  mount: tool("mount", "a,all l,show-labels t,types: o,options: B,bind r,read-only v,verbose", mount, MOUNT_FAILED),
};
