/** Whether data is at risk. That is a conclusion from all inputs: no cause is safe by itself. */
import type { Cause } from "../../contract/diagnosis/report.ts";

export type Risk = Pick<Cause, "dataAtRisk" | "risk">;

/** For a cause that leaves the files as they are, until the data directories show more. */
export const UNAFFECTED: Risk = {
  dataAtRisk: "unknown",
  risk: "This problem does not damage stored data. To learn whether the data is complete, add every member's data directory.",
};

const UNCONFIRMED: Risk = {
  dataAtRisk: "unknown",
  risk: "This problem does not damage stored data. But the members' data directories do not show that the data is complete: see what the report says about them.",
};

const INTACT: Risk = {
  dataAtRisk: "no",
  risk: "This problem does not damage stored data, and the data directories of a quorum are intact and agree.",
};

/** After these, a member can be healthy and still lack acknowledged writes. */
const BREAKS = new Set([
  "member-data-lost",
  "cluster-forced",
  "foreign-database",
  "cluster-id-mismatch",
  "data-inconsistent",
]);

/** Whether the cause shows that the members no longer have one history. Nothing else can be fixed safely before it. */
export function breaksHistory({ id, dataAtRisk }: Cause): boolean {
  return id === "foreign-database" || (BREAKS.has(id) && dataAtRisk === "yes");
}

export interface IntactMembers {
  /** the names and IDs of the members whose files are intact, as part of a quorum that agrees */
  readonly names: readonly string[];
  /** whether every member's data directory was given, so that there is none to ask for */
  readonly areAllGiven: boolean;
}

export function concludeRisks(causes: readonly Cause[], { names, areAllGiven }: IntactMembers): Cause[] {
  const doubt = causes.find(breaksHistory);
  return causes.map((cause) => {
    const isUnaffected = cause.risk === UNAFFECTED.risk;
    if (doubt !== undefined && (cause.dataAtRisk === "no" || isUnaffected))
      return {
        ...cause,
        dataAtRisk: "unknown",
        risk: `The input also shows ${doubt.id}, so a healthy member may lack data. Resolve that first.`,
      };
    const isObserved = cause.members.length > 0 && cause.members.every((member) => names.includes(member));
    if (!isUnaffected) return cause;
    return { ...cause, ...(isObserved ? INTACT : areAllGiven ? UNCONFIRMED : UNAFFECTED), harmless: true };
  });
}
