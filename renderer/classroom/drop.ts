/** Handles class files and learners' results that are dropped on the window. */
import type { App } from "../state/app.svelte.ts";
import { isClassFile, showClassTab } from "./show.ts";
import { inView } from "../frame/pane-focus.ts";
import { ClassroomStore } from "./store.svelte.ts";

export async function takeDropped(app: App, files: readonly File[]): Promise<void> {
  const classroom = app.feature(ClassroomStore);
  showClassTab(app);
  const results = files.filter((file) => !isClassFile(file));
  await classroom.open(files.filter(isClassFile));
  if (results.length > 0) await classroom.collect(results);
  const section = results.length > 0 ? "class-overview" : "class-list";
  inView(`[data-testid=${section}]`, (element) => element.scrollIntoView({ block: "start" }));
}
