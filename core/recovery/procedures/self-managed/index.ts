/** The procedures of a platform on which the operator runs etcd's own tools. */
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import { COPY_BY_HAND } from "../copies.ts";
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
      "The old files are kept, so check on each host that there is space for a second copy.",
      whichDirectory(service, situation),
    ),
    `df -h ${dataPath(service, situation)} && du -sh ${dataPath(service, situation)}`,
  );
  const stop = stopAll(service, situation).filter((one) => one !== service.findData);
  return [service.findData ?? [], space, service.getTools ?? [], stop].flat();
}

/** A hint is a sentence that begins with "If" or "With". Only the first step that needs a hint has it. */
function withoutRepeatedHints(steps: readonly FixStep[]): FixStep[] {
  const said = new Set<string>();
  const isNew = (sentence: string): boolean =>
    !/^(If|With) /.test(sentence) || (!said.has(sentence) && Boolean(said.add(sentence)));
  return steps.map(({ text, command }) => step(sentences(...text.split(/(?<=\.) /).filter(isNew)), command));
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
    replace: (situation, isListed) => withoutRepeatedHints(replace(service, situation, isListed)),
    lostQuorum: (situation) => withoutRepeatedHints(lostQuorum(service, situation)),
    prepareRestore: (situation) => prepareRestore(service, situation),
    restore: (situation, snapshot) => withoutRepeatedHints(restore(service, situation, snapshot)),
    freeSpace: (situation, full) => freeSpace(client, situation, full),
    renewCertificates:
      renewCertificates ??
      (() => [
        step(
          `${COPY_BY_HAND} Issue each certificate again from the same CA, with the same names. Restart what uses it, one member at a time.`,
        ),
      ]),
    changeAddress: (situation) => changeAddress(service, situation),
  };
}
