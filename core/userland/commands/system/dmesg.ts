/** dmesg: prints the host's kernel log. */
import { formatted } from "../../tools/dates/format.ts";
import { bootsIn, KERNEL } from "../../kernel/log.ts";
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

async function dmesg(call: Tool): Promise<void> {
  const { journal, bootedAt } = call.shell.host;
  for (const { at, text } of bootsIn(await journal.read(KERNEL)).at(-1) ?? []) {
    const time = call.has("T")
      ? formatted("%a %b %e %T %Y", new Date(at))
      : (Math.max(0, at - bootedAt) / 1000).toFixed(6).padStart(12);
    call.io.stdout.write(`${call.has("t") ? "" : `[${time}] `}${text}\n`);
  }
}

export const commands: Commands = {
  dmesg: tool("dmesg", "T,ctime t,notime k,kernel H,human P,nopager L,color::", dmesg),
};
