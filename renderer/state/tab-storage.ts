/** What a window remembers when it begins anew with another lab, for as long as its tab lives. */

/** "": nothing, or storage is off */
export function kept(name: string): string {
  try {
    return sessionStorage.getItem(name) ?? "";
  } catch {
    return "";
  }
}

/** "" forgets it. */
export function keep(name: string, value: string): void {
  try {
    if (value === "") sessionStorage.removeItem(name);
    else sessionStorage.setItem(name, value);
  } catch {
    // storage is off: whoever asks finds nothing
  }
}
