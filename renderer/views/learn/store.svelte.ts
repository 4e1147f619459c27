/** The state of the Learn page that outlives it. */
class LearnStore {
  tab = $state<"path" | "class">("path");
  /** Incremented when lessons, drills or results change elsewhere in the UI, so that the page lists them again. */
  changes = $state(0);
}

export const learn = new LearnStore();
