/** Rehearses the recovery of a user's own cluster in a lab. */
export { Rehearsal } from "./rehearsal.ts";
export { RehearsalService, type RehearsalServiceOptions } from "./rehearsal-service.ts";
