/**
 * Stores this window's lab for the lifetime of the tab, because a new connection starts with the backend's default lab.
 * A separate window has its lab in the URL. A value stored under another token is ignored: a user who starts the
 * program with a lab expects to see that lab.
 */
const KEY = "quorum-lab.lab";
const start = (): string => `${location.hash} `;

/** Returns "" for the backend's default lab. */
export function wantedLab(): string {
  const asked = new URLSearchParams(location.search).get("lab") ?? "";
  try {
    const kept = sessionStorage.getItem(KEY);
    return kept?.startsWith(start()) === true ? kept.slice(start().length) : asked;
  } catch {
    // Storage is off: use the lab in the URL, or the default lab.
    return asked;
  }
}

export function wantLab(id: string): void {
  try {
    if (id === "") sessionStorage.removeItem(KEY);
    else sessionStorage.setItem(KEY, start() + id);
  } catch {
    return;
  }
}
