/** Handles class files and learners' results that are dropped on the window. */
import { isClassFile, showClassTab } from "./show.ts";
import { inView } from "../frame/pane-focus.ts";
import { classroom } from "./store.svelte.ts";

export async function takeDropped(files: readonly File[]): Promise<void> {
  showClassTab();
  const results = files.filter((file) => !isClassFile(file));
  await classroom.open(files.filter(isClassFile));
  if (results.length > 0) await classroom.collect(results);
  const section = results.length > 0 ? "class-overview" : "class-list";
  inView(`[data-testid=${section}]`, (element) => element.scrollIntoView({ block: "start" }));
}
