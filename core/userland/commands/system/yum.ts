/** yum and dnf. */
import type { Commands, ShellCommand } from "../command.ts";
import { manage } from "./package-manager.ts";

const yum: ShellCommand = (io, shell) => manage(io, shell, false);

export const commands: Commands = { yum, dnf: yum };
