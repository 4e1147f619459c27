/** Handlers of the Auth API (server/etcdserver/v3_server.go). Passwords are hashed before they enter the Raft log. */
import type { ApplyResponse } from "../../apply/applier.ts";
import { EtcdError, StatusError } from "../../../base/proto/errors.ts";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { InternalAuthenticateRequest } from "../../../base/proto/gen/internalpb.ts";
import type { AuthCalls, RequestContext } from "../api.ts";
import { proposeAndWait } from "./kv-requests.ts";
import type { MemberParts } from "../member-parts.ts";
import { isSince37 } from "../../../base/platform/etcd-versions.ts";
import { requestTimeoutMs } from "../options.ts";

const VERSION_POLL_MS = 20;

export class AuthRequests implements AuthCalls {
  constructor(private readonly parts: MemberParts) {}

  async enable(request: pb.AuthEnableRequest, context: RequestContext): Promise<pb.AuthEnableResponse> {
    const response = await this.propose<pb.AuthEnableResponse>({ authEnable: request }, context);
    this.parts.telemetry.timelineEvent("auth-turned", this.parts.status.term, "authentication was enabled");
    return response;
  }

  async disable(request: pb.AuthDisableRequest, context: RequestContext): Promise<pb.AuthDisableResponse> {
    const response = await this.propose<pb.AuthDisableResponse>({ authDisable: request }, context);
    this.parts.telemetry.timelineEvent("auth-turned", this.parts.status.term, "authentication was disabled");
    return response;
  }

  async status(request: pb.AuthStatusRequest, context: RequestContext): Promise<pb.AuthStatusResponse> {
    if (!this.beforeVersion35()) return this.propose({ authStatus: request }, context);
    // an entry of this kind would crash a 3.4 member
    await this.parts.reads.wait();
    if (!isSince37(this.parts.options.version)) await this.parts.gate.requireAdmin(context);
    const { auth } = this.parts.state;
    return pb.AuthStatusResponse.create({ enabled: auth.enabled, authRevision: auth.revision });
  }

  async authenticate(request: pb.AuthenticateRequest): Promise<pb.AuthenticateResponse> {
    const { state, reads, passwords, proposals, log } = this.parts;
    const { name, password } = request;
    await reads.wait();
    for (;;) {
      let revision: number;
      try {
        const credentials = state.auth.credentials(name);
        revision = credentials.revision;
        if (!(await passwords.matches(credentials.hash, password))) {
          log.info("invalid password", { "user-name": name });
          throw new EtcdError("AuthFailed");
        }
      } catch (error) {
        if (!(error instanceof StatusError)) throw error;
        if (!(error instanceof EtcdError && error.reason === "AuthNotEnabled"))
          log.warn("invalid authentication was requested", { user: name, error: error.message });
        throw error;
      }
      // the password itself does not enter the Raft log
      const authenticate = InternalAuthenticateRequest.create({ name, simpleToken: state.auth.tokens.prefix() });
      const result = await proposals.propose({ authenticate });
      if (result.error !== undefined) throw result.error;
      if (revision === state.auth.revision) return result.response as pb.AuthenticateResponse;
      log.info("revision when password checked became stale; retrying");
    }
  }

  async userAdd(request: pb.AuthUserAddRequest, context: RequestContext): Promise<pb.AuthUserAddResponse> {
    return this.propose(
      { authUserAdd: request.options?.noPassword === true ? request : await this.hashed(request) },
      context,
    );
  }

  userGet(request: pb.AuthUserGetRequest, context: RequestContext): Promise<pb.AuthUserGetResponse> {
    return this.propose({ authUserGet: request }, context);
  }

  userList(request: pb.AuthUserListRequest, context: RequestContext): Promise<pb.AuthUserListResponse> {
    return this.propose({ authUserList: request }, context);
  }

