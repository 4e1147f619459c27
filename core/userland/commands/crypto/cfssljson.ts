/** cfssljson. The implementation is in tools/cfssl. */
import type { Commands } from "../command.ts";
import { program } from "../shared/program.ts";

export const commands: Commands = { cfssljson: program("cfssljson") };
