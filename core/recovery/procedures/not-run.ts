/** Says in a procedure's first step that we have not run it. docs/reference/repairing-a-cluster.md has the same facts as a table. */
import type { FixStep } from "../../contract/diagnosis/report.ts";
import { type Platform, PLATFORM_NAMES } from "../../contract/diagnosis/platforms.ts";
import type { Procedures } from "./procedures.ts";
import { sentences } from "./steps.ts";

/** @returns "" for a platform on which tests follow the steps */
export function notRunOn(platform: Platform | undefined): string {
  return platform === undefined || platform === "kubeadm" || platform === "systemd"
    ? ""
    : `We have not run this procedure on ${PLATFORM_NAMES[platform]}.`;
}

/** `restore` always follows `prepareRestore`, which has the sentence. */
export function markNotRun(platform: Platform, procedures: Procedures): Procedures {
  const notRun = notRunOn(platform);
  if (notRun === "") return procedures;
  const mark = (first: FixStep, link = ""): FixStep => ({ ...first, text: sentences(first.text, notRun, link) });
  const marked =
    <Arguments extends unknown[]>(procedure: (...all: Arguments) => FixStep[]) =>
    (...all: Arguments): FixStep[] => {
      const steps = procedure(...all);
      const hasLink = steps.some(({ text }) => text.includes("https://"));
      return steps.with(0, mark(steps[0]!, hasLink ? "" : `See ${procedures.page}`));
    };
  return {
    ...procedures,
    start: (situation) => mark(procedures.start(situation)),
    remove: marked(procedures.remove),
    replace: marked(procedures.replace),
    lostQuorum: marked(procedures.lostQuorum),
    prepareRestore: marked(procedures.prepareRestore),
    freeSpace: marked(procedures.freeSpace),
    renewCertificates: marked(procedures.renewCertificates),
    changeAddress: marked(procedures.changeAddress),
  };
}
