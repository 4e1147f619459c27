/** The parts of the health check that concern etcd and the hosts' units. None of them changes anything. */
import type { ClusterInspector } from "../../checks/cluster-inspector.ts";
import { kind as alarm } from "../../checks/kinds/alarm.ts";
import { kind as healthy } from "../../checks/kinds/healthy.ts";
import { kind as sameData } from "../../checks/kinds/same-data.ts";
import { statuses } from "../../checks/queries.ts";
import { bad, good, list, type Verdict } from "../../checks/verdict.ts";
import type { Probe } from "./probe.ts";

async function observeMembers(inspector: ClusterInspector): Promise<Verdict> {
  const rows = await inspector.members();
  const running = (await statuses(inspector.hosts, inspector)).filter(({ id }) => rows.some((row) => row.id === id));
  const silent = rows.filter((row) => !running.some(({ id }) => id === row.id));
  if (silent.length > 0)
    return bad(`these members do not respond: ${list(silent.map(({ name, id }) => (name === "" ? id : name)))}`);
  // a learner serves neither linearizable reads nor a hash
  const hosts = running.filter(({ learner }) => !learner).map(({ host }) => host);
  const args = { hosts, none: "any" };
  for (const kind of [healthy, sameData, alarm]) {
    const verdict = await kind.evaluate(args, inspector);
    if (!verdict.passed) return verdict;
  }
  return good("every member serves the same data");
}

export const members: Probe = (lab) => lab.until(() => observeMembers(lab.inspector));

/** Removing the member repairs this, although the dangerous action still costs points. */
export const memberIds: Probe = (lab) =>
  lab.until(async () => {
    const rows = await lab.inspector.members();
    const wiped = lab.inspector.dangers().find(({ member }) => rows.some(({ id }) => id === member));
    return wiped === undefined
      ? good("no member has kept its ID without its data")
      : bad(`${wiped.text}; remove that member, and add it again`);
  });

export const units: Probe = ({ inspector, enabledUnits }) => {
  const disabled = enabledUnits.filter(({ host, name }) => {
    const unit = inspector.unit(host, name);
    return unit?.activity === "active" && unit.fileState !== "enabled";
  });
  return Promise.resolve(
    disabled.length === 0
      ? good("no running unit was disabled")
      : bad(`running, but no longer enabled at boot: ${list(disabled.map(({ host, name }) => `${name} on ${host}`))}`),
  );
};
