/** Strings of the list of the API servers' watchers. */
import { plural } from "../../core/base/text/numbers.ts";

export const apiWatchersText = {
  title: "Clients that watch the API servers",
  watched: "Watched server",
  layers: [
    ["api", "API servers"],
    ["etcd", "etcd"],
  ] as const,
  own: "Your watches",
  noOwn: "None yet.",
  noOwnHint: "Try kubectl get pods --watch.",
  components: "Watches of the components",
  noComponents: "No component is watching.",
  columns: { client: "client", resource: "resource", from: "from", upTo: "up to", events: "events", state: "state" },
  fromTitle: "The resourceVersion after which the client asked for events",
  upToTitle: "The newest resourceVersion that the client was sent",
  from: (asked: string) => (asked === "" || asked === "0" ? "current state" : asked),
  via: (hosts: readonly string[]) => `via ${hosts.join(", ")}`,
  open: "open",
  expired: "410 Gone",
  closed: (why: string) => `closed: ${why}`,
  list: "list",
  listed: (items: number, isAgain: boolean) => `listed ${plural(items, "object")}${isAgain ? " after the 410" : ""}`,
  count: (n: number) => `${n} ${n === 1 ? "watch" : "watches"}`,
  expiredCount: (n: number) => `${n} ended with 410`,
};
