/** What differs between the platforms on which the operator runs etcd's own tools. */
import { posix } from "node:path";
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import { argument } from "../../findings/index.ts";
import { type Client, whereToRun } from "../etcdctl.ts";
import type { Procedures } from "../procedures.ts";
import type { MemberFacts, Situation } from "../situation.ts";
import { keepAsOld, sentences, step } from "../steps.ts";

/** etcd's flags without their dashes. undefined removes a flag. Values are plain words. */
export type Settings = Readonly<Record<string, string | undefined>>;

/** `who` is a member's name, or words such as "every member". */
export interface Service
  extends
    Pick<Procedures, "page" | "dataDirectory" | "log" | "diskLatency" | "howToStop">,
    Partial<Pick<Procedures, "renewCertificates">> {
  readonly client: Client;
  /** whether etcd's tools are on the host */
  readonly hasTools: boolean;
  /** how to get them without a download */
  readonly getTools?: FixStep;
  /** how to find the data directory, where its path on the host is not etcd's --data-dir */
  readonly findData?: FixStep;
  readonly stop: (who: string) => FixStep;
  /** @param text says what to change in the settings of a stopped member */
  readonly configure: (text: string, settings: Settings) => FixStep;
  /** Its command is "" if it is not known. */
  readonly start: (text: string) => FixStep;
  /** Starts a member that has failed by itself, and that no step has stopped. */
  readonly retry: FixStep;
  /** a control plane on the members' own hosts, which is stopped before them, and started after them */
  readonly controlPlane?: { stop(where: string): FixStep; start(where: string): FixStep[] };
}

export function dataPath(service: Pick<Service, "dataDirectory">, member: MemberFacts, ...parts: string[]): string {
  return argument(posix.join(service.dataDirectory(member) || "DATA_DIR", ...parts));
}

export const walPath = ({ walDirectory }: MemberFacts): string[] =>
  walDirectory ? [argument(walDirectory.replace(/(?<=.)\/+$/, ""))] : [];

export function moveAside(service: Service, member: MemberFacts): string[] {
  return [dataPath(service, member, "member"), ...walPath(member)].map(keepAsOld);
}

export function whichDirectory(service: Service, member: MemberFacts): string {
  if (service.findData !== undefined) return "";
  const directory = service.dataDirectory(member);
  return directory
    ? `If its --data-dir is not ${directory} on the host, change the path.`
    : "DATA_DIR is its --data-dir.";
}

/** @param start a step for the member's own host */
export function startAndCheck(service: Service, situation: Situation, start: FixStep): FixStep {
  // The note of a client that runs only on the member's host would repeat the step's own words.
  const { text, command } = checkMember(service, situation, start.text);
  return step(
    text.replace(` ${whereToRun(situation, "self", "")}`, ""),
    [start.command, command].filter((one) => one !== "").join("\n"),
  );
}

/** Repeats the check if a command has started the member, because that command does not wait for it. */
export function checkMember(service: Service, situation: Situation, text = "Check the result."): FixStep {
  const { program, note } = service.client(situation, "self");
  // A learner refuses the health check's read.
  const check = `${program} endpoint ${situation.isLearner || situation.hasAlarm ? "status" : "health"}`;
  if (service.start("").command === "") return step(sentences(text, note), check);
  return step(
    sentences(text, note, "If errors go on after a minute or two, press Ctrl-C, and diagnose the new log."),
    `until ${check}; do sleep 2; done`,
  );
}
