/** Palette actions for the filters, tabs and lists of the views other than the cluster view. */
import { act, offlineOr } from "./act.ts";
import { inLab } from "./in-lab.ts";
import { inView } from "../frame/pane-focus.ts";
import type { App } from "../state/app.svelte.ts";
import type { View } from "../views/index.ts";
import type { Action } from "../state/screen.svelte.ts";
import { text } from "../text/index.ts";
import type { MemberTab } from "../views/members/member-tab.ts";

const t = text.actions;
const LEASES_MAX = 20;

function filterAction({ preferences }: App, view: View, label: string, before: () => void = () => undefined): Action {
  return {
    id: `filter-${view}`,
    label,
    icon: "search",
    run: () => {
      before();
      preferences.set("view", view);
      inView("input[type=search]", (field) => field.focus());
    },
  };
}

function pageActions({ lab, preferences }: App): Action[] {
  return lab.members.flatMap(({ host }) =>
    (Object.entries(text.member.tabs) as [MemberTab, string][]).map(([tab, name]) => ({
      id: `page-${host}-${tab}`,
      label: t.pageOf(host, name),
      icon: "members",
      run: () => {
        preferences.set("memberHost", host);
        preferences.set("memberTab", tab);
        preferences.set("view", "members");
      },
    })),
  );
}

export function viewActions(app: App): Action[] {
  const { lab, preferences, screen, watching } = app;
  const election = lab.events.findLast((event) => event.kind === "leader");
  return [
    filterAction(app, "keys", text.keys.filter),
    filterAction(app, "timeline", text.timeline.filter),
    filterAction(app, "members", t.filterLog, () => preferences.set("memberTab", "log")),
    {
      id: "follow",
      label: t.follow,
      icon: "follow",
      run: () => (preferences.set("view", "log"), screen.jumpTo(Number.POSITIVE_INFINITY)),
    },
    {
      id: "compare",
      label: t.compare,
      icon: "snapshot",
      run: () => (preferences.set("view", "snapshots"), inView("[data-testid=compare] select", (side) => side.focus())),
    },
    {
      id: "open-backup",
      label: t.openBackup,
      icon: "backups",
      run: () => {
        preferences.set("view", "backups");
        inView("[data-testid=backup-choose], [data-testid=backup-open]", (button) => (button.focus(), button.click()));
      },
    },
    {
      id: "diagnose",
      label: t.diagnose,
      icon: "backups",
      run: () => {
        preferences.set("view", "backups");
        inView("[data-testid=diagnosis-show]", (button) => button.click());
      },
    },
    inLab(app, {
      id: "explain",
      label: text.happened.lastLeader,
      icon: "leader",
      blocked: election === undefined ? text.timeline.empty : "",
      run: () => election !== undefined && (screen.selection = { kind: "event", event: election }),
    }),
    ...pageActions(app),
    ...(watching.timer?.leases ?? []).slice(0, LEASES_MAX).map(({ id }) => ({
      id: `revoke-${id}`,
      label: text.watching.revokeOf(id),
      icon: "trash",
      blocked: offlineOr(app, ""),
      run: () => act(app, text.watching.revokeOf(id), "lease.revoke", { lease: id }),
    })),
  ];
}
