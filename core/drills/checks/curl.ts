/** Shared by the checks that run `curl` on a host. */

/** curl's exit codes for a TLS handshake that the server rejected, during it or at the first read. */
export const REJECTED: readonly number[] = [35, 56];
