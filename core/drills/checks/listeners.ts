/** Shared by the checks of etcd's listeners. A member may listen at more URLs than it advertises. */

export type Side = "client" | "peer";
export const SIDES: readonly Side[] = ["client", "peer"];

const DEFAULT_URLS = { client: "http://localhost:2379", peer: "http://localhost:2380" };

/** @param settings the flags of a running etcd */
export function listenUrls(settings: ReadonlyMap<string, string>, side: Side): string[] {
  const listed = [
    settings.get(`listen-${side}-urls`) ?? DEFAULT_URLS[side],
    side === "client" ? (settings.get("listen-client-http-urls") ?? "") : "",
  ];
  return listed.flatMap((urls) => urls.split(",")).flatMap((url) => url.trim() || []);
}

export const isPlaintext = (url: string): boolean => /^(http|unix):\/\//.test(url);
