/** awk under the names that scripts call it by. Loaded when first used, as the other programs are. */
import type { Commands, ShellCommand } from "../command.ts";

const awk: ShellCommand = async (io) => (await import("../../tools/awk/index.ts")).awk(io);

export const commands: Commands = { awk, mawk: awk, gawk: awk };
