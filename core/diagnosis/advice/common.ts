/** What the advice for all causes shares. Commands have a placeholder in capitals for what the log does not show. */
import type { Advice } from "./damage.ts";
import type { Situation } from "../../procedures/index.ts";
import type { FixStep } from "../../contract/diagnosis.ts";
import { argument } from "../../findings/format.ts";
import type { Facts } from "../logs/facts.ts";
import { UNAFFECTED } from "../risk.ts";

/** What the log of the affected member shows. */
export interface Observed {
  readonly facts: Facts;
  readonly situation: Situation;
  /** the text of the evidence */
  readonly errors: string;
}

export type Adviser = (observed: Observed) => Advice;

export const WITH_TLS = "With TLS, export ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY first.";
export const KEEP_DATA =
  "Do not delete the data directory or restore a snapshot: that loses data, and leaves the cause in place.";

export const step = (text: string, command = ""): FixStep => ({ text, command });
export const etcdctl = (args: string): string => `etcdctl --endpoints=CLIENT_URL ${args}`;
export const START_AND_CHECK = step(`Start etcd, and check it. ${WITH_TLS}`, etcdctl("endpoint health"));

/** The data directory, and the WAL's if it has its own, as arguments. */
export function directoriesOf({ dataDirectory = "DATA_DIR", walDirectory }: Facts): string {
  return [dataDirectory, walDirectory ?? []].flat().map(argument).join(" ");
}

/** For a cause that leaves the files as they are. */
export function harmless(drill: string, fix: readonly FixStep[], ...avoid: string[]): Advice {
  return {
    ...UNAFFECTED,
    avoid: [...avoid, KEEP_DATA],
    fix,
    drill,
  };
}
