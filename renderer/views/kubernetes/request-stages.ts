/** Describes each stage of a request, from what the API server recorded. Pure. */
import { isDoneWrite, isFailure, isWrite } from "../../../core/contract/kubernetes/request-groups.ts";
import {
  type AdmissionStep,
  type KubeRequest,
  type RequestStages,
  type Stage,
  STAGES,
} from "../../../core/contract/kubernetes/state.ts";
import { kubernetesText } from "../../text/kubernetes.ts";
import { stagesText as t } from "../../text/request-stages.ts";

export interface StageLine {
  /** "error" is the message that the client got */
  readonly kind: "text" | "note" | "code" | "error";
  readonly text: string;
}

export interface StageRow {
  readonly stage: Stage;
  readonly state: keyof typeof t.states;
  /** the plugins and webhooks that changed the object */
  readonly mutations: readonly AdmissionStep[];
  readonly lines: readonly StageLine[];
}

/** A deletecollection has a transaction for each object. */
const TRANSACTIONS_MAX = 3;

const line = (kind: StageLine["kind"], text: string): StageLine => ({ kind, text });

/** Decoding has a row only if it refused the request. */
export function stageRows(request: KubeRequest, stages: RequestStages): StageRow[] {
  const { refusal, passed, steps } = stages;
  return STAGES.filter((stage) => stage !== "decoding" || refusal?.stage === stage).map((stage) => {
    const mutations = steps.filter((step) => step.stage === stage && step.changes.length > 0);
    const row = (state: StageRow["state"], lines: StageLine[]): StageRow => ({ stage, state, mutations, lines });
    // Clients look for an object before they create it, and after they delete it.
    if (refusal?.stage === stage && !isFailure(request)) return row("passed", [line("text", t.notFound)]);
    if (refusal?.stage === stage)
      return row("refused", [
        ...refusalLines(stage, request, stages),
        line("error", request.message === request.reason ? "" : request.message),
      ]);
    if (refusal?.during === stage) return row("unfinished", [line("note", t.unfinished)]);
    if (passed.includes(stage)) return row("passed", passedLines(stage, request, stages));
    const skipped = whySkipped(stage, request) ?? (refusal === undefined ? t.notRun : undefined);
    return skipped === undefined
      ? row("unreached", [line("note", t.unreached)])
      : row("skipped", [line("note", skipped)]);
  });
}

function whySkipped(stage: Stage, request: KubeRequest): string | undefined {
  if (stage === "authentication" || stage === "authorization") return request.uri === "" ? t.inProcess : undefined;
  if (stage === "storage") return undefined;
  if (!isWrite(request)) return t.onlyWrites;
  return stage === "validation" && request.verb.startsWith("delete") ? t.notForDeletes : undefined;
}

function passedLines(stage: Stage, request: KubeRequest, stages: RequestStages): StageLine[] {
  const { grant } = stages;
  switch (stage) {
    case "authentication":
      return identityLines(stages);
    case "authorization":
      if (grant === undefined) return [];
      return [line("text", t.grant(grant)), ...(grant.by === "RBAC" ? [line("code", t.rule(grant.rule))] : [])];
    case "mutation":
    case "admission":
      return admissionLines(stage, stages);
    case "validation":
      return [line("text", t.valid)];
    case "storage":
      return storageLines(request);
    case "decoding":
      return [];
  }
}

function identityLines({ identity }: RequestStages): StageLine[] {
  if (identity === undefined) return [];
  const { method, user, impersonated, failure = "" } = identity;
  if (user === undefined) return [line("text", t.rejected(method)), line("note", t.logged(failure))];
  return [
    line("text", t.user(user, method)),
    ...(impersonated === undefined ? [] : [line("text", t.impersonated(impersonated))]),
    line("note", t.groups(impersonated ?? user)),
  ];
}

function admissionLines(stage: Stage, { steps }: RequestStages): StageLine[] {
  const own = steps.filter((step) => step.stage === stage);
  if (own.length === 0) return [line("note", t.noAdmitter)];
  const silent = own.filter(({ changes, ignored }) => changes.length === 0 && ignored !== true).map(t.admitter);
  const summary = stage === "mutation" ? line("note", t.unchanged(silent)) : line("text", t.allowedBy(silent));
  return [
    ...(silent.length === 0 ? [] : [summary]),
    ...own.filter(({ ignored }) => ignored === true).map((step) => line("text", t.ignored(t.admitter(step)))),
  ];
}

function storageLines(request: KubeRequest): StageLine[] {
  if (!isWrite(request)) return [line("text", t.read[request.verb === "watch" ? "own" : request.source])];
  const transactions = request.operations.filter(isDoneWrite).slice(-TRANSACTIONS_MAX);
  if (transactions.length > 0) return transactions.flatMap(operationLines);
  return [line("text", /[?&]dryRun=/.test(request.uri) ? t.dryRun : t.unwritten)];
}

function operationLines(operation: KubeRequest["operations"][number]): StageLine[] {
  return [line("code", kubernetesText.operation(operation)), line("text", kubernetesText.outcome(operation))];
}

function refusalLines(stage: Stage, request: KubeRequest, stages: RequestStages): StageLine[] {
  const by = stages.refusal?.by;
  switch (stage) {
    case "authentication":
      return [
        ...identityLines(stages),
        ...(stages.identity?.user && request.code === 403 ? [line("text", t.notImpersonated)] : []),
      ];
    case "authorization":
      return request.code === 403 ? [line("text", t.denied(request.user))] : [];
    case "decoding":
      return [line("text", t.undecoded)];
    case "mutation":
    case "admission":
      return by === undefined ? [] : [line("text", t.refusedBy(by, stage))];
    case "validation":
      return [line("text", t.invalid)];
    case "storage": {
      const last = request.operations.at(-1);
      if (last?.outcome === "conflict") return operationLines(last);
      const waited = by === undefined ? [] : [line("text", t.waited(t.admitter(by)))];
      const isSlow = request.code === 0 ? request.uri !== "" : request.code >= 500;
      return [...waited, ...(isSlow ? [line("text", t.failedAfter(kubernetesText.after(request.ms)))] : [])];
    }
  }
}
