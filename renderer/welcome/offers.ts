/**
 * The welcome page's options, and starting and leaving a tour. A tour or drill gets a new lab, not the user's.
 */
import { LAB_TEMPLATES } from "../../core/contract/labs.ts";
import { focusView, inView } from "../frame/pane-focus.ts";
import { drills, lab, labs, preferences, rewind, welcome } from "../state/app.ts";
import type { Progress, TourName } from "../state/welcome.svelte.ts";
import { welcomeText as t } from "../text/welcome.ts";
import { tours } from "./tours/index.ts";

export type Offer = TourName | "restore" | "backups";

export const offers: readonly (readonly [offer: Offer, icon: string])[] = [
  ["leader", "leader"],
  ["keys", "terminal"],
  ["restore", "drills"],
  ["kubernetes", "kubernetes"],
  ["backups", "backups"],
];

/** Why the options that create a lab are unavailable; "" if they are available. */
export function whyNoOffer(): string {
  if (!lab.online) return t.blocked.away;
  if (lab.present?.lab.id === undefined) return t.blocked.alone;
  return drills.shown ? t.blocked.drill : "";
}

export async function takeOffer(offer: Offer): Promise<void> {
  if (offer === "backups") return showBackups();
  if (lab.past !== null) rewind.goLive();
  await (offer === "restore" ? beginDrill() : beginTour(offer));
}

function showBackups(): void {
  welcome.asked = 0;
  preferences.set("view", "backups");
  inView("[data-testid=backup-choose], [data-testid=backup-open]", (button) => button.focus());
}

async function beginDrill(): Promise<void> {
  // Switch views first, so that if another drill is running, it is displayed together with the error.
  preferences.set("view", "drills");
  await drills.start("restore-one-member", 0);
  preferences.set("dockOpen", true);
  drills.follow();
}

export async function beginTour(tour: TourName): Promise<void> {
  const { keptAs } = tours[tour];
  const shape = { ...LAB_TEMPLATES[0]!.shape, ...tours[tour].shape };
  const back = welcome.progress?.back ?? {
    lab: lab.present?.lab.id ?? "",
    view: preferences.get("view"),
    dockOpen: preferences.get("dockOpen"),
  };
  const made = keptAs === undefined ? undefined : await labs.create(await freeName(keptAs), shape);
  await labs.move(async () => {
    const id = made ?? (await lab.call("labs.beginTour", { shape })).id;
    await lab.call("labs.open", { id, left: "runs" });
    welcome.progress = { tour, lab: id, step: 0, host: "", back };
    return id;
  });
}

export async function leaveTour({ tour, back }: Progress): Promise<void> {
  if (tours[tour].keptAs !== undefined) {
    welcome.progress = null;
    focusView();
    return;
  }
  await labs.move(async () => {
    preferences.set("view", back.view);
    preferences.set("dockOpen", back.dockOpen);
    await lab.call("labs.endTour", {});
    welcome.progress = null;
    return back.lab;
  });
}

async function freeName(wanted: string): Promise<string> {
  await labs.load();
  const taken = new Set(labs.all.map(({ name }) => name));
  let name = wanted;
  for (let n = 2; taken.has(name); n++) name = `${wanted} (${n})`;
  return name;
}
