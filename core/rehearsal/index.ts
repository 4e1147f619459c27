/** The public interface of the rehearsal module. */
export { Rehearsal } from "./rehearsal.ts";
