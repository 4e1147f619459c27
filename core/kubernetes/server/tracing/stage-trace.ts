/** Records the stages of one request. The code that runs a stage enters it; a failure belongs to the current stage. */
import {
  type AdmissionStep,
  type Admitter,
  type Grant,
  type Identity,
  type Refusal,
  type RequestStages,
  type Stage,
  STAGES,
} from "../../../base/probe/request-stages.ts";
import type { KubeObject } from "../../schema/index.ts";
import { ApiError } from "../api-error.ts";
import { textAt } from "../objects/kube-object.ts";
import { StoreError } from "../storage/key-value-store.ts";
import { fieldChanges } from "./field-changes.ts";
import { isSecret, withoutBody, withoutSecrets, withoutWebhookText } from "./secret-values.ts";

const STEPS_MAX = 32;
const CHANGES_MAX = 12;
const PATH_CHARS_MAX = 200;
/** The status codes of decoding errors that are about the path, the media type, the size or field ownership. */
const QUOTE_NO_VALUE = [404, 405, 406, 409, 413, 415];

/** A plugin's result. "skipped": it does not apply to the request. "ignored": see AdmissionStep. */
export type StepResult = "skipped" | "ignored" | undefined | void;

export class StageTrace {
  identity: Identity | undefined;
  grant: Grant | undefined;
  /** number of calls that etcd has not answered yet */
  etcdCalls = 0;
  private readonly entered = new Set<Stage>();
  private current: Stage | undefined;
  private running: Admitter | undefined;
  private steps: AdmissionStep[] = [];
  /** the object in admission, and then the stored object */
  private objects: readonly KubeObject[] = [];
  private refusal: Refusal | undefined;

  /** The name of the object in admission, which the path of a create does not have. */
  get objectName(): string {
    return textAt(this.objects[0], "metadata.name");
  }

  enter(stage: Stage): void {
    this.entered.add(stage);
    this.current = stage;
    this.running = undefined;
  }

  /** What follows belongs to no stage. */
  leave(): void {
    this.current = undefined;
  }

  /** Enters mutating admission. A write that is retried keeps only the steps of its last attempt. */
  admit(object: KubeObject, old: KubeObject | undefined): void {
    this.enter("mutation");
    this.objects = old === undefined ? [object] : [object, old];
    this.steps = [];
  }

  /** Runs a plugin or webhook, and records what it changed. @throws what `run` throws */
  async step(admitter: Admitter, run: () => StepResult | Promise<StepResult>): Promise<void> {
    const { current: stage = "admission", objects: [object] = [] } = this;
    // NamespaceLifecycle never changes the object, and runs for every write, including heartbeats.
    const before = stage === "mutation" && admitter.name !== "NamespaceLifecycle" ? structuredClone(object) : undefined;
    this.running = admitter;
    const result = await run();
    this.running = undefined;
    if (result === "skipped" || this.steps.length >= STEPS_MAX) return;
    const changes = before === undefined || object === undefined ? [] : fieldChanges(before, object);
    // A webhook chooses the names of the fields that it adds.
    const shown = (path: string): string =>
      (admitter.configuration === undefined ? path : withoutSecrets(path, this.objects)).slice(0, PATH_CHARS_MAX);
    this.steps.push({
      ...admitter,
      stage,
      ...(result === "ignored" && { ignored: true }),
      changes: changes.slice(0, CHANGES_MAX).map((change) => ({ ...change, path: shown(change.path) })),
      moreChanges: Math.max(0, changes.length - CHANGES_MAX),
    });
  }

  /** Marks the current stage as the one that refused. @returns the error's reason and message, without secrets */
  refuse(error: unknown): { readonly reason: string; readonly message: string } {
    const { current: stage, running: by, objects } = this;
    const reason = error instanceof ApiError ? error.reason : "InternalError";
    const message = error instanceof Error ? error.message : String(error);
    const isFromEtcd = this.etcdCalls > 0 || (error instanceof Error && error.cause instanceof StoreError);
    // Our plugins read from etcd, where Kubernetes' plugins have caches and leave it to the write to find etcd down.
    if (isFromEtcd && (stage === "mutation" || stage === "validation" || stage === "admission"))
      this.refusal = { stage: "storage", during: stage, ...(by && { by }) };
    else if (stage !== undefined) this.refusal = { stage, ...(by && { by }) };
    if (stage === "decoding" && !(error instanceof ApiError && QUOTE_NO_VALUE.includes(error.code)))
      return { reason, message: withoutBody(message) };
    if (by?.configuration !== undefined && objects.some(isSecret))
      return { reason: reason === "InternalError" ? reason : "", message: withoutWebhookText(message) };
    return { reason: withoutSecrets(reason, objects), message: withoutSecrets(message, objects) };
  }

  fact(): RequestStages {
    const { identity, grant, steps, refusal } = this;
    // An update reads from storage first, which does not count as passing that stage.
    const before = refusal === undefined ? STAGES : STAGES.slice(0, STAGES.indexOf(refusal.during ?? refusal.stage));
    return {
      ...(identity && { identity }),
      ...(grant && { grant }),
      passed: before.filter((stage) => this.entered.has(stage)),
      steps: [...steps],
      ...(refusal && { refusal }),
    };
  }
}
