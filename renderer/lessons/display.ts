/** Shows what a step asks for: a view, its tab, a terminal and a selection. */
import type { LessonDisplay } from "../../core/contract/lessons/state.ts";
import { base64OfText } from "../derive/bytes.ts";
import type { App } from "../state/app.svelte.ts";
import type { Selection } from "../state/screen.svelte.ts";
import { KubernetesStore, type KubernetesTab } from "../views/kubernetes/store.svelte.ts";
import type { MemberTab } from "../views/members/member-tab.ts";

/** What is to be selected or chosen may not have reached the window yet. */
const RETRY_MS = 100;
const TRIES_MAX = 300;
/** Clicking one of these changes only what is displayed, so a teacher's lesson can do no harm with it. */
const CHOOSABLE = "main :is([role=option], [role=radio], [role=tab], [role=treeitem])";

/** @returns a function that cancels what is still pending */
export function show(app: App, display: LessonDisplay): () => void {
  const { preferences, screen, terminals } = app;
  const kubernetes = app.feature(KubernetesStore);
  const { view, tab, member, terminal, resource, select, actual = "", choose = [] } = display;
  if (view !== undefined) preferences.set("view", view);
  if (terminal !== undefined) {
    terminals.active = terminal;
    preferences.set("dockOpen", true);
  }
  if (view === "cluster") screen.overviewTab = tab === "control-plane" || tab === "survival" ? tab : "etcd";
  if (view === "members" && member !== undefined) preferences.set("memberHost", member);
  if (view === "members" && tab !== undefined) preferences.set("memberTab", tab as MemberTab);
  if (view === "kubernetes") {
    kubernetes.key = "";
    kubernetes.command = "";
    kubernetes.actual = base64OfText(actual);
    if (resource !== undefined) kubernetes.open(resource, "");
    if (select?.kind === "object") kubernetes.show(base64OfText(select.value));
    if (tab !== undefined) kubernetes.tab = tab as KubernetesTab;
  }
  screen.selection = null;
  const pending = choose.map((text) => () => click(app, text));
  if (select !== undefined && select.kind !== "object")
    pending.unshift(() => (screen.selection = selectionOf(app, select.kind, select.value, member)) !== null);
  let tries = 0;
  const timer = setInterval(() => {
    if (pending[0]?.() === true) pending.shift();
    if (pending.length === 0 || ++tries > TRIES_MAX) clearInterval(timer);
  }, RETRY_MS);
  return () => clearInterval(timer);
}

function click({ preferences }: App, text: string): boolean {
  if (["learn", "drills", "backups"].includes(preferences.get("view"))) return true;
  const element = [...document.querySelectorAll<HTMLElement>(CHOOSABLE)].find((one) => one.textContent.includes(text));
  const focused = document.activeElement;
  element?.click();
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  return element !== undefined;
}

function selectionOf({ lab }: App, kind: string, value: string, member: string | undefined): Selection | null {
  switch (kind) {
    case "member":
      return { kind, host: value };
    case "key":
      return { kind, key: base64OfText(value) };
    case "lease":
      return { kind, id: value };
    case "event": {
      const event = lab.events.findLast(({ what, text }) => what === value || text.includes(value));
      return event === undefined ? null : { kind, event };
    }
    default: {
      const host = member ?? lab.clusterStatus?.leader?.host;
      const entries = lab.state?.logs.find((log) => log.host === host)?.entries;
      const entry = entries?.findLast(({ index, key }) => String(index) === value || key === value);
      return host === undefined || entry === undefined ? null : { kind: "entry", host, index: entry.index, entry };
    }
  }
}
