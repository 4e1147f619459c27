/** A write request as admission sees it, and the lookups that admission can make in the rest of the server. */
import type { Admitter } from "../../../base/probe/request-stages.ts";
import type { KubeObject } from "../../schema/index.ts";
import type { Modify } from "../storage/resource-store.ts";
import type { ServedType } from "../served-type.ts";
import type { WriteContext } from "../registry/writes.ts";
import type { StageTrace, StepResult } from "../tracing/stage-trace.ts";

export interface Write {
  readonly operation: "CREATE" | "UPDATE" | "DELETE";
  readonly type: ServedType;
  readonly subresource: string;
  /** the new object, mutated in place; for a delete, the existing object */
  readonly object: KubeObject;
  /** undefined for a create */
  readonly old: KubeObject | undefined;
  readonly context: WriteContext;
  /** undefined if the request is not traced */
  readonly stages: StageTrace | undefined;
}

/** Runs a plugin or a webhook as a step of the request's trace. @throws what `run` throws */
export async function runStep(
  { stages }: Write,
  admitter: Admitter,
  run: () => StepResult | Promise<StepResult>,
): Promise<void> {
  await (stages === undefined ? run() : stages.step(admitter, run));
}

export interface Lookups {
  /** @returns undefined if the object does not exist */
  find(group: string, plural: string, namespace: string, name: string): Promise<KubeObject | undefined>;
  /** Reads from the store, so it includes the latest writes. */
  list(group: string, plural: string, namespace: string): Promise<readonly KubeObject[]>;
  /** Reads from the watch cache, for lookups that every write needs. */
  cached(group: string, plural: string): Promise<readonly KubeObject[]>;
  changeQuota(quota: KubeObject, dryRun: boolean, make: Modify): Promise<void>;
}

/** "a", or "[a, b]", as Go's aggregate of errors. */
export const aggregate = (texts: readonly string[]): string =>
  texts.length === 1 ? texts[0]! : `[${texts.join(", ")}]`;
