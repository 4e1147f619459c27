/** apt and apt-get. */
import type { Commands, ShellCommand } from "../command.ts";
import { manage } from "./package-manager.ts";

const apt: ShellCommand = (io, shell) => manage(io, shell, true);

export const commands: Commands = { "apt-get": apt, apt };
