/**
 * Addresses that a program finds in etcd's data: members, webhooks, nodes. The data may be a production cluster's, and there are too many
 * ways into a lab to notice each. So a lab connects to such an address only if it is the lab's own or was entered in this lab.
 */
export interface StoredAddresses {
  /** @param owner the UID of the Kubernetes object that has the URL @returns why no connection may be made; undefined: it may */
  refusal(url: string, owner?: string): string | undefined;
  /** Records that the URL was entered in this lab. */
  register(url: string, owner?: string): void;
  /** The URL leads to a host of the lab, on any port. */
  isOnHost(url: string): boolean;
  /** The lab is from a release that recorded nothing, and the URLs of its Kubernetes objects are still to be registered. */
  needsMigration(): boolean;
  finishMigration(): void;
}

/**
 * For client URLs from a member list. The list of a cluster outside the lab, which the user named, is not the lab's data.
 * @param endpoints from which the list was fetched
 */
export function memberRefusal(
  stored: StoredAddresses | undefined,
  endpoints: readonly string[],
  url: string,
): string | undefined {
  const isFromLab =
    stored !== undefined && endpoints.some((one) => stored.isOnHost(one) || stored.refusal(one) === undefined);
  return isFromLab ? stored.refusal(url) : undefined;
}
