/** `quorum-lab backup serve`. */
import { once } from "node:events";
import { resolve } from "node:path";
import { parse } from "yaml";
import { type BackupServer, serveBackup, writeKubeconfig } from "../../recovery/backup/index.ts";
import { plainJson } from "../../base/text/plain-json.ts";
import { UsageError } from "../syntax/usage-error.ts";
import type { BackupCall, BackupCommand } from "./command.ts";
import { openAtMoment } from "./moment.ts";

const PORT_MAX = 65_535;

export const serve: BackupCommand = {
  async run(call) {
    const file = call.input.operands[0]!;
    const port = call.text("port") === "0" ? 0 : call.count("port");
    if (port !== undefined && port > PORT_MAX) throw new UsageError(`--port must be at most ${PORT_MAX}`);
    const path = call.text("kubeconfig");
    if (path === "") throw new UsageError("--kubeconfig takes the name of a file");
    const { backup, revision } = await openAtMoment(call, file);
    const server = await serveBackup(backup, {
      port,
      revision,
      // The message of an unexpected error might quote a value.
      onError: (url, error) => call.note(`warning: a request for ${url} failed: ${errorName(error)}`),
    });
    let removeFile = (): void => undefined;
    try {
      if (path !== undefined) process.once("exit", (removeFile = writeKubeconfig(path, server)));
      await announce(call, backup.summary.file.name, server, path && resolve(path));
      if (!call.task.signal.aborted) await once(call.task.signal, "abort");
      return 0;
    } finally {
      removeFile();
      await server.close();
    }
  },
};

function errorName(error: unknown): string {
  return error instanceof Error ? ((error as NodeJS.ErrnoException).code ?? error.name) : "unknown error";
}

/** @param path of the kubeconfig; undefined: it is printed */
async function announce(call: BackupCall, name: string, server: BackupServer, path: string | undefined): Promise<void> {
  const { url, revision, kubeconfig, unserved } = server;
  if (call.json) {
    const answer: unknown = path === undefined ? parse(kubeconfig) : { server: url, revision, kubeconfig: path };
    await call.print(`${plainJson(answer)}\n`);
  } else if (path === undefined) await call.print(kubeconfig);
  if (unserved.length > 0)
    call.note(`warning: not served, because none of their objects can be read: ${unserved.join(", ")}`);
  call.note(`Serving ${name} at revision ${revision} on ${url}, read-only. Ctrl-C stops it.`);
  if (path === undefined) call.note("Save the kubeconfig from standard output as a file, or use --kubeconfig FILE.");
  const argument = path === undefined ? "FILE" : /^[\w./:\\-]+$/.test(path) ? path : `"${path}"`;
  call.note(`In another terminal: kubectl --kubeconfig ${argument} get all -A`);
}
