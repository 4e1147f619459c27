/** Starts the process that reads backups (backup-reader.ts), and sends it commands. */
import { dirname, join } from "node:path";
import type { Task } from "../../recovery/etcd-files/index.ts";
import { CommandError } from "../../contract/backend.ts";
import { cleanEnvironment, type MemberProcess, spawnNodeMember } from "../../hosts/member/member-process.ts";
import type { FromReader, ReaderCommand, ReaderCommands, ToReader } from "./reader-protocol.ts";

export class ReaderProcess {
  /** Resolves with the reason when the process has exited. */
  readonly exited: Promise<CommandError>;
  private readonly process: MemberProcess<ToReader, FromReader>;
  private readonly waiting = new Map<number, (message: FromReader) => void>();
  private failure: CommandError | undefined;
  private calls = 0;

  constructor(dist: string) {
    const program = join(dist, "lib", "backup-reader.mjs");
    this.process = spawnNodeMember({ program, args: [], env: cleanEnvironment(), cwd: dirname(program) });
    this.process.onWord((message) => this.waiting.get(message.call)?.(message));
    // Its output is discarded: a crash report could quote the backup.
    let outOfMemory = false;
    this.process.onOutput((data) => (outOfMemory ||= data.includes("out of memory")));
    this.exited = new Promise((resolve) =>
      this.process.onExit((exitCode, signal, problem) => {
        const how = outOfMemory
          ? "ran out of memory"
          : `stopped unexpectedly (${problem ?? signal ?? `exit code ${exitCode}`})`;
        this.failure = new CommandError("failed", `the process that reads backups ${how}. Open the file again.`);
        const { code, message } = this.failure;
        for (const [call, receive] of this.waiting) receive({ type: "error", call, code, message });
        resolve(this.failure);
      }),
    );
  }

  /**
   * Settles when the reader has finished or abandoned the command, so that it no longer uses the backup's files.
   * @throws CommandError
   */
  call<K extends ReaderCommand>(
    name: K,
    args: ReaderCommands[K]["args"],
    { signal, onProgress }: Task = {},
  ): Promise<ReaderCommands[K]["reply"]> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      if (this.failure !== undefined) throw this.failure;
      const call = ++this.calls;
      const cancel = (): void => this.process.send({ type: "cancel", call });
      signal?.addEventListener("abort", cancel);
      this.waiting.set(call, (message) => {
        if (message.type === "progress") return onProgress?.(message.progress);
        this.waiting.delete(call);
        signal?.removeEventListener("abort", cancel);
        if (message.type === "reply") resolve(message.value as ReaderCommands[K]["reply"]);
        else reject(new CommandError(message.code, message.message));
      });
      this.process.send({ type: "call", call, name, args });
    });
  }

  /** It writes only in temporary directories, which the caller removes. */
  async kill(): Promise<void> {
    this.process.kill("SIGKILL");
    await this.exited;
  }
}
