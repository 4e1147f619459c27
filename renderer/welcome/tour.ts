/** What a tour is made of. It waits for what the lab observes, so the window's own buttons and terminals move it on as its button does. */
import type { LabShape } from "../../core/contract/labs.ts";
import type { View } from "../views/index.ts";

export interface Step {
  readonly title: string;
  readonly says: string;
  /** opened when the step begins */
  readonly view?: View;
  /** `data-testid` of what it points at; of several, the first that is on the screen */
  readonly at: readonly string[];
  /** done when the step begins, and again after a reload */
  readonly begin?: () => unknown;
  /** what the reader is to do: press a button, or type a line. Then the step ends by itself, and without either by Next */
  readonly press?: { readonly label: string; readonly run: () => Promise<unknown> };
  readonly type?: { readonly host: string; readonly line: string };
  /** what must have happened before the step can end; given what the terminal of `type` printed during it */
  readonly until?: (printed: string) => boolean | Promise<boolean>;
  /** said until then */
  readonly waiting?: string;
}

export interface Tour {
  /** how its lab differs from the usual one */
  readonly shape: Partial<LabShape>;
  /** the name under which its lab stays in the library; absent: it is deleted */
  readonly keptAs?: string;
  /** as they read now: their words follow the lab */
  steps(): readonly Step[];
}
