/** Actions that inject faults into a member's disk, files, clock or certificate. */
import {
  type DiskFaultKind,
  type FileFaultKind,
  hostFaultKinds,
  hostFaults,
  type HostFaultKind,
} from "../../core/contract/faults/host/index.ts";
import type { MemberView } from "../../core/contract/members/state.ts";
import { act, offlineOr } from "./act.ts";
import type { App } from "../state/app.svelte.ts";
import type { Action } from "../state/screen.svelte.ts";

export function damageActions(app: App, { host, impossible }: MemberView): Action[] {
  const has = (part: string | undefined): boolean =>
    part === undefined || app.lab.state?.services.some((one) => one.host === host && one.name === part) === true;
  return hostFaultKinds
    .filter((kind) => has(hostFaults[kind].part))
    .map((kind): Action => {
      const { window } = hostFaults[kind];
      return {
        id: `${kind}-${host}`,
        // By convention, an ellipsis marks an action that opens a dialog.
        label: window.title(host) + (window.menu.endsWith("...") ? "..." : ""),
        short: window.menu,
        icon: window.icon,
        blocked: offlineOr(app, impossible?.[kind] ?? ""),
        ...(window.tone === undefined ? {} : { tone: window.tone }),
        ...(window.separated === undefined ? {} : { separated: window.separated }),
        run: () => make(app, kind, host),
      };
    });
}

function make(app: App, kind: HostFaultKind, host: string): void {
  const fault = hostFaults[kind];
  const title = fault.window.title(host);
  if (fault.does === "damage") act(app, title, "fault.file", { host, kind: kind as FileFaultKind });
  else if (fault.does !== "disk") app.screen.dialog = { kind: fault.does, host };
  else if (fault.amount === undefined) act(app, title, "fault.disk", { host, kind: kind as DiskFaultKind, amount: 0 });
  else app.screen.dialog = { kind: "disk", fault: kind as DiskFaultKind, host };
}
