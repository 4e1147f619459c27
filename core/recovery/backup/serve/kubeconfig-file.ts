/** The file of `--kubeconfig`. It might be the user's ~/.kube/config, so only a file written here is ever replaced. */
import { lstatSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { goError } from "../../../base/platform/errno-text.ts";
import { isRunning } from "../../../base/platform/node/process-status.ts";
import { BackupError } from "../../etcd-files/index.ts";

/** kubectl drops comments when it rewrites a file, so a file with this line has not been changed by it. */
const FIRST_LINE = "# Written by quorum-lab backup serve, and valid only while it runs. Process ID: ";
const BYTES_MAX = 64 * 1024;

/** @returns a function that removes the file @throws BackupError */
export function writeKubeconfig(
  path: string,
  { kubeconfig, token }: { kubeconfig: string; token: string },
): () => void {
  const earlier = withOneCluster(path);
  const pid = earlier?.startsWith(FIRST_LINE) === true ? Number.parseInt(earlier.slice(FIRST_LINE.length), 10) : 0;
  if (pid > 0 && isRunning(pid))
    throw new BackupError(
      "invalid",
      `cannot write ${path}: process ${pid} is serving a backup with it. Choose another name.`,
    );
  try {
    // Left by a server that was killed. A new file is created, so that its mode and owner are known.
    if (pid > 0) rmSync(path);
    writeFileSync(path, `${FIRST_LINE}${process.pid}\n${kubeconfig}`, { flag: "wx", mode: 0o600 });
  } catch (error) {
    const exists = (error as NodeJS.ErrnoException).code === "EEXIST";
    const why = exists ? "it exists, and was not written by this command. Choose another name." : goError(error);
    throw new BackupError("invalid", `cannot write ${path}: ${why}`, { cause: error });
  }
  return () => {
    // The user may have added a real cluster to it, or another server may have replaced it.
    if (withOneCluster(path)?.includes(token) === true) rmSync(path, { force: true });
  };
}

/** @returns the text of a regular file that names exactly one server */
function withOneCluster(path: string): string | undefined {
  try {
    const stats = lstatSync(path);
    const text = stats.isFile() && stats.size <= BYTES_MAX ? readFileSync(path, "utf8") : "";
    return text.match(/\bserver:/g)?.length === 1 ? text : undefined;
  } catch {
    return undefined;
  }
}
