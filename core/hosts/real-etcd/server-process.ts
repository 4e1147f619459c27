/** Starts real etcd on a host. */
import { VERSION_VARIABLE } from "../../base/platform/etcd-versions.ts";
import { recordListeners } from "../native-addresses.ts";
import type { MemberMessage } from "../../base/probe/channel.ts";
import { hostAddressBook } from "../../programs/host-address-book.ts";
import type { EtcdStart, SpawnedEtcd } from "../member/etcd-service.ts";
import { type MemberProcess, refusedProcess } from "../member/member-process.ts";
import { LineSplitter } from "../units/lines.ts";
import { type HostReleases, programOf, RealEtcdError } from "./releases.ts";
import { realServerCommand } from "./server-command.ts";
import { killWithLab } from "./watchdog.ts";

/** etcd logs this when it would notify systemd. Unlike /health, it does not depend on alarms. */
const READY_LINE = "ready to serve client requests";

/** @param root the real path of the host's root directory */
export function spawnRealEtcd(start: EtcdStart, releases: HostReleases, root: string): SpawnedEtcd {
  const { args, environment, tree, cwd, configCopy } = start;
  try {
    const program = programOf(releases, "etcd", environment[VERSION_VARIABLE] ?? releases.installed.version);
    const book = hostAddressBook(start.addresses);
    const { config, notices, listeners, ...command } = realServerCommand(args, environment, {
      tree,
      root,
      cwd,
      book,
      configCopy,
    });
    const child = start.spawnMember({ program, ...command, cwd: tree.real(cwd) });
    child.onExit(killWithLab(child.pid));
    recordListeners(child, listeners, book);
    return { process: withoutChannel(child, start, notices), program, config };
  } catch (error) {
    if (!(error instanceof RealEtcdError)) throw error;
    return { process: refusedProcess(error.message), program: start.program, config: undefined };
  }
}

/** Real etcd has no control channel: nothing is sent to it, and its only message is derived from its log. */
function withoutChannel(child: MemberProcess, { clock }: EtcdStart, notices: readonly string[]): MemberProcess {
  return {
    pid: child.pid,
    send: () => undefined,
    onWord(listener: (word: MemberMessage) => void) {
      let isReady = false;
      const lines = new LineSplitter((line) => {
        if (isReady || !line.includes(READY_LINE)) return;
        isReady = true;
        const record = {
          kind: "happening",
          at: clock.now(),
          what: "ready",
          term: 0,
          text: `is ${READY_LINE}`,
        } as const;
        listener({ type: "records", records: [record], dropped: 0 });
      });
      child.onOutput((data) => void (isReady || lines.add(data)));
    },
    onOutput(listener) {
      if (notices.length > 0) queueMicrotask(() => listener(Buffer.from(notices.join("")), "err"));
      child.onOutput(listener);
    },
    onExit: (listener) => child.onExit(listener),
    kill: (signal) => child.kill(signal),
  };
}
