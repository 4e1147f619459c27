/** Selects the file operations at which a test kills the program. */

export const KILLS_EVERYWHERE = process.env["KILLED_AT"] === "every";

/**
 * A test kills the program at every `step`th operation. With KILLED_AT=every, it runs once for each possible first
 * one, so that all operations are covered and no single test takes longer.
 */
export const firstKillPoints = (step: number): number[] =>
  KILLS_EVERYWHERE ? Array.from({ length: step }, (_, at) => at + 1) : [1];
