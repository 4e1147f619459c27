/** Derives the optional parts of the screen that a lesson's page needs. Pure. */
import { LESSON_PARTS, type LessonPart } from "../../core/contract/lessons/parts.ts";
import type { LessonDisplay, LessonPage } from "../../core/contract/lessons/state.ts";

/** The test IDs of the elements in a part, other than the part's own name. */
const ELEMENTS: Readonly<Partial<Record<LessonPart, RegExp>>> = {
  status: /^sentence$/,
  "time-bar": /^rewind$/,
  events: /^happened$/,
  faults: /^break$/,
  toolbar:
    /^(step|step-controllers|pace|put|keys-filter|objects-filter|entry-to-key|snapshot-save|snapshots-(own|backups))$/,
  "member-buttons": /^(kill|start|stop|restart|pause|resume|isolate|join)-m\d+$/,
  "zone-buttons": /^(power|isolate|latency)-zone-/,
  "legend-health": /^health-legend$/,
  leases: /^lease-(kube-|m\d+$)/,
  "watch-queue": /^(reconciliation|deliver-next|held-events)$/,
  "survival-buttons": /^survival-try-/,
  "step-queue": /^(letters|mail-count)$/,
  "step-timers": /^(fire-m\d+|pass-time)$/,
  "database-internals": /^(database-facts|buckets|page-rows|page-facts)$/,
  "server-status": /^(kubernetes-strip|apiserver-m\d+)$/,
  "server-banner": /^kubernetes-trouble$/,
  "request-stages": /^stage-[a-z]+$/,
  "command-stages": /^(journey|stop-[a-z]+)$/,
  "command-writes": /^(followed(-|$)|delete-tree$)/,
  "owner-tree": /^waiting-for$/,
  scheduling: /^scheduling-/,
  "server-reads": /^last-reads$/,
  "server-caches": /^caches$/,
  "server-watches": /^streams$/,
  "server-notes": /^(experiments|simulated)$/,
  "entry-safety": /^entry-why$/,
  "entry-trace": /^way(-summary)?$/,
  "member-details": /^link-/,
};

const CONTAINERS: Readonly<Partial<Record<LessonPart, LessonPart>>> = {
  "status-detail": "status",
  "step-timers": "step-queue",
  "server-banner": "server-status",
};

/** The controls with which the learner can undo a difference. */
const REPAIR_PARTS: readonly LessonPart[] = ["heal", "member-buttons", "component-buttons", "toolbar"];

/** The parts in which a step selects or chooses something. */
function chosenPartsOf({ view, tab, select, choose = [] }: LessonDisplay): LessonPart[] {
  if (select?.kind === "lease") return ["lease-list"];
  if (choose.length === 0) return [];
  if (view === "log") return ["entry-list"];
  if (view === "keys") return [select?.kind === "key" ? "key-history" : "key-tree"];
  if (select?.kind === "object") return ["object-bytes"];
  if (tab === "commands") return ["command-list"];
  // The first choice is the file.
  return tab === "disk" && choose.length > 1 ? ["database-internals"] : [];
}

function partsOf(display: LessonDisplay): Set<LessonPart> {
  const { show = [], highlight = [] } = display;
  const outlined = LESSON_PARTS.filter((part) => highlight.some((id) => id === part || ELEMENTS[part]?.test(id)));
  const parts = new Set(
    [...show, ...outlined, ...chosenPartsOf(display)].flatMap((part) => [part, CONTAINERS[part] ?? part]),
  );
  // These views have nothing but optional parts, and must not be empty.
  const hasNone = (...names: LessonPart[]): boolean => !names.some((name) => parts.has(name));
  if (hasNone("watcher-list", "lease-list", "api-watchers")) parts.add("watcher-list").add("lease-list");
  if (hasNone("request-stages", "command-writes", "command-requests")) parts.add("command-stages");
  return parts;
}

/**
 * A question, and a step that is being prepared, keep the screen of the step before them.
 * @param pages up to the displayed one
 * @param differs the displayed step reports a difference
 * @returns null if nothing is hidden
 */
export function visibleParts(pages: readonly LessonPage[], differs: boolean): ReadonlySet<LessonPart> | null {
  const step = pages.filter((page) => page.kind === "step").findLast(({ phase }) => phase !== "preparing");
  if (step !== undefined && step.display.show === undefined) return null;
  return new Set([...partsOf(step?.display ?? {}), ...(differs ? REPAIR_PARTS : [])]);
}

/** A step that shows every part still gets Heal only if it names the part or uses the word, or reports a difference. */
export function asksForHeal(page: LessonPage | undefined): boolean {
  if (page?.kind !== "step") return false;
  const { display, difference, text, instruction, pending, why } = page;
  const words = [text, instruction, pending, why].join(" ");
  return difference !== "" || partsOf(display).has("heal") || /\bheal\b|\bpress \W*H\b/i.test(words);
}
