/** uuidgen: prints a random UUID. */
import { randomUUID } from "node:crypto";
import type { Commands } from "../command.ts";
import { tool } from "../shared/tool.ts";

export const commands: Commands = { uuidgen: tool("uuidgen", "r,random", (call) => call.write(`${randomUUID()}\n`)) };
