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

/** A failure of a member, user or role command, printed without a prefix. */
export const failure = (message: string): V2Exit => new V2Exit(1, message, "plain");

export interface V2Context {
  /** Prompts for a missing password, and first fetches the members' addresses. @throws V2Exit, V2ConnectionError */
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
  /** a command with subcommands has no action of its own */
  readonly commands?: readonly V2Command[];
  run?(context: V2Context): Promise<number>;
}
