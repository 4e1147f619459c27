/** cfssl and cfssl-certinfo. The implementation is in tools/cfssl. */
import type { Commands } from "../command.ts";
import { program } from "../shared/program.ts";

const cfssl = program("cfssl");

export const commands: Commands = {
  cfssl,
  // formerly a separate program
  "cfssl-certinfo": (io, shell) => cfssl({ ...io, argv: ["certinfo", ...io.argv] }, shell),
};
