/** Values that survive the reload on a switch of labs, for the lifetime of the tab. */

/** Returns "" if the value is not set or storage is off. */
export function readTabStorage(name: string): string {
  try {
    return sessionStorage.getItem(name) ?? "";
  } catch {
    return "";
  }
}

/** "" removes the value. */
export function writeTabStorage(name: string, value: string): void {
  try {
    if (value === "") sessionStorage.removeItem(name);
    else sessionStorage.setItem(name, value);
  } catch {
    // Storage is off, so later reads return "".
  }
}
