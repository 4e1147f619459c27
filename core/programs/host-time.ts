/** The time of day on the host where a program runs. Certificates and tokens are issued and validated by it. */
import type { ProgramIo } from "./program.ts";

/** ms since 1970 */
export const hostTime = (io: Pick<ProgramIo, "clockSkewMs">): number => Date.now() + (io.clockSkewMs?.() ?? 0);
