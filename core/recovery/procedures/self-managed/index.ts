/** The procedures of a platform on which the operator runs etcd's own tools. */
import type { FixStep } from "../../../contract/diagnosis.ts";
import { accessWith, freeSpace, removeMember } from "../etcdctl.ts";
import type { Procedures } from "../procedures.ts";
import type { Situation } from "../situation.ts";
import { sentences, step } from "../steps.ts";
import { changeAddress, lostQuorum, replace, start } from "./members.ts";
import { restore, stopAll } from "./restore.ts";
import { dataPath, type Service, whichDirectory } from "./service.ts";

export type { Service } from "./service.ts";

function prepareRestore(service: Service, situation: Situation): FixStep[] {
  const space = step(
    sentences(
      "The old files are kept, so check on each host that their volume has space for a second copy.",
      whichDirectory(service, situation),
    ),
    `df -h ${dataPath(service, situation)} && du -sh ${dataPath(service, situation)}`,
  );
  const stop = stopAll(service, situation).filter((one) => one !== service.findData);
  return [service.findData ?? [], space, service.getTools ?? [], stop].flat();
}

export function selfManaged(service: Service): Procedures {
  const { page, dataDirectory, log, diskLatency, renewCertificates, howToStop, client } = service;
  return {
    hasShell: true,
    page,
    dataDirectory,
    log,
    ...(howToStop && { howToStop }),
    ...(diskLatency && { diskLatency }),
    access: accessWith(client),
    start: (situation) => start(service, situation),
    remove: (situation) => removeMember(client, situation),
    replace: (situation, isListed) => replace(service, situation, isListed),
    lostQuorum: (situation) => lostQuorum(service, situation),
    prepareRestore: (situation) => prepareRestore(service, situation),
    restore: (situation, snapshot) => restore(service, situation, snapshot),
    freeSpace: (situation, full) => freeSpace(client, situation, full),
    renewCertificates:
      renewCertificates ??
      (() => [
        step(
          "Issue each certificate again from the same CA, with the same names. Restart what uses it, one member at a time.",
        ),
      ]),
    changeAddress: (situation) => changeAddress(service, situation),
  };
}
