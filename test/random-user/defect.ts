/** A broken promise of the app. A shorter sequence repeats a failure if it ends with a defect of the same kind. */
export class Defect extends Error {
  constructor(
    readonly kind: "internal" | "recording" | "faults" | "history" | "secret" | "results" | "rehearsal" | "headline",
    message: string,
  ) {
    super(message);
  }
}
