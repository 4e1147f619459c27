/** The type of a v2 command, and its exit codes. */
import type { ProgramIo } from "../../program.ts";
import type { V2Flag, V2Flags } from "./flags.ts";
import type { V2Client } from "./http.ts";

/** A failure with v2's exit code: 1 bad arguments, 3 unknown command, 4 server, 5 unhealthy cluster. */
export class V2Exit extends Error {
  override readonly name = "V2Exit";
  /** @param form "error" adds the `Error: ` prefix, as key commands do; "plain" adds none */
  constructor(
    readonly code: number,
    message: string,
    readonly form: "error" | "plain" = "error",
  ) {
    super(message);
  }
}

export interface V2Context {
  /** First fetches the members' addresses. @throws V2Exit, V2ConnectionError */
  client(options?: { readonly sync: boolean }): Promise<V2Client>;
  readonly io: ProgramIo;
  readonly flags: V2Flags;
  readonly format: string;
}

export interface V2Command {
  readonly name: string;
  readonly usage: string;
  /** shown after the name in the help; " " for none */
  readonly argsUsage?: string;
  readonly description?: string;
  readonly flags?: readonly V2Flag[];
  run(context: V2Context): Promise<number>;
}
