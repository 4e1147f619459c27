/**
 * Sends READY=1 to systemd (etcd server/etcdmain, notifySystemd). Node cannot write to a Unix datagram socket, so this
 * runs `systemd-notify`, which is installed wherever systemd listens. Without privileges that tool sends its own
 * process ID, so the unit needs NotifyAccess=all. Like etcd, it does not wait for the message to be read.
 */
import { execFile } from "node:child_process";
import type { ZapLog } from "./log.ts";
import { isConfined } from "../../base/platform/confinement/roots.ts";

const NOTIFY_MS = 5000;

export async function notifySystemd(
  environment: Readonly<Record<string, string | undefined>>,
  log: ZapLog,
): Promise<void> {
  log.info("notifying init daemon");
  const { NOTIFY_SOCKET } = environment;
  // In a lab, the variable is inherited from whatever service of the computer started the lab.
  if (NOTIFY_SOCKET !== undefined && NOTIFY_SOCKET !== "" && !isConfined()) {
    const failure = await new Promise<Error | undefined>((resolve) => {
      execFile(
        "systemd-notify",
        ["--ready", "--no-block"],
        { env: environment as NodeJS.ProcessEnv, timeout: NOTIFY_MS },
        (error) => resolve(error ?? undefined),
      );
    });
    if (failure !== undefined) {
      log.error("failed to notify systemd for readiness", { error: failure.message.trim() });
      return;
    }
  }
  log.info("successfully notified init daemon");
}
