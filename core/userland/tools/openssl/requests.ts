/** Reads CSRs from files. */
import { type ReadRequest, readRequest } from "../../../base/tls/signed.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { openInput, pemBlocks } from "./files.ts";
import { OpensslError } from "./options.ts";

/** @param failed openssl's error message if there is no CSR @throws OpensslError */
export async function loadRequest(io: ProgramIo, file: string | undefined, failed: string): Promise<ReadRequest> {
  const [block] = pemBlocks((await openInput(io, file, failed)).toString("latin1"), "(?:NEW )?CERTIFICATE REQUEST");
  try {
    if (block !== undefined) return readRequest(block);
  } catch {
    // the CSR is malformed
  }
  throw new OpensslError(failed);
}
