/** The wall-clock time on a program's host, used to issue and validate certificates and tokens. */
import type { ProgramIo } from "./program.ts";

/** ms since 1970 */
export const hostTime = (io: Pick<ProgramIo, "clockSkewMs">): number => Date.now() + (io.clockSkewMs?.() ?? 0);
