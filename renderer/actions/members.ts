/** Actions on an etcd member and its host. */
import type { ActiveFault } from "../../core/contract/faults/state.ts";
import type { MemberView } from "../../core/contract/members/state.ts";
import { sidesOf } from "../derive/partition.ts";
import { zoneFaultOf } from "../derive/zones.ts";
import type { App } from "../state/app.svelte.ts";
import type { Action } from "../state/screen.svelte.ts";
import { text } from "../text/index.ts";
import { zonesText } from "../text/zones.ts";
import { act, offlineOr, realEtcdReason } from "./act.ts";
import { partActions } from "./components.ts";
import { damageActions } from "./faults.ts";
import { zoneActions } from "./zones.ts";

const t = text.actions;

export function startMember(app: App, host: string): void {
  act(app, t.startOf(host), "member.start", { host });
}

export function undoFault(app: App, fault: ActiveFault): void {
  act(app, text.faults.undoOf(fault.text), "fault.undo", { id: fault.id });
}

export function openMemberPage({ preferences }: App, host: string): void {
  preferences.set("memberHost", host);
  preferences.set("view", "members");
}

function cutsOf({ lab }: App, host: string): readonly ActiveFault[] {
  return lab.directFaults.filter((fault) => fault.kind === "cut" && (fault.host === host || fault.to === host));
}

/** The first three are also shown as buttons beside the member. */
export function memberActions(app: App, member: MemberView): Action[] {
  const { lab } = app;
  const { host, zone = "" } = member;
  const runs = member.process === "running" || member.process === "starting";
  const paused = member.process === "paused";
  const off = offlineOr(app, runs || paused ? "" : t.deadAlready);
  const cuts = cutsOf(app, host);
  const others = lab.members.filter((other) => other.host !== host);
  const sides = sidesOf(
    lab.members.map((one) => one.host),
    cuts.length === 0 ? [] : lab.directFaults,
  );
  const isolated =
    others.length > 0 && (cuts.length >= others.length * 2 || (sides.length > 1 && sides[0]?.includes(host) !== true));
  const down = !runs && !paused;
  const power = lab.faults.find((fault) => fault.kind === "powered-off" && fault.host === host);
  // A single host cannot leave the isolation of its zone, and its button says so.
  const isZoneIsolated = zoneFaultOf(lab.faults, "zone-isolated", zone) !== undefined;
  const dark = power === undefined ? "" : power.text;
  return [
    down
      ? {
          id: `start-${host}`,
          label: t.startOf(host),
          short: t.start,
          icon: "play",
          blocked: offlineOr(app, dark),
          run: () => startMember(app, host),
        }
      : {
          id: `kill-${host}`,
          label: t.killOf(host),
          short: t.kill,
          icon: "kill",
          tone: "bad",
          blocked: off,
          run: () => act(app, t.killOf(host), "member.kill", { host }),
        },
    paused
      ? {
          id: `resume-${host}`,
          label: t.resumeOf(host),
          short: t.resume,
          icon: "play",
          blocked: off,
          run: () => act(app, t.resumeOf(host), "member.resume", { host }),
        }
      : {
          id: `pause-${host}`,
          label: t.pauseOf(host),
          short: t.pause,
          icon: "pause",
          blocked: off || (member.impossible?.paused ?? ""),
          run: () => act(app, t.pauseOf(host), "member.pause", { host }),
        },
    isolated || isZoneIsolated
      ? {
          id: `join-${host}`,
          label: t.joinOf(host),
          short: t.joinOf(host),
          keys: "I",
          icon: "heal",
          blocked: offlineOr(app, isolated ? "" : zonesText.blocked.isolated(zone)),
          run: () => cuts.forEach((fault) => undoFault(app, fault)),
        }
      : {
          id: `isolate-${host}`,
          label: t.isolateOf(host),
          short: t.isolate,
          keys: "I",
          icon: "isolate",
          blocked: offlineOr(app, others.length === 0 ? text.cluster.none : realEtcdReason(app, "cut")),
          run: () => act(app, t.isolateOf(host), "fault.isolate", { host }),
        },
    {
      id: `stop-${host}`,
      label: t.stopOf(host),
      short: t.stop,
      icon: "stop",
      blocked: off,
      separated: true,
      run: () => act(app, t.stopOf(host), "member.stop", { host }),
    },
    {
      id: `restart-${host}`,
      label: t.restartOf(host),
      short: t.restart,
      icon: "restart",
      blocked: offlineOr(app, dark),
      run: () => act(app, t.restartOf(host), "member.restart", { host }),
    },
    power === undefined
      ? {
          id: `power-${host}`,
          label: t.powerOffOf(host),
          short: t.powerOff,
          icon: "power",
          tone: "bad",
          blocked: offlineOr(app, ""),
          run: () => act(app, t.powerOffOf(host), "fault.power", { host }),
        }
      : {
          id: `power-${host}`,
          label: t.powerOnOf(host),
          short: t.powerOn,
          icon: "power",
          blocked: offlineOr(app, ""),
          run: () => undoFault(app, power),
        },
    ...(zone === "" ? [] : zoneActions(app, zone)),
    ...partActions(app, host),
    ...damageActions(app, member),
  ];
}

/** A member's actions, followed by navigation entries. */
export function memberMenu(app: App, member: MemberView): Action[] {
  const { screen, terminals } = app;
  const host = member.host;
  return [
    ...memberActions(app, member),
    {
      id: `show-${host}`,
      label: t.inspect(host),
      icon: "info",
      separated: true,
      run: () => (screen.selection = { kind: "member", host }),
    },
    { id: `page-${host}`, label: t.page(host), icon: "members", run: () => openMemberPage(app, host) },
    { id: `terminal-${host}`, label: t.terminal(host), icon: "terminal", run: () => terminals.show(host) },
    {
      id: `copy-${host}`,
      label: t.copyUrl(host),
      icon: "copy",
      run: () => {
        navigator.clipboard.writeText(member.clientUrl).then(
          () => screen.notice(text.terminal.copied, "plain"),
          (error: unknown) => screen.notice(text.notices.failed(t.copyUrl(host), String(error))),
        );
      },
    },
  ];
}
