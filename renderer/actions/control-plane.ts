/** Actions that stop, start or misconfigure the control-plane components of one host. */
import { isComponent, COMPONENT_LABELS } from "../../core/contract/components.ts";
import { act, offlineOr } from "./act.ts";
import { lab } from "../state/app.ts";
import type { Action } from "../state/screen.svelte.ts";
import { text } from "../text/index.ts";

const t = text.actions;

export function partActions(host: string): Action[] {
  const faults = lab.faults.filter((fault) => fault.host === host);
  const dark = faults.find(({ kind }) => kind === "powered-off")?.text;
  const parts = lab.state?.services.filter((service) => service.host === host).filter(isComponent) ?? [];
  return parts.flatMap(({ name: part, active, pod }, at): Action[] => {
    const on = active === "inactive" || (active === "failed" && pod !== true);
    const turn = (on ? t.startPart : t.stopPart)(COMPONENT_LABELS[part], host);
    const slip = t.misconfigurePart(COMPONENT_LABELS[part], host);
    const turning: Action = {
      id: `turn-${part}-${host}`,
      label: turn,
      icon: on ? "play" : "stop",
      separated: at === 0,
      blocked: offlineOr(dark ?? ""),
      run: () => act(turn, "part.turn", { host, part, on }),
    };
    // An API server that runs as a systemd unit has no manifest to misconfigure.
    if (part === "kube-apiserver" && pod !== true) return [turning];
    const blocked = offlineOr(dark ?? faults.find((fault) => fault.part === part)?.text ?? "");
    return [
      turning,
      {
        id: `misconfigure-${part}-${host}`,
        label: slip,
        icon: "fault",
        blocked,
        run: () => act(slip, "fault.part", { host, part }),
      },
    ];
  });
}
