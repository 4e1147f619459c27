/** A host's system CA bundle, which programs trust when no CA is specified. */
import type { ProgramIo } from "./program.ts";
import { existsSync } from "../base/platform/permissions/fs.ts";

export const SYSTEM_CA_BUNDLE = "/etc/ssl/certs/ca-certificates.crt";

/** The bundle's path on a host; undefined if it does not exist. */
export function systemCaBundle(io: ProgramIo): string | undefined {
  return existsSync(io.path(SYSTEM_CA_BUNDLE)) ? SYSTEM_CA_BUNDLE : undefined;
}
