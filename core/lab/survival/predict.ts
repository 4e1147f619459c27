/** Makes the table "What does this survive?" from a layout. Pure. */
import type { Effects, SurvivalRow, SurvivalTable } from "../../contract/survival/state.ts";
import type { Layout } from "./layout.ts";
import { predictApi } from "./predict-api.ts";
import { predictEtcd } from "./predict-etcd.ts";
import { hostsOf, listed, located } from "./wording.ts";

/** @param hosts those that are lost, in addition to those that are powered off */
export function predictLoss(layout: Layout, hosts: readonly string[]): Effects {
  const loss = { layout, lost: new Set([...layout.off, ...hosts]) };
  return { ...predictEtcd(loss), ...(layout.hasKubernetes && { api: predictApi(loss) }) };
}

export function predict(layout: Layout): SurvivalTable {
  const { etcd, cuts, off } = layout;
  const rows = [
    ...layout.zones.map(({ name, hosts }) => ({ kind: "zone" as const, name, hosts })),
    ...layout.hosts.map((name) => ({ kind: "host" as const, name, hosts: [name] })),
  ].map((row): SurvivalRow => ({ ...row, predicted: predictLoss(layout, row.hosts) }));
  const basis =
    typeof etcd === "string"
      ? null
      : JSON.stringify([etcd.members.map(({ host, isLearner }) => [host, isLearner]), cuts]);
  return { answer: answerOf(rows, predictLoss(layout, [])), notes: notesOf(layout), rows, off, basis };
}

/** A row's first problem. A row appears in the answer only once. */
function problemOf({ writes, reads, api }: Effects): "writes" | "api" | "unknown" | undefined {
  if (writes.outcome === "stops") return "writes";
  if (api?.outcome === "stops" || api?.outcome === "partial") return "api";
  return [writes, reads, api].some((effect) => effect?.outcome === "unknown") ? "unknown" : undefined;
}

function answerOf(rows: readonly SurvivalRow[], now: Effects): string {
  if (now.writes.outcome === "stops") return `Writes fail even now: ${now.writes.reason}.`;
  const kinds = rows.some(({ kind }) => kind === "zone") ? "host or zone" : "host";
  const clause = (problem: ReturnType<typeof problemOf>, words: (losses: string) => string): string[] => {
    const found = rows.filter(({ predicted }) => problemOf(predicted) === problem);
    const names = found.map(({ kind, name }) => (kind === "zone" ? `zone ${name}` : name));
    return found.length === 0 ? [] : [words(found.length === rows.length ? `any one ${kinds}` : listed(names, "or"))];
  };
  const problems = [
    ...clause("writes", (losses) => `writes stop if ${losses} is lost`),
    ...clause("api", (losses) => `clients lose all or part of the Kubernetes API if ${losses} is lost`),
    ...clause("unknown", (losses) => `what happens if ${losses} is lost is not known`),
  ];
  const rest = clause(
    undefined,
    (losses) => `the cluster survives the loss of ${problems.length === 0 ? losses : `any other ${kinds}`}`,
  );
  return `${[...problems, ...rest].join("; ").replace(/^./, (first) => first.toUpperCase())}.`;
}

function notesOf({ etcd, otherClusters, off, cuts, apiservers, clients }: Layout): string[] {
  const down = (typeof etcd === "string" ? [] : etcd.members).filter(
    ({ host, state }) => state === "down" && !off.includes(host),
  );
  const isEachLocal = clients.length > 1 && clients.every(({ host, target }) => target?.host === host);
  return [
    ...(off.length > 0 ? [`Every row counts ${listed(off)} as powered off already.`] : []),
    ...(down.length > 0 ? [`Every row counts ${located("member", down)} as down already.`] : []),
    ...(cuts.length > 0 ? ["Every row counts the links that are cut now."] : []),
    ...otherClusters.map(
      ({ members }) => `The columns for writes and reads do not cover the second etcd cluster on ${hostsOf(members)}.`,
    ),
    ...(isEachLocal && apiservers.length > 1
      ? [
          "Each host's kubeconfigs name its own API server. There is no shared address, so a client outside these hosts cannot fail over.",
        ]
      : []),
  ];
}
