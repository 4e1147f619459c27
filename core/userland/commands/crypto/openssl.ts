/** openssl. The implementation is in tools/openssl. */
import type { Commands } from "../command.ts";
import { program } from "../shared/program.ts";

export const commands: Commands = { openssl: program("openssl") };
