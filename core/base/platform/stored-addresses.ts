/**
 * Guards addresses that a program reads from etcd's data: members, webhooks and nodes. The data may come from a
 * production cluster, and it can enter a lab in too many ways to detect each one. So a lab connects to such an address
 * only if it belongs to the lab or was entered in this lab.
 */
export interface StoredAddresses {
  /**
   * @param owner the UID of the Kubernetes object that contains the URL
   * @returns why the connection is blocked; undefined if it is allowed
   */
  refusal(url: string, owner?: string): string | undefined;
  /** Records that the URL was entered in this lab. */
  register(url: string, owner?: string): void;
  /** Whether the URL points to a lab host, on any port. */
  isOnHost(url: string): boolean;
  /**
   * Whether the lab's format predates the address file, so the URLs in its Kubernetes objects still need registering.
   */
  needsMigration(): boolean;
  finishMigration(): void;
}

/**
 * Checks a client URL from a member list. The list of an external cluster that the user named is not the lab's data, so
 * it is not restricted.
 * @param endpoints the endpoints from which the list was fetched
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
