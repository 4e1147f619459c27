/** sed, as every host has it. */
import { sed } from "../../tools/sed/index.ts";
import type { Commands } from "../command.ts";

export const commands: Commands = { sed };
