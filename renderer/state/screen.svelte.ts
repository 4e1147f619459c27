/** UI state that is not part of the lab: the selection, overlays (menu, dialog, palette), notices and the time. */
import type { DiskFaultKind } from "../../core/contract/faults/host/index.ts";
import type { LinkFaultKind } from "../../core/contract/faults/link/index.ts";
import { createSubscriber } from "svelte/reactivity";
import type { KeyDetail } from "../../core/contract/keys/state.ts";
import type { LabTemplate } from "../../core/contract/labs/state.ts";
import type { LessonPart } from "../../core/contract/lessons/parts.ts";
import type { DifferenceRow, SnapshotDiff } from "../../core/contract/snapshots/state.ts";
import type { LogEntryView, MessageMark } from "../../core/contract/raft/state.ts";
import type { TimelineEvent } from "../../core/contract/timeline/state.ts";
import type { GlossaryId } from "../../core/contract/glossary/terms.ts";
import { ignoreRepeatedInput } from "./repeated-input.ts";
import { everySecond } from "./seconds.ts";

export type Selection =
  | { readonly kind: "member"; readonly host: string }
  | { readonly kind: "entry"; readonly host: string; readonly index: number; readonly entry: LogEntryView | null }
  | { readonly kind: "key"; readonly key: string }
  | { readonly kind: "snapshot"; readonly host: string; readonly path: string }
  | { readonly kind: "difference"; readonly diff: SnapshotDiff; readonly row: DifferenceRow }
  | { readonly kind: "lease"; readonly id: string }
  | { readonly kind: "message"; readonly mark: MessageMark }
  | { readonly kind: "event"; readonly event: TimelineEvent };

/** What the Overview shows. Without Kubernetes, "control-plane" shows etcd's members too. */
export type OverviewTab = "control-plane" | "etcd" | "survival";

/** A page of the labs dialog: the list, or an operation on a lab. */
export type LabsPage =
  | { readonly name: "list" }
  /** `file` was picked or dropped. */
  | { readonly name: "import"; readonly file?: File }
  /** `template` is preselected. */
  | { readonly name: "create"; readonly template?: LabTemplate["id"] }
  | { readonly name: "open" | "clone" | "rename" | "save" | "delete"; readonly id: string };

/** What the user is asked before an action that discards something. */
interface Question {
  readonly title: string;
  readonly text: string;
  /** A command line that the text refers to. */
  readonly command?: string;
  /** The label of the button that confirms. */
  readonly action: string;
}

export type DialogRequest =
  | (Question & { readonly kind: "confirm"; readonly answer: (confirmed: boolean) => void })
  | {
      readonly kind: "put";
      /** base64, like every key in a selection or dialog request; "" if the user enters the key */
      readonly key: string;
      /** the key as it was displayed; null if it did not exist */
      readonly found: KeyDetail | null;
    }
  | { readonly kind: "delete"; readonly key: string }
  | { readonly kind: "jump" }
  | { readonly kind: "save-snapshot" }
  | { readonly kind: "user" }
  | { readonly kind: "link"; readonly fault: LinkFaultKind; readonly from: string; readonly to: string }
  | { readonly kind: "disk"; readonly fault: DiskFaultKind; readonly host: string }
  | { readonly kind: "skew" | "flip" | "break"; readonly host: string }
  | { readonly kind: "zone-latency"; readonly zone: string }
  | { readonly kind: "save-recording"; readonly format: "replay" | "recording" }
  | { readonly kind: "labs"; readonly page: LabsPage }
  | { readonly kind: "glossary"; readonly term?: GlossaryId }
  | { readonly kind: "exam"; readonly code: string }
  | { readonly kind: "settings" }
  | { readonly kind: "self-test" }
  | { readonly kind: "shortcuts" };

/** An action, shown as a menu item, a button or a palette entry. */
export interface Action {
  readonly id: string;
  readonly label: string;
  /** A shorter label, for places where the member or link is evident. */
  readonly short?: string;
  readonly keys?: string;
  readonly icon?: string;
  readonly tone?: "bad";
  /** Why the action is unavailable; absent or "" if it is available. */
  readonly blocked?: string;
  readonly separated?: boolean;
  run(): void;
}

export interface OpenMenu {
  readonly x: number;
  readonly y: number;
  readonly label: string;
  readonly actions: readonly Action[];
  readonly returnTo: HTMLElement | SVGElement | null;
}

export interface Notice {
  readonly id: number;
  readonly tone: "plain" | "bad";
  readonly text: string;
}

const NOTICES_MAX = 3;
const NOTICE_MS = 8000;

export class Screen {
  selection = $state.raw<Selection | null>(null);
  dialog = $state.raw<DialogRequest | null>(null);
  menu = $state.raw<OpenMenu | null>(null);
  paletteOpen = $state(false);
  /** It is not stored, so that every Kubernetes lab opens with the picture. */
  overviewTab = $state<OverviewTab>("control-plane");
  /** Presenter mode: larger text, no navigation, pressed keys shown, and a ring at the pointer. */
  presenting = $state(false);
  showsRing = $state(true);
  notices = $state.raw<readonly Notice[]>([]);
  /** The displayed time in a recording; null when live. */
  then = $state<number | null>(null);
  /**
   * Setting this scrolls the log view to an index. Infinity scrolls to the end and follows it. `at` distinguishes two
   * requests for the same index.
   */
  jump = $state.raw<{ readonly index: number; readonly at: number } | null>(null);
  /** The optional parts of the screen that a lesson's step or a replay leaves visible; null for all. */
  parts = $state.raw<ReadonlySet<LessonPart> | null>(null);
  /** The displayed step of a lesson tells the learner to heal, or reports a difference to repair. */
  lessonAsksForHeal = $state(false);
  #noticeId = 0;
  #lastMenu: OpenMenu | undefined;

  /** Ticks only while a component reads `now`, because each tick causes a render. */
  readonly #seconds = createSubscriber(everySecond);

  startEffects(): void {
    $effect(() => void document.documentElement.toggleAttribute("data-presenting", this.presenting));
    $effect(ignoreRepeatedInput);
  }

  /** The displayed wall time in ms, for computing ages. Updated once a second while live. */
  get now(): number {
    if (this.then !== null) return this.then;
    this.#seconds();
    return Date.now();
  }

  shows(part: LessonPart): boolean {
    return this.parts?.has(part) ?? true;
  }

  /** Whether a lesson's step names the part, so that it belongs in front. */
  isAskedFor(part: LessonPart): boolean {
    return this.parts?.has(part) ?? false;
  }

  notice(text: string, tone: Notice["tone"] = "bad"): void {
    this.#noticeId += 1;
    const id = this.#noticeId;
    this.notices = [...this.notices, { id, tone, text }].slice(-NOTICES_MAX);
    setTimeout(() => this.dismiss(id), NOTICE_MS);
  }

  dismiss(id: number): void {
    this.notices = this.notices.filter((notice) => notice.id !== id);
  }

  /** Resolves with whether the user has confirmed. */
  confirm(question: Question): Promise<boolean> {
    return new Promise((answer) => (this.dialog = { kind: "confirm", ...question, answer }));
  }

  openMenu(menu: OpenMenu): void {
    this.menu = this.#lastMenu = menu;
  }

  /** Shows other actions in the place of the menu that has just closed. */
  reopenMenu(actions: readonly Action[]): void {
    if (this.#lastMenu !== undefined) this.openMenu({ ...this.#lastMenu, actions });
  }

  jumpTo(index: number): void {
    this.jump = { index, at: performance.now() };
  }
}
