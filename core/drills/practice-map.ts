/** The map of the chain: which incidents a learner or a class has met and solved. Pure. */
import { plainLine } from "../base/text/plain-line.ts";
import { CHAIN } from "../contract/diagnosis/chain.ts";
import type { IncidentSummary, MapLink } from "../contract/drills/incidents.ts";
import { hasSolved, type Progress } from "./progress.ts";

/** What one learner has done about an incident. */
export interface MetIncident extends IncidentSummary {
  readonly attempts: number;
  readonly solved: boolean;
}

export function incidentsMet({ attempts }: Pick<Progress, "attempts">): MetIncident[] {
  const met = new Map<string, MetIncident>();
  for (const attempt of attempts)
    for (const { name, title, component } of attempt.incidents ?? []) {
      const { attempts: before = 0, solved = false } = met.get(name) ?? {};
      met.set(name, { name, title, component, attempts: before + 1, solved: solved || hasSolved(attempt) });
    }
  return [...met.values()];
}

/**
 * @param catalog what On call can draw. An incident that it lacks, such as one of a removed class, counts once it is met.
 * @param learners one record for each
 */
export function practiceMap(
  catalog: readonly IncidentSummary[],
  learners: readonly Pick<Progress, "attempts">[],
): MapLink[] {
  const met = learners.flatMap(incidentsMet);
  const byName = Map.groupBy(met, ({ name }) => name);
  // The catalog comes last, because it has an incident's present title and link.
  const all = [...new Map([...met, ...catalog].map((one) => [one.name, one])).values()];
  return CHAIN.map((link) => {
    const own = all.filter(({ component }) => component === link);
    const incidents = own.flatMap(({ name, title }) => {
      const results = byName.get(name);
      if (results === undefined) return [];
      return {
        name,
        title: plainLine(title),
        met: results.length,
        solved: results.filter(({ solved }) => solved).length,
      };
    });
    incidents.sort((a, b) => b.met - b.solved - (a.met - a.solved) || a.title.localeCompare(b.title));
    return { link, total: own.length, incidents };
  });
}
