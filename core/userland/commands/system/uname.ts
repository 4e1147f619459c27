/** uname: prints the host's kernel name, release and architecture. */
import { BUILD, MACHINE, RELEASE } from "../../kernel/machine.ts";
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

const UNAME =
  "a,all s,kernel-name n,nodename r,kernel-release v,kernel-version m,machine p,processor i,hardware-platform o,operating-system";

function uname(call: Tool): void {
  call.noMoreThan(0);
  const parts = {
    s: "Linux",
    n: call.shell.host.hostname,
    r: RELEASE,
    v: BUILD,
    m: MACHINE,
    p: "unknown",
    i: "unknown",
    o: "GNU/Linux",
  };
  const asked = Object.entries(parts).flatMap(([flag, text]) =>
    (call.has("a") ? text !== "unknown" : call.has(flag)) ? [text] : [],
  );
  call.write(`${asked.join(" ") || parts.s}\n`);
}

export const commands: Commands = { uname: tool("uname", UNAME, uname) };
