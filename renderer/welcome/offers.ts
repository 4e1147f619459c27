/** The welcome page's options. None of them changes the user's lab. */
import { inView } from "../frame/pane-focus.ts";
import { startLesson } from "../lessons/start.ts";
import type { App } from "../state/app.svelte.ts";
import { welcomeText as t } from "../text/welcome.ts";
import { openKubernetesLab } from "./kubernetes-lab.ts";

/** Every option but "cluster", "restore" and "backups" is the name of a lesson. */
export type Offer = keyof typeof t.offers;

export const offers: readonly (readonly [offer: Offer, icon: string])[] = [
  ["cluster", "kubernetes"],
  ["kubectl-apply", "learn"],
  ["replication", "terminal"],
  ["restore", "drills"],
  ["backups", "backups"],
];

/** Why the options that create a lab are unavailable; "" if they are available. */
export function whyNoOffer({ drills, lab, welcome }: App): string {
  if (!lab.online) return t.blocked.away;
  if (lab.present?.lab.id === undefined) return t.blocked.alone;
  if (welcome.lesson !== "") return t.blocked.lesson;
  return drills.shown ? t.blocked.drill : "";
}

export async function takeOffer(app: App, offer: Offer): Promise<void> {
  if (offer === "backups") return showBackups(app);
  if (offer === "cluster") return openKubernetesLab(app);
  if (app.lab.past !== null) app.rewind.goLive();
  if (offer === "restore") return beginDrill(app);
  // The track decides the lesson that follows.
  app.preferences.set("track", offer === "replication" ? "new" : "internals");
  await startLesson(app, offer, { resume: true });
}

function showBackups({ preferences, welcome }: App): void {
  welcome.asked = 0;
  preferences.set("view", "backups");
  inView("[data-testid=backup-choose], [data-testid=backup-open]", (button) => button.focus());
}

const RESTORE_DRILL = "restore-one-member";

async function beginDrill({ drills, preferences }: App): Promise<void> {
  await drills.load();
  // With --drills, the catalog has other drills to choose from.
  if (drills.all.some(({ name }) => name === RESTORE_DRILL)) {
    await drills.start(RESTORE_DRILL, 0);
    preferences.set("dockOpen", true);
  }
  // Last, because it hides the welcome page, which shows any error.
  preferences.set("view", "drills");
}
