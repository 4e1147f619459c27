/** nproc: prints the number of processors. */
import type { Commands } from "../command.ts";
import { availableParallelism } from "node:os";
import { tool } from "../shared/tool.ts";

export const commands: Commands = {
  nproc: tool("nproc", "all ignore:", (call) =>
    call.write(`${Math.max(1, availableParallelism() - (Number(call.value("ignore")) || 0))}\n`),
  ),
};
