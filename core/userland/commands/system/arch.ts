/** arch: prints the CPU architecture, which is that of your computer. */
import { MACHINE } from "../../kernel/machine.ts";
import type { Commands } from "../command.ts";
import { tool } from "../shared/tool.ts";

export const commands: Commands = { arch: tool("arch", "", (call) => call.write(`${MACHINE}\n`)) };
