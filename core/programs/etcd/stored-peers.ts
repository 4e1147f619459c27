/**
 * For a member in a lab: registers its own URLs as addresses that the lab may connect to, and logs refused peer URLs.
 */
import type { MemberOptions } from "../../etcd/server/options.ts";
import type { Log } from "../../etcd/server/log.ts";
import type { HostAddressBook } from "../../base/platform/address-book.ts";

/**
 * The member's own URLs. One that it advertises counts only if it is on a host of the lab: the flag may be copied from
 * production.
 */
export function registerOwnUrls(options: MemberOptions, book: HostAddressBook): void {
  const { stored } = book;
  if (stored === undefined) return;
  const advertised = [...options.advertisePeerUrls, ...options.advertiseClientUrls].filter((url) =>
    stored.isOnHost(url),
  );
  for (const url of [...options.listenPeerUrls, ...options.listenClientUrls, ...advertised]) {
    stored.register(url);
    // on another host, "localhost" and "0.0.0.0" refer to that host
    if (!stored.isOnHost(url)) continue;
    const named = new URL(url);
    named.hostname = book.resolve({ host: named.hostname.replace(/^\[|\]$/g, ""), port: 0 }).host;
    stored.register(named.origin);
  }
}

/** Logs each refused peer URL once: etcd says nothing about a peer that it has never reached. */
export function loggingRefusals(book: HostAddressBook, log: Log): HostAddressBook {
  const { stored } = book;
  if (stored === undefined) return book;
  const logged = new Set<string>();
  const refusal = (url: string): string | undefined => {
    const reason = stored.refusal(url);
    if (reason !== undefined && !logged.has(url)) {
      logged.add(url);
      log.warn("not connecting to peer", {
        error: reason,
        hint: "start with --force-new-cluster, or restore member/snap/db with etcdutl",
      });
    }
    return reason;
  };
  return { ...book, stored: { ...stored, refusal } };
}
