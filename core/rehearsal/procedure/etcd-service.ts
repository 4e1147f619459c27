/** Stops and starts etcd on a host. */
import type { EtcdService } from "../../contract/rehearsal.ts";
import { code } from "./markdown.ts";
import { chain, quote } from "./shell.ts";
import { podStopped, startPods, stopPods } from "./static-pods.ts";

export interface ServiceCommands {
  readonly stop: string;
  /** succeeds if etcd is stopped */
  readonly isStopped: string;
  /** returns at once, because a member is not ready until a majority has started */
  readonly start: string;
  /** `stop` and `start` that outlast a reboot */
  readonly disable: string;
  readonly enable: string;
  /** Markdown: what `isStopped` shows */
  readonly whenStopped: string;
  /** Markdown: where etcd's log is */
  readonly log: string;
}

export function serviceCommands(service: EtcdService): ServiceCommands {
  if (service.form === "manifest") {
    const [stop, start] = [stopPods(service.path), startPods(service.path)];
    return {
      stop,
      isStopped: podStopped("etcd"),
      start,
      disable: stop,
      enable: start,
      whenStopped: "The pod has stopped. That can take a minute, and needs a running kubelet.",
      log: code("crictl logs $(crictl ps -a -q --latest --name '^etcd$')"),
    };
  }
  const unit = quote(service.unit.startsWith("-") ? `\\x2d${service.unit.slice(1)}` : service.unit);
  // A unit that has crashed too often does not start until its failure is reset.
  const start = chain(`{ systemctl reset-failed ${unit} 2>/dev/null || true; }`, `systemctl start --no-block ${unit}`);
  return {
    stop: `systemctl stop ${unit}`,
    isStopped: `systemctl show -p ActiveState ${unit} | grep -E '=(inactive|failed)'`,
    start,
    disable: `systemctl disable --now ${unit}`,
    enable: chain(`systemctl enable ${unit}`, start),
    whenStopped: "The unit is `inactive` or `failed`.",
    log: code(`journalctl -u ${unit} -n 50`),
  };
}
