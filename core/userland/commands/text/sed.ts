/** sed. The implementation is in tools/sed. */
import { sed } from "../../tools/sed/index.ts";
import type { Commands } from "../command.ts";

export const commands: Commands = { sed };
