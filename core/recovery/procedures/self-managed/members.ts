/** Changes of the membership, as in https://etcd.io/docs/v3.6/op-guide/runtime-configuration/. No step deletes a file. */
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import { argument } from "../../findings/index.ts";
import { removeMember } from "../etcdctl.ts";
import type { Situation } from "../situation.ts";
import { keepCopy, sentences, step, subject } from "../steps.ts";
import { join, joinOthers } from "./join.ts";
import { resumeClients, stopAll } from "./restore.ts";
import { dataPath, type Service, startAndCheck, whichDirectory } from "./service.ts";

export function start(service: Service, situation: Situation): FixStep {
  return startAndCheck(service, situation, service.retry);
}

export function replace(service: Service, situation: Situation, isListed: boolean): FixStep[] {
  const who = subject(situation);
  const host = `the host of ${who}`;
  return [
    service.controlPlane?.stop(host) ?? [],
    service.stop(who),
    service.findData ?? [],
    isListed ? removeMember(service.client, situation) : [],
    join(service, situation, who),
    service.controlPlane?.start(host) ?? [],
  ].flat();
}

/** The flag is removed at once, because any later start with it would split the cluster. */
export function lostQuorum(service: Service, situation: Situation): FixStep[] {
  const { platform, dataDirectory, connect } = situation;
  const survivor = { platform, dataDirectory, connect, name: "the survivor" };
  return [
    ...stopAll(service, { ...situation, others: undefined }),
    step(
      sentences(
        "Copy the files of every member. The survivor has the newest data, as `quorum-lab diagnose` on the copies shows.",
        whichDirectory(service, situation),
      ),
      keepCopy(dataPath(service, situation, "member")),
    ),
    service.configure("Give the survivor --force-new-cluster, which keeps its data and removes the others.", {
      "force-new-cluster": "true",
    }),
    startAndCheck(service, survivor, service.start("Start the survivor. Check it.")),
    service.stop(survivor.name),
    service.configure("Remove --force-new-cluster again: any later start with it would split the cluster.", {
      "force-new-cluster": undefined,
    }),
    startAndCheck(service, survivor, service.start("Start the survivor again. Check it.")),
    // A member without a name has never started, so it has no files to move aside.
    ...(situation.others?.every(({ name }) => name === "") ? [] : joinOthers(service, situation)),
    ...resumeClients(service, situation),
  ];
}

export function changeAddress(service: Service, situation: Situation): FixStep[] {
  const isAlone = situation.others?.length === 0;
  const { program, note } = service.client(situation, isAlone ? "self" : "others");
  const flags = step(
    "Otherwise put the new address in --listen-peer-urls, --listen-client-urls, --initial-advertise-peer-urls and --advertise-client-urls, in the member's certificates, and in its clients' endpoints. Behind NAT, change only the two --listen flags, and skip the update.",
  );
  const update = step(
    sentences(
      "Update the stored peer URL.",
      situation.id ? "" : "`etcdctl member list` shows the ID.",
      note,
      isAlone
        ? ""
        : "If the others have no quorum without this member, or there are none, start it first and ask the member itself. If all addresses of a larger cluster changed, recover as from a lost quorum.",
    ),
    `${program} member update ${argument(situation.id || "MEMBER_ID")} --peer-urls=NEW_PEER_URL`,
  );
  return isAlone ? [flags, start(service, situation), update] : [flags, update, start(service, situation)];
}
