/** Whether data is at risk. That is a conclusion from all inputs: no cause is safe by itself. */
import type { Cause } from "../contract/diagnosis.ts";

export type Risk = Pick<Cause, "dataAtRisk" | "risk">;

/** For a cause that leaves the files as they are, until the data directories show more. */
export const UNAFFECTED: Risk = {
  dataAtRisk: "unknown",
  risk: "This problem does not damage stored data, but the input does not show that the members have all of it.",
};
