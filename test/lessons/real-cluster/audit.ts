/** Reads the real API server's audit log, which shows who sent which request. */
import { readFileSync } from "node:fs";
import type { LessonCluster } from "./cluster.ts";

export interface AuditEvent {
  readonly verb: string;
  readonly requestURI: string;
  readonly userAgent?: string;
  readonly user: { readonly username?: string };
  readonly objectRef?: {
    readonly resource: string;
    readonly subresource?: string;
    readonly namespace?: string;
    readonly name?: string;
  };
  readonly responseStatus: { readonly code: number };
  readonly annotations?: Readonly<Record<string, string>>;
}

/** Oldest first. An event is written after its response, so wait for the events of the latest request. */
export function auditEvents({ auditLog }: LessonCluster): AuditEvent[] {
  const completeLines = readFileSync(auditLog, "utf8").split("\n").slice(0, -1);
  return completeLines.map((line) => JSON.parse(line) as AuditEvent);
}
