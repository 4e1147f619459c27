/** The result of something that can fail without ending the command, which reports the reason instead. */

export interface Unavailable {
  /** the reason, as part of a sentence */
  readonly unavailable: string;
}

export function isUnavailable(result: object | undefined): result is Unavailable {
  return result !== undefined && "unavailable" in result;
}
