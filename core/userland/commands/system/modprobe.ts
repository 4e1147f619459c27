/** modprobe: only checks that the named modules exist. The modules that Kubernetes needs are always loaded. */
import { MODULES } from "../../kernel/proc-files.ts";
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

function modprobe(call: Tool): void {
  const unknown = call.words.find((word) => !Object.hasOwn(MODULES, word.replace(/^ip_vs\w*/, "ip_vs")));
  if (unknown !== undefined) call.fail(`FATAL: Module ${unknown} not found in directory /lib/modules`);
}

export const commands: Commands = {
  modprobe: tool(
    "modprobe",
    "a,all q,quiet v,verbose n,dry-run,show r,remove b,use-blacklist f,force i,ignore-install s,syslog first-time version,V",
    modprobe,
  ),
};
