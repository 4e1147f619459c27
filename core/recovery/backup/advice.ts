/** Advice names an option on the command line, and a control in the UI. */

export type UserInterface = "cli" | "ui";

/** The same text for each interface. */
export type Worded<T = string> = Readonly<Record<UserInterface, T>>;

/** The subject of "... exports the earlier one". */
export function atRevision(revision: number): Worded {
  return { cli: `--revision ${revision}`, ui: `"At revision" ${revision}` };
}

export const HISTORY: Worded = { cli: '"backup history"', ui: "The History tab" };
export const ENCRYPTION_CONFIG: Worded = { cli: "--encryption-config", ui: "the encryption configuration" };
export const CONFIG: Worded = { cli: "--config", ui: "the cluster's configuration" };
