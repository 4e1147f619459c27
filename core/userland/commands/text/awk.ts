/** awk, mawk and gawk. The implementation in tools/awk is loaded on first use. */
import type { Commands, ShellCommand } from "../command.ts";

const awk: ShellCommand = async (io) => (await import("../../tools/awk/index.ts")).awk(io);

export const commands: Commands = { awk, mawk: awk, gawk: awk };
