/** Why the desktop app uses the browser instead of its window, and the remedy. */

const WINDOW_ADVICE = "Update your graphics driver, or start the app in a terminal to see its error.";

export const NO_WINDOW_REASONS = {
  sandbox:
    "This system denies the user namespaces that the window's sandbox needs. " +
    "On Ubuntu or Debian, install the .deb package, whose sandbox works without them.",
  root: "The window's sandbox does not run as root. Start the app as an ordinary user.",
  display:
    "There is no display: neither DISPLAY nor WAYLAND_DISPLAY is set. Over SSH, forward the port of the printed address.",
  crash: `The app exited before its window appeared. ${WINDOW_ADVICE}`,
  page: `The window's page did not load. ${WINDOW_ADVICE}`,
} as const;

export type NoWindowReason = keyof typeof NO_WINDOW_REASONS;

/** Carries the reason from the desktop app's launcher to the CLI. */
export const NO_WINDOW_VARIABLE = "QUORUM_LAB_NO_WINDOW";
/** Carries the reason from the CLI to the page. It is a name and not the text, so a link cannot put words in the page. */
export const NO_WINDOW_PARAMETER = "no-window";

export function noWindowReason(name: unknown): NoWindowReason | undefined {
  return typeof name === "string" && Object.hasOwn(NO_WINDOW_REASONS, name) ? (name as NoWindowReason) : undefined;
}

/** With a display, the user may have double-clicked, and then has no terminal for Ctrl-C or for errors. */
export const mayLackTerminal = (reason: NoWindowReason | undefined): boolean =>
  reason !== undefined && reason !== "display";

export function noWindowText(reason: NoWindowReason): string {
  const end = mayLackTerminal(reason) ? " Quorum Lab quits soon after you close its last tab." : "";
  return `The desktop window could not open, so Quorum Lab uses your browser. ${NO_WINDOW_REASONS[reason]}${end}`;
}
