/** Sends commands to the backend, and explains why an action is unavailable. */
import type { CommandName, Args } from "../../core/contract/commands.ts";
import type { FaultKind } from "../../core/contract/faults/state.ts";
import type { App } from "../state/app.svelte.ts";
import { text } from "../text/index.ts";

/** Runs a command and shows a notice if it fails. `over` is called with whether it succeeded. */
export function act<K extends CommandName>(
  { lab, screen }: App,
  what: string,
  name: K,
  args: Args<K>,
  over?: (done: boolean) => void,
): void {
  lab.call(name, args).then(
    () => over?.(true),
    (error: unknown) => {
      screen.notice(text.notices.failed(what, error instanceof Error ? error.message : String(error)));
      over?.(false);
    },
  );
}

/** Why a real member rules this fault out; "" if none does. @param hosts those that it involves; default: all */
export function realEtcdReason({ lab }: App, kind: FaultKind, hosts?: readonly string[]): string {
  const real = lab.members.find(({ host, real }) => real !== undefined && (hosts?.includes(host) ?? true));
  return real?.impossible?.[kind] ?? "";
}

export function offlineOr({ lab, rewind }: App, blocked: string): string {
  if (lab.past !== null) return rewind.facts === null ? text.rewind.blocked : text.rewind.blockedFile;
  return lab.connected ? blocked : text.actions.offline;
}
