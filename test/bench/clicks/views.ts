/** Switching to each view of a usual Kubernetes lab. */
import { withLabInBrowser } from "../../window/lab-in-browser.ts";
import type { Figures } from "../figures.ts";
import { id, shows, Stopwatch } from "./stopwatch.ts";

/** What a view shows once it has its data. */
const VIEWS = {
  log: `${id("entry-list")} [role=option]`,
  keys: `${id("key-list")} [role=option]`,
  kubernetes: `${id("object-list")} [role=option]`,
  watchers: `${id("component-watches")} summary`,
  snapshots: `${id("snapshots")} .count`,
  members: id("members"),
  timeline: `${id("event-list")} [role=option]`,
  learn: `${id("learn")} :is(li, [data-testid^=track])`,
  drills: `${id("drills-list")} .topic`,
  backups: id("backups"),
  cluster: id("stored"),
};
const ROUNDS = 3;

export function views(figures: Figures): Promise<void> {
  return withLabInBrowser("views", ["--template", "kubeadm"], async (page) => {
    for (const lease of ["kube-scheduler", "kube-controller-manager", "m3"])
      await page.getByTestId(`lease-${lease}`).waitFor();
    const stopwatch = new Stopwatch(figures, page, "usual lab");
    for (let round = 0; round < ROUNDS; round++)
      for (const [view, content] of Object.entries(VIEWS)) {
        const name = await page.getByTestId(`view-${view}`).innerText();
        await stopwatch.click(`switch to ${name.trim()}`, id(`view-${view}`), shows(content));
      }
  });
}
