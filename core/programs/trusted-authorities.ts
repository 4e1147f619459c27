/** A host's system CA bundle, which programs trust when no CA is specified. */
import type { ProgramIo } from "./program.ts";
import { existsSync } from "../base/platform/permissions/fs.ts";

export const TRUSTED_AUTHORITIES = "/etc/ssl/certs/ca-certificates.crt";

/** That file as a host sees it; undefined where nobody made it. */
export function trustedAuthorities(io: ProgramIo): string | undefined {
  return existsSync(io.path(TRUSTED_AUTHORITIES)) ? TRUSTED_AUTHORITIES : undefined;
}
