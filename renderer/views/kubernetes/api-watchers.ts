/** Groups the API servers' watches by client, each in the order in which things happened. Pure. */
import { agentName, isUserRequest } from "../../../core/contract/kubernetes/request-groups.ts";
import {
  type ApiserverView,
  type KubeRequest,
  requestName,
  type StreamFact,
} from "../../../core/contract/kubernetes/state.ts";

export type WatcherRow = { readonly id: string; readonly host: string; readonly at: number } & (
  | { readonly watch: StreamFact }
  | { readonly list: KubeRequest; readonly isAfterExpiry: boolean }
);

export interface WatchingComponent {
  /** its name and user */
  readonly id: string;
  readonly name: string;
  readonly user: string;
  /** of the API servers that it watches */
  readonly hosts: readonly string[];
  readonly open: number;
  readonly expired: number;
  readonly rows: readonly WatcherRow[];
}

type WatchRow = Extract<WatcherRow, { readonly watch: StreamFact }>;

/** More would push a user's newest watch out of sight. */
const OWN_CLOSED_MAX = 5;

export function apiWatchers(
  servers: readonly ApiserverView[],
  requests: readonly KubeRequest[],
): { readonly own: readonly WatcherRow[]; readonly components: readonly WatchingComponent[] } {
  const watches = servers
    // The last report of a server that exited still has open watches.
    .flatMap(({ host, life, runs, streams }) =>
      streams
        .filter(({ endedAt }) => runs || endedAt !== null)
        .map((watch): WatchRow => ({ id: `${host}/${life}/watch/${watch.id}`, host, at: watch.openedAt, watch })),
    )
    .sort((a, b) => a.at - b.at);
  const lists = requests.filter(({ verb, items }) => verb === "list" && items >= 0);

  const own = watches.filter(({ watch }) => isUserRequest(watch));
  const old = new Set(own.filter(({ watch }) => watch.endedAt !== null).slice(0, -OWN_CLOSED_MAX));

  const byComponent = new Map<string, WatchRow[]>();
  for (const row of watches) {
    const { from, agent, user, endedAt, expired } = row.watch;
    if (from !== "controller" || (endedAt !== null && expired !== true)) continue;
    const id = `${agent} ${user}`;
    byComponent.set(id, [...(byComponent.get(id) ?? []), row]);
  }
  return {
    own: withLists(
      own.filter((row) => !old.has(row)),
      lists.filter(isUserRequest),
    ),
    components: [...byComponent]
      .sort(([a], [b]) => a.localeCompare(b, "en", { numeric: true }))
      .map(([id, rows]) => componentOf(id, rows, lists)),
  };
}

function componentOf(id: string, rows: readonly WatchRow[], lists: readonly KubeRequest[]): WatchingComponent {
  const { agent, user } = rows[0]!.watch;
  const expired = rows.filter(({ watch }) => watch.expired === true).length;
  const resourceOf = (row: WatcherRow): string => ("watch" in row ? row.watch : row.list).resource;
  return {
    id,
    name: agentName(agent),
    user,
    hosts: [...new Set(rows.map(({ host }) => host))].sort(),
    open: rows.length - expired,
    expired,
    rows: withLists(
      rows,
      lists.filter((list) => list.agent === agent),
    ).sort((a, b) => resourceOf(a).localeCompare(resourceOf(b))),
  };
}

/** Adds the list from whose resourceVersion a watch starts, and the first list after a 410. */
function withLists(watches: readonly WatchRow[], lists: readonly KubeRequest[]): WatcherRow[] {
  const rows = new Map<string, WatcherRow>();
  const add = (list: KubeRequest | undefined, isAfterExpiry: boolean): void => {
    if (list === undefined || (!isAfterExpiry && rows.has(requestName(list)))) return;
    rows.set(requestName(list), { id: requestName(list), host: list.host, at: list.at, list, isAfterExpiry });
  };
  for (const { watch } of watches) {
    const { user, group, resource, asked, openedAt } = watch;
    const same = lists.filter((list) => list.user === user && list.group === group && list.resource === resource);
    add(
      same.findLast(({ at, resourceVersion }) => at <= openedAt && resourceVersion === asked),
      false,
    );
    if (watch.expired === true)
      add(
        same.find(({ at }) => at > openedAt),
        true,
      );
  }
  return [...rows.values(), ...watches].sort((a, b) => a.at - b.at);
}
