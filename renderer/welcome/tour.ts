/**
 * The definition of a tour. Steps wait for observed lab state, so the user can also complete them with the UI's normal
 * buttons and terminals.
 */
import type { LabShape } from "../../core/contract/labs.ts";
import type { View } from "../views/index.ts";

export interface Step {
  readonly title: string;
  readonly says: string;
  /** The view to open when the step begins. */
  readonly view?: View;
  /** The `data-testid`s of the elements to highlight. The first one on screen is used. */
  readonly at: readonly string[];
  /** Runs when the step begins, and again after a reload. */
  readonly begin?: () => unknown;
  /**
   * The user's task: press a button or type a command. A step with a task advances automatically; others have a Next
   * button.
   */
  readonly press?: { readonly label: string; readonly run: () => Promise<unknown> };
  readonly type?: { readonly host: string; readonly line: string };
  /** The condition for completing the step. It receives what the terminal of `type` printed during the step. */
  readonly until?: (printed: string) => boolean | Promise<boolean>;
  /** Shown until the condition is met. */
  readonly waiting?: string;
}

export interface Tour {
  /** How the tour's lab differs from the default. */
  readonly shape: Partial<LabShape>;
  /** The name under which the lab is kept in the library. If absent, the lab is deleted. */
  readonly keptAs?: string;
  /** The steps, with text that reflects the lab's current state. */
  steps(): readonly Step[];
}