  userDelete(request: pb.AuthUserDeleteRequest, context: RequestContext): Promise<pb.AuthUserDeleteResponse> {
    return this.propose({ authUserDelete: request }, context);
  }

  async userChangePassword(
    request: pb.AuthUserChangePasswordRequest,
    context: RequestContext,
  ): Promise<pb.AuthUserChangePasswordResponse> {
    return this.propose(
      { authUserChangePassword: request.password === "" ? request : await this.hashed(request) },
      context,
    );
  }

  userGrantRole(request: pb.AuthUserGrantRoleRequest, context: RequestContext): Promise<pb.AuthUserGrantRoleResponse> {
    return this.propose({ authUserGrantRole: request }, context);
  }

  userRevokeRole(
    request: pb.AuthUserRevokeRoleRequest,
    context: RequestContext,
  ): Promise<pb.AuthUserRevokeRoleResponse> {
    return this.propose({ authUserRevokeRole: request }, context);
  }

  roleAdd(request: pb.AuthRoleAddRequest, context: RequestContext): Promise<pb.AuthRoleAddResponse> {
    return this.propose({ authRoleAdd: request }, context);
  }

  roleGet(request: pb.AuthRoleGetRequest, context: RequestContext): Promise<pb.AuthRoleGetResponse> {
    return this.propose({ authRoleGet: request }, context);
  }

  roleList(request: pb.AuthRoleListRequest, context: RequestContext): Promise<pb.AuthRoleListResponse> {
    return this.propose({ authRoleList: request }, context);
  }

  roleDelete(request: pb.AuthRoleDeleteRequest, context: RequestContext): Promise<pb.AuthRoleDeleteResponse> {
    return this.propose({ authRoleDelete: request }, context);
  }

  async roleGrantPermission(
    request: pb.AuthRoleGrantPermissionRequest,
    context: RequestContext,
  ): Promise<pb.AuthRoleGrantPermissionResponse> {
    // such an entry would crash a 3.4 member
    if (request.perm === undefined && this.beforeVersion35()) {
      await this.parts.gate.requireAdmin(context);
      throw new EtcdError("PermissionNotGiven");
    }
    return this.propose({ authRoleGrantPermission: request }, context);
  }

  roleRevokePermission(
    request: pb.AuthRoleRevokePermissionRequest,
    context: RequestContext,
  ): Promise<pb.AuthRoleRevokePermissionResponse> {
    return this.propose({ authRoleRevokePermission: request }, context);
  }

  private propose<T extends ApplyResponse>(request: Partial<InternalRaftRequest>, context: RequestContext): Promise<T> {
    return proposeAndWait<T>(this.parts, request, context);
  }

  /**
   * Replaces the password by its hash. Members older than 3.5 ignore the hash and compute their own at apply time, so
   * the plaintext stays in the request while the cluster may have such members.
   */
  private async hashed<T extends { readonly password: string }>(request: T): Promise<T & { hashedPassword: string }> {
    const { passwords, state } = this.parts;
    const hash = await passwords.hash(request.password, state.bcryptCost);
    await this.untilVersionIsDecided();
    return {
      ...request,
      password: this.beforeVersion35() ? request.password : "",
      hashedPassword: hash.toString("base64"),
    };
  }

  /**
   * The cluster version is decided shortly after a new cluster's first election. Without this wait, the first password
   * of any cluster could end up in the Raft log as plaintext.
   */
  private async untilVersionIsDecided(): Promise<void> {
    const { state, clock, options } = this.parts;
    const deadline = clock.monotonic() + requestTimeoutMs(options);
    while (state.cluster.version() === undefined && clock.monotonic() < deadline)
      await new Promise<void>((resolve) => clock.after(VERSION_POLL_MS, resolve));
  }

  /** Also true while the cluster version is undecided. */
  private beforeVersion35(): boolean {
    return /^3\.[0-4]\./.test(this.parts.state.cluster.version() ?? "3.0.0");
  }
}
