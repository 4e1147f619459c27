/** Actions that inject faults into a member's disk, files, clock or certificate. */
import {
  type DiskFaultKind,
  type FileFaultKind,
  hostFaultKinds,
  hostFaults,
  type HostFaultKind,
} from "../../core/contract/faults/host/index.ts";
import type { MemberView } from "../../core/contract/state.ts";
import { act, offlineOr } from "./act.ts";
import { lab, screen } from "../state/app.svelte.ts";
import type { Action } from "../state/screen.svelte.ts";

export function damageActions({ host, impossible }: MemberView): Action[] {
  const has = (part: string | undefined): boolean =>
    part === undefined || lab.state?.services.some((one) => one.host === host && one.name === part) === true;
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
        blocked: offlineOr(impossible?.[kind] ?? ""),
        ...(window.tone === undefined ? {} : { tone: window.tone }),
        ...(window.separated === undefined ? {} : { separated: window.separated }),
        run: () => make(kind, host),
      };
    });
}

function make(kind: HostFaultKind, host: string): void {
  const fault = hostFaults[kind];
  const title = fault.window.title(host);
  if (fault.does === "damage") act(title, "fault.file", { host, kind: kind as FileFaultKind });
  else if (fault.does !== "disk") screen.dialog = { kind: fault.does, host };
  else if (fault.amount === undefined) act(title, "fault.disk", { host, kind: kind as DiskFaultKind, amount: 0 });
  else screen.dialog = { kind: "disk", fault: kind as DiskFaultKind, host };
}
