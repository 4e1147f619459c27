/** Prints and follows a container's log, for `crictl logs` and `docker logs`. */
import type { ProgramIo } from "../../../programs/program.ts";
import type { ContainerControl, ContainerLogLine, ContainerRow } from "../../containers.ts";

export interface LogOptions {
  /** number of trailing lines; absent, "all" or negative means the whole log */
  readonly tail: string | undefined;
  readonly timestamps: boolean;
  readonly follow: boolean;
}

export async function writeLog(
  io: ProgramIo,
  runtime: ContainerControl,
  container: ContainerRow,
  { tail, timestamps, follow }: LogOptions,
): Promise<number> {
  const write = ({ stream, at, text }: ContainerLogLine): void =>
    (stream === "stdout" ? io.stdout : io.stderr).write(`${timestamps ? `${at} ` : ""}${text}\n`);
  const lines = runtime.log(container.id);
  const count = Number(tail ?? -1);
  for (const line of count >= 0 ? lines.slice(Math.max(0, lines.length - count)) : lines) write(line);
  if (!follow || container.state !== "running") return 0;
  await new Promise<void>((resolve) => {
    const finish = (): void => {
      stop();
      resolve();
    };
    const stop = runtime.followLog(container.id, write, finish);
    if (io.signal.aborted) finish();
    else io.signal.addEventListener("abort", finish, { once: true });
  });
  return io.signal.aborted ? 130 : 0;
}
