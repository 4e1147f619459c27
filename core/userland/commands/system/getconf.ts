/** getconf: prints system configuration values. */
import { PAGE_BYTES, TICKS_PER_SECOND } from "../../kernel/usage.ts";
import type { Commands } from "../command.ts";
import { availableParallelism, totalmem } from "node:os";
import { type Tool, tool } from "../shared/tool.ts";

const SETTINGS: Readonly<Record<string, () => number>> = {
  _NPROCESSORS_ONLN: availableParallelism,
  _NPROCESSORS_CONF: availableParallelism,
  _PHYS_PAGES: () => Math.floor(totalmem() / PAGE_BYTES),
  PAGESIZE: () => PAGE_BYTES,
  PAGE_SIZE: () => PAGE_BYTES,
  LONG_BIT: () => 64,
  CLK_TCK: () => TICKS_PER_SECOND,
  ARG_MAX: () => 2_097_152,
  HOST_NAME_MAX: () => 64,
  NAME_MAX: () => 255,
  PATH_MAX: () => 4096,
};

function getconf(call: Tool): void {
  const name = call.operand(0);
  if (Object.hasOwn(SETTINGS, name)) call.write(`${SETTINGS[name]!()}\n`);
  else call.fail(`Unrecognized variable \`${name}'`);
}

export const commands: Commands = { getconf: tool("getconf", "", getconf, 2) };
