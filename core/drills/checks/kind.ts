/** A kind of check: a word of checks.yaml. Each is a file in `kinds`, which is found by itself. */
import type { Evaluate } from "./verdict.ts";

export type ArgType =
  | "text"
  | "number"
  | "boolean"
  | "host"
  | "hosts"
  | "host-or-hosts"
  | "words"
  | "pattern"
  | "bytes"
  | "duration"
  | "revision";

export interface CheckKind {
  readonly name: string;
  /** its arguments; those with a ! have to be there */
  readonly takes: Readonly<Record<string, ArgType | `${ArgType}!`>>;
  /** what a drill has to have for it: a workload that writes, a service whose downtime is measured, an API server, faults that come by themselves */
  readonly needs?: "writes" | "service" | "kubernetes" | "chaos";
  /** it takes long enough to be asked more rarely while somebody works */
  readonly slow?: true;
  readonly evaluate: Evaluate;
}
