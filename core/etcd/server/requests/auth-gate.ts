/**
 * Authenticates callers and checks their permissions (server/etcdserver/v3_server.go: AuthInfoFromCtx, doSerialize, the
 * lease checks; api/v3rpc/auth.go: AuthAdmin). Requests that go through Raft are checked again when they are applied.
 */
import { createHash } from "node:crypto";
import type { AuthStore } from "../../auth/auth-store.ts";
import { type AuthInfo, tokenLag } from "../../auth/tokens.ts";
import { keyBytes } from "../../mvcc/key-range.ts";
import { EtcdError } from "../../../base/proto/errors.ts";
import type { RequestContext } from "../api.ts";
import type { MemberParts } from "../member-parts.ts";

const none = Buffer.alloc(0);

export class AuthGate {
  constructor(private readonly parts: Pick<MemberParts, "state" | "applying" | "log">) {}

  get enabled(): boolean {
    return this.auth.enabled;
  }

  /** @returns undefined if auth is disabled or the caller has no credentials. @throws EtcdError InvalidAuthToken */
  async identify(context: RequestContext): Promise<AuthInfo | undefined> {
    const { auth } = this;
    if (!auth.enabled) return undefined;
    if (context.root === true) return { username: "root", revision: auth.revision };
    const { token, commonName } = context;
    if (token === undefined)
      return commonName === undefined ? undefined : { username: commonName, revision: auth.revision };
    const index = auth.tokens.indexOf(token);
    // etcd waits only for the index in the token, although the token may have been created by the entry after it
    const madeAt = index === undefined ? undefined : index + tokenLag(this.parts.state.cluster.version());
    if (madeAt !== undefined && (await this.applied(madeAt, context.signal))) {
      const info = auth.tokens.info(token, auth.revision);
      if (info !== undefined) return info;
    }
    const fingerprint = createHash("sha256").update(token).digest("hex").slice(0, 12);
    this.parts.log.warn("invalid auth token", { "token-fingerprint": fingerprint });
    throw new EtcdError("InvalidAuthToken");
  }

  /** Requires an authenticated user. @throws EtcdError InvalidAuthToken | UserEmpty */
  async requireUser(context: RequestContext): Promise<void> {
    if (!this.enabled) return;
    if ((await this.identify(context)) === undefined && this.enabled) throw new EtcdError("UserEmpty");
  }

  /** Requires the root role. @throws EtcdError InvalidAuthToken | UserEmpty | UserNotFound | PermissionDenied */
  async requireAdmin(context: RequestContext): Promise<void> {
    if (!this.enabled) return;
    this.auth.checkAdmin(await this.identify(context));
  }

  /**
   * Whether these keys may be watched. @throws EtcdError InvalidAuthToken | UserEmpty | AuthOldRevision |
   * PermissionDenied
   */
  async checkWatch(key: Buffer, rangeEnd: Buffer, context: RequestContext): Promise<void> {
    if (this.enabled) this.auth.checkRange(await this.identify(context), key, rangeEnd);
  }

  /**
   * Authorizes a read that does not go through the Raft log.
   * @param check checks the caller's permissions
   * @throws EtcdError, including AuthOldRevision if users or roles changed since the token was issued
   */
  async read<T>(
    context: RequestContext,
    check: (info: AuthInfo | undefined) => void,
    get: () => T | Promise<T>,
  ): Promise<T> {
    const info = await this.identify(context);
    check(info);
    if (info !== undefined && info.revision !== 0 && info.revision !== this.auth.revision)
      throw new EtcdError("AuthOldRevision");
    return get();
  }

  /** The caller needs write permission for all keys attached to the lease. */
  checkRenewal(id: bigint, context: RequestContext): Promise<void> {
    return this.checkLeases([id], context, (info, key) => this.auth.checkPut(info, key));
  }

  /** The caller needs read permission for all keys attached to these leases. */
  checkLeaseKeys(ids: readonly bigint[], context: RequestContext): Promise<void> {
    return this.checkLeases(ids, context, (info, key) => this.auth.checkRange(info, key, none));
  }

  private async checkLeases(
    ids: readonly bigint[],
    context: RequestContext,
    check: (info: AuthInfo, key: Buffer) => void,
  ): Promise<void> {
    const { auth } = this;
    if (!auth.enabled) return;
    const { revision } = auth;
    const info = await this.identify(context);
    if (info === undefined) throw new EtcdError("UserEmpty");
    if (auth.isAdmin(info)) return;
    const { lessor } = this.parts.state;
    for (const id of ids) for (const key of lessor.lookup(id)?.keys ?? []) check(info, keyBytes(key));
    if (revision !== auth.revision) throw new EtcdError("AuthOldRevision");
  }

  /** Waits until the entry that created a token is applied here. @returns false if the caller cancels first */
  private async applied(index: number, signal: AbortSignal): Promise<boolean> {
    const { applying } = this.parts;
    if (applying.index >= index) return true;
    return new Promise((resolve) => {
      const gone = (): void => {
        forget();
        resolve(false);
      };
      const forget = applying.waiters.once(index, () => {
        signal.removeEventListener("abort", gone);
        resolve(true);
      });
      signal.addEventListener("abort", gone, { once: true });
      if (signal.aborted) gone();
    });
  }

  private get auth(): AuthStore {
    return this.parts.state.auth;
  }
}
